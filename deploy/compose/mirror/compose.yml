# A mirror: keeps, serves and countersigns the books of the nodes that it watches. It keeps everything in files, and
# has a proxy that gets its certificates by itself.
# Fill in .env (see .env.example), then: docker compose up -d --build
name: growr-mirror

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
    environment:
      # Other nodes check the mirror's domain here.
      GROWR_PUBLIC_URL: https://${GROWR_HOST:?is missing in .env}
      # Only this file and the proxy read it.
      GROWR_HOST: ""
      GROWR_HTTP: 0.0.0.0:8080
      # Slow uploads and downloads wait in temporary files, which in /tmp would take memory.
      TMPDIR: /data
      # Without TLS the node listens to this network alone.
      GROWR_HTTP_PROXY: 10.73.52.0/24
      GROWR_METRICS: 0.0.0.0:9464
      GROWR_METRICS_COLLECTOR: 10.73.52.0/24
      GROWR_NETWORK: ${GROWR_NETWORK:?is missing in .env}
      GROWR_NETWORK_ADDRESS: ${GROWR_HOST:?is missing in .env}:49737
      GROWR_MIRROR: "true"
    ports:
      # Where lenders hand over their books, and readers copy them.
      - "49737:49737"
    volumes:
      # On a disk of this machine: databases lose data on network drives.
      - data:/data
      - ${BACKUP_FOLDER:-backups}:/backups

networks:
  # Without IPv6 here, Docker passes IPv6 connections on from its own address, and their clients share one rate limit.
  clients:
    enable_ipv6: true
    ipam:
      config:
        - subnet: fd6b:1c73:9e40:52::/64
  default:
    ipam:
      config:
        - subnet: 10.73.52.0/24

volumes:
  backups:
  certificates:
  data:
