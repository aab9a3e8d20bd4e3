# For an investor: a node that finds, funds and follows projects on other nodes of its network. It is one process with
# a PostgreSQL, and a proxy that gets its certificates by itself.
# Fill in .env (see .env.example) and secrets/smtp-password, then: docker compose up -d --build
name: growr

x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

services:
  proxy:
    image: caddy:2.11
    restart: unless-stopped
    logging: *logging
    environment:
      GROWR_HOST: ${GROWR_HOST:?is missing in .env}
      TRUSTED_PROXIES: ${TRUSTED_PROXIES:-}
    networks: [clients, default]
    ports:
      - "80:80"
      - "443:443"
      - "443:443/udp"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

  node:
    image: growr:2.1.0
    build:
      context: ../../..
      dockerfile: deploy/container/Dockerfile
    restart: unless-stopped
    logging: *logging
    stop_grace_period: 1m
    env_file: .env
    read_only: true
    tmpfs: /tmp
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    depends_on:
      database:
        condition: service_healthy
    environment:
      # Written into credentials, so choose the name once.
      GROWR_PUBLIC_URL: https://${GROWR_HOST:?is missing in .env}
      # Only this file and the proxy read it.
      GROWR_HOST: ""
      GROWR_HTTP: 0.0.0.0:8080
      # Slow uploads and downloads wait in temporary files, which in /tmp would take memory.
      TMPDIR: /data
      # Without TLS the node listens to this network alone.
      GROWR_HTTP_PROXY: 10.73.50.0/24
      GROWR_DATABASE: Host=/var/run/postgresql;Database=growr;Username=growr
      GROWR_SMTP: ${GROWR_SMTP:?is missing in .env}
      GROWR_SMTP_FROM: ${GROWR_SMTP_FROM:?is missing in .env}
      GROWR_SMTP_PASSWORD_FILE: /run/secrets/smtp-password
      GROWR_NETWORK_ADDRESS: ${GROWR_NETWORK:+$GROWR_HOST:49737}
    secrets: [smtp-password]
    ports:
      # Where other nodes call. Investing works without it, because this node dials the lenders.
      - "49737:49737"
    volumes:
      # Books and keys. They belong to the database, and a backup covers both.
      - data:/data
      - ${BACKUP_FOLDER:-backups}:/backups
      - database-socket:/var/run/postgresql

  # Optional, see .env.example: prints each entry of one book as JSON once its signature is verified.
  follower:
    # One container if .env has a BOOK_KEY, and otherwise none.
    scale: 0${BOOK_KEY:+1}
    image: growr:2.1.0
    # The service "node" builds it.
    pull_policy: never
    command: [book, follow, "${BOOK_KEY:-}", --peer, "${BOOK_PEER:-}", --json]
    restart: unless-stopped
    logging: *logging
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # Outside the network that the node trusts.
    network_mode: bridge
    healthcheck:
      disable: true

  database:
    image: postgres:17
    restart: unless-stopped
    logging: *logging
    stop_grace_period: 1m
    shm_size: 256m
    # Only who has the volume of its socket reaches it, which is the node. So there is no password that could be lost.
    command: [postgres, -c, listen_addresses=127.0.0.1]
    environment:
      POSTGRES_USER: growr
      POSTGRES_DB: growr
      POSTGRES_HOST_AUTH_METHOD: trust
    healthcheck:
      # By TCP, which the server does not have yet while it sets itself up.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=growr]
      interval: 5s
      start_period: 5m
    volumes:
      - database:/var/lib/postgresql/data
      - database-socket:/var/run/postgresql

networks:
  # Without IPv6 here, Docker passes IPv6 connections on from its own address, and their clients share one rate limit.
  clients:
    enable_ipv6: true
    ipam:
      config:
        - subnet: fd6b:1c73:9e40:50::/64
  default:
    ipam:
      config:
        - subnet: 10.73.50.0/24

secrets:
  smtp-password:
    # The node's user must be able to read it: chown 1654 secrets/smtp-password
    file: ./secrets/smtp-password

volumes:
  backups:
  certificates:
  data:
  database:
  database-socket:
