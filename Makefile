# Everything is installed into .venv, from locked and hashed packages.
BIN := .venv/bin
INSTALL := requirements/install .venv
PORT ?= 3978
UV ?= $(BIN)/uv

.PHONY: install chat demo test test-slow test-installed test-all lab release crowd simulate faults lint bench mutate texts lock

# Installs the command .venv/bin/plenary.
install: .venv/.runtime

# Talk to Plenary in this terminal, in an invented coalition. For the club: make chat ARGS=club
chat: install
	@exec $(BIN)/plenary chat $(ARGS)

# A demo with invented people and a clock that you can move: make demo PORT=8080
demo: install
	exec $(BIN)/plenary demo --port $(PORT)

# Python keeps its bytecode, otherwise each worker would compile everything in every run.
PYTEST := PYTHONDONTWRITEBYTECODE= $(BIN)/python -m pytest
IN_PARALLEL = -n $(WORKERS) --dist loadscope --no-loadscope-reorder
# Tests also wait, for servers and browsers, so it takes more than two processes to keep two cores busy.
WORKERS ?= 3

# The quick suite, without browser, PostgreSQL and npm. Any other tests: make test ARGS="tests/store -k backup"
# It waits for little, so a third process would only repeat the imports.
test: WORKERS = 2
test: .venv/.development
	$(PYTEST) $(IN_PARALLEL) $(ARGS)

# The tests that are neither in the quick suite nor in `make lab`.
test-slow: .venv/.development
	$(PYTEST) $(IN_PARALLEL) -m "not lab" --without-quick $(ARGS)

# Installs the latest commit as users do, without the lock, and tries its main jobs. Another one: COMMIT=1a2b3c4
test-installed: .venv/.development
	$(PYTEST) tests/installed/scenario.py $(ARGS)

# Every test. Those of `make lab` come last, because they need an idle machine.
test-all: .venv/.development
	$(MAKE) test-installed ARGS=
	$(PYTEST) $(IN_PARALLEL) --hypothesis-profile thorough -m "not lab" $(ARGS)
	$(PYTEST) $(IN_PARALLEL) --hypothesis-profile thorough -m lab $(ARGS)

# The heavy tests: load, power cuts, crashes, PostgreSQL clusters, browsers, and each benchmark once.
lab: .venv/.development
	$(PYTEST) $(IN_PARALLEL) -m lab $(ARGS)

# Keeps the data, buttons and words of a released version for the tests, in some minutes: make release COMMIT=1a2b3c4
release: .venv/.development
	$(BIN)/python -m tests.released.add $(COMMIT)

# Simulates half a year of random users in each run, and checks invariants (tests/crowd/README.md): make crowd SEED=1 RUNS=20
crowd: RUNS = 20
crowd: .venv/.development
	PYTHONDONTWRITEBYTECODE= $(BIN)/python -m tests.crowd --seed $(SEED) --runs $(RUNS) $(ARGS)

# Simulates every reminder of half a year, and compares them with a second calculation: 20 minutes.
simulate: .venv/.development
	$(PYTEST) tests/simulation/half_year.py $(ARGS)

# Load tests of voting while processes, database, clock and platforms fail (tests/faults/README.md): half an hour for 100 on each database.
RUNS ?= 100
faults: .venv/.development
	$(BIN)/python -m tests.faults storm --db sqlite --runs $(RUNS) --jobs 2 $(ARGS)
	$(BIN)/python -m tests.faults storm --db postgres --runs $(RUNS) --jobs 2 $(ARGS)

lint: .venv/.development
	$(BIN)/ruff format --check .
	$(BIN)/ruff check .
	$(BIN)/mypy
	$(BIN)/mypy --python-version 3.11 manifest/verify.py
	$(BIN)/lint-imports

# Benchmarks, compared with the stock SDKs: over half an hour. Only one: make bench ARGS=slack
bench: .venv/.development
	$(BIN)/python -m bench $(ARGS)

# Mutation testing, which takes days. A sample takes minutes, and a second run tries its survivors:
# make mutate SAMPLE=200 SEED=2 ARGS='"bot.groups.*" "bot.facts.*"'
SAMPLE ?= 0
SEED ?= 1
mutate: .venv/.development
	$(BIN)/python -P tests/mutate.py --sample $(SAMPLE) --seed $(SEED) $(ARGS)

# Adds new texts to the translation catalogues, and removes unused ones; more than 50 only with ARGS=--delete-many.
# It also writes the tables of docs/commands.md.
texts: .venv/.development
	$(BIN)/python -m tests.texts $(ARGS)
	$(BIN)/python -m tests.command_reference

# Writes the lock files. For the newest versions: make lock ARGS=--upgrade
LOCK := $(UV) pip compile --quiet --universal --python-version 3.14 --generate-hashes \
	--custom-compile-command "make lock"
PROJECT := pyproject.toml requirements/build.in
lock: .venv/.made
	$(LOCK) $(ARGS) requirements/uv.in --output-file requirements/uv.txt
	$(LOCK) $(ARGS) $(PROJECT) --output-file requirements/runtime.txt
	$(LOCK) $(ARGS) $(PROJECT) --extra dev --constraint requirements/runtime.txt \
		--output-file requirements/development.txt

# uv does not compile packages. To import the program compiles what a start needs, a quarter of them. Two processes share
# the work, and a third installs the command `plenary`.
COMPILE := export PYTHONDONTWRITEBYTECODE=; $(BIN)/python -c "import adapters.program.cli, adapters.web.app, adapters.program.server" & \
	$(BIN)/python -c "import store, adapters.clock" &

# Stamps: an interrupted or outdated installation is done again, a finished one costs nothing.
.venv/.made: .python-version
	@echo "Installing into .venv."
	requirements/venv .venv
	@touch $@

.venv/.runtime: .venv/.made requirements/runtime.txt pyproject.toml
	$(INSTALL) --require-hashes --no-deps -r requirements/runtime.txt
	$(COMPILE) $(INSTALL) --no-deps --no-build-isolation -e . && wait
	@touch $@

.venv/.development: .venv/.runtime requirements/development.txt
	$(INSTALL) --require-hashes --no-deps -r requirements/development.txt
	@touch $@
