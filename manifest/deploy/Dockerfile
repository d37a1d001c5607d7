# The tests run these steps without a container engine (tests/rigs/image.py).
# Build the image from the root of the repository:
#   docker build -f manifest/deploy/Dockerfile -t plenary .
FROM python:3.14-slim AS build
WORKDIR /src
COPY requirements requirements
RUN python -m venv /opt/plenary \
    && /opt/plenary/bin/pip install --no-cache-dir --require-hashes --no-deps -r requirements/runtime.txt
COPY pyproject.toml README.md LICENSE ./
COPY adapters adapters
COPY bot bot
COPY manifest manifest
COPY store store
RUN /opt/plenary/bin/pip install --no-cache-dir --no-deps --no-build-isolation . \
    && /opt/plenary/bin/pip check

FROM python:3.14-slim
# PDFs need these fonts for most alphabets, for Chinese, Japanese and Korean, and for emoji.
RUN apt-get update \
    && apt-get install -y --no-install-recommends fonts-noto-core fonts-noto-cjk fonts-noto-color-emoji \
    && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/plenary /opt/plenary
RUN useradd --system --uid 10001 plenary \
    && install -d -o plenary -m 0700 /var/lib/plenary /var/lib/plenary-keys
USER 10001
WORKDIR /var/lib/plenary
ENV PLENARY_DATA=/var/lib/plenary PLENARY_KEYS=/var/lib/plenary-keys PLENARY_METRICS=0.0.0.0:9464
EXPOSE 3978 9464
# After SIGTERM, Plenary needs up to a minute to stop.
ENTRYPOINT ["/opt/plenary/bin/plenary"]
CMD ["serve", "--host", "0.0.0.0"]
