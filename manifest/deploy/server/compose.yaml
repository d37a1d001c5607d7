# Runs Plenary on SQLite, with Caddy in front of it for HTTPS. Point your domain's A record to this machine,
# and run in this folder:
#   echo DOMAIN=plenary.example.org >.env
#   docker compose run --rm plenary setup
#   docker compose up -d
# The tests read this file and run the Caddyfile, but Docker has never run this file.
x-container: &container
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "5"}

services:
  plenary:
    <<: *container
    build:
      context: ../../..
      dockerfile: manifest/deploy/Dockerfile
    environment:
      # This overrides `url` in plenary.toml.
      PLENARY_URL: https://${DOMAIN:?write a line such as DOMAIN=plenary.example.org into the file .env}
      # Caddy's address can change, so Plenary trusts X-Forwarded-For from any address. Never publish port 3978.
      FORWARDED_ALLOW_IPS: "*"
      # The setup prints this as the next step.
      SETUP_START_COMMAND: docker compose up -d
    volumes:
      - data:/var/lib/plenary
      - keys:/var/lib/plenary-keys
    tmpfs: [/tmp]
    healthcheck:
      test:
        - CMD
        - /opt/plenary/bin/python
        - -c
        - import urllib.request; urllib.request.urlopen("http://127.0.0.1:3978/readyz", timeout=5)
      interval: 10s
      timeout: 6s
      start_period: 30s
    stop_grace_period: 60s

  caddy:
    <<: *container
    image: caddy:2
    environment:
      DOMAIN: ${DOMAIN:?write a line such as DOMAIN=plenary.example.org into the file .env}
    # IPv4 only. Docker would relay IPv6 visitors from its own address, so that they all shared one rate limit.
    ports:
      - 0.0.0.0:80:80
      - 0.0.0.0:443:443
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    tmpfs: [/config, /tmp]
    cap_add: [NET_BIND_SERVICE]

# With fixed names, the volumes do not depend on the name of this folder. `docker compose down -v` deletes them.
volumes:
  data:
    name: plenary-data
  keys: # Holds the keys of encrypted votes. Never back it up.
    name: plenary-keys
  certificates:
    name: plenary-certificates
