# One node that keeps everything in files, for an organization with a machine of its own.
# Fill in .env (see .env.example), then: docker compose up -d --build
name: growr

x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

services:
  # It gets and renews the certificate, if .env has COMPOSE_PROFILES=proxy.
  proxy:
    profiles: [proxy]
    image: caddy:2.11
    restart: unless-stopped
    logging: *logging
    environment:
      GROWR_PUBLIC_URL: ${GROWR_PUBLIC_URL:?is missing in .env}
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
    environment:
      # Written into credentials, so choose it once.
      GROWR_PUBLIC_URL: ${GROWR_PUBLIC_URL:?is missing in .env}
      GROWR_HTTP: 0.0.0.0:8080
      # Slow uploads and downloads wait in temporary files, which in /tmp would take memory.
      TMPDIR: /data
      # Without TLS the node listens to this network alone, in which the machine itself is, too.
      GROWR_HTTP_PROXY: 10.73.49.0/24
    ports:
      # For a proxy or VPN of this machine that speaks TLS.
      - "127.0.0.1:8080:8080"
      # Where peers copy the public books.
      - "49737:49737"
    volumes:
      # On a disk of this machine: databases lose data on network drives.
      - data:/data
      - ${BACKUP_FOLDER:-backups}:/backups

  # Practises a restore beside the node, in a volume that ends with the container; see docs/operating/restore.md.
  drill:
    profiles: [drill]
    image: growr:2.1.0
    logging: *logging
    healthcheck: {disable: true}
    env_file: .env
    read_only: true
    tmpfs: /tmp
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    environment:
      GROWR_HTTP: 0.0.0.0:8081
      GROWR_HTTP_PROXY: 10.73.49.0/24
    entrypoint: [sh, -c, 'growr restore --drill "$$GROWR_BACKUP_TO" && exec env -u GROWR_RECOVERY_KEY growr run']
    ports:
      - "127.0.0.1:8081:8081"
    volumes:
      - ${BACKUP_FOLDER:-backups}:/backups:ro

networks:
  # Without IPv6 here, Docker passes IPv6 connections on from its own address, and their clients share one rate limit.
  clients:
    enable_ipv6: true
    ipam:
      config:
        - subnet: fd6b:1c73:9e40:49::/64
  default:
    ipam:
      config:
        - subnet: 10.73.49.0/24

volumes:
  backups:
  certificates:
  data:
