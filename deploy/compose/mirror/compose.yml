# A mirror: keeps, serves and countersigns the books of the nodes that it watches. It keeps everything in files, and
# has a proxy that gets its certificates by itself.
# Fill in .env (see .env.example), then: docker compose up -d --build
name: growr-mirror

services:
  proxy:
    image: caddy:2.11
    restart: unless-stopped
    environment:
      GROWR_HOST: ${GROWR_HOST:?is missing in .env}
    ports:
      - "80:80"
      - "443:443"
      - "443:443/udp"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

  node:
    image: growr:1.3.0
    build:
      context: ../../..
      dockerfile: deploy/container/Dockerfile
    restart: unless-stopped
    stop_grace_period: 1m
    read_only: true
    tmpfs: /tmp
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    environment:
      # Other nodes check the mirror's domain here.
      GROWR_PUBLIC_URL: https://${GROWR_HOST:?is missing in .env}
      GROWR_HTTP: 0.0.0.0:8080
      # Without TLS the node listens to this network alone.
      GROWR_HTTP_PROXY: 10.73.52.0/24
      GROWR_METRICS: 0.0.0.0:9464
      GROWR_METRICS_COLLECTOR: 10.73.52.0/24
      GROWR_NETWORK: ${GROWR_NETWORK:?is missing in .env}
      GROWR_NETWORK_ADDRESS: ${GROWR_HOST:?is missing in .env}:49737
      GROWR_JOIN: ${GROWR_JOIN:-}
      GROWR_NODE_NAME: ${GROWR_NODE_NAME:-}
      GROWR_TRUST: ${GROWR_TRUST:-}
      GROWR_WATCH: ${GROWR_WATCH:-}
      GROWR_MIRROR: "true"
      GROWR_MIRROR_GIGABYTES: ${GROWR_MIRROR_GIGABYTES:-}
      # Chains, relays and exchange rates, if .env names them.
      GROWR_BITCOIN_RPC: ${GROWR_BITCOIN_RPC:-}
      GROWR_BITCOIN_NETWORK: ${GROWR_BITCOIN_NETWORK:-}
      GROWR_BITCOIN_RPC_AUTH: ${GROWR_BITCOIN_RPC_AUTH:-}
      GROWR_ROOTSTOCK_RPC: ${GROWR_ROOTSTOCK_RPC:-}
      GROWR_ROOTSTOCK_NETWORK: ${GROWR_ROOTSTOCK_NETWORK:-}
      GROWR_ROOTSTOCK_TOKEN: ${GROWR_ROOTSTOCK_TOKEN:-}
      GROWR_NOSTR_RELAY: ${GROWR_NOSTR_RELAY:-}
      GROWR_RATES: ${GROWR_RATES:-}
      GROWR_EXPLORER: ${GROWR_EXPLORER:-}
    ports:
      # Where lenders hand over their books, and readers copy them.
      - "49737:49737"
    volumes:
      # On a disk of this machine: databases lose data on network drives.
      - data:/data

networks:
  default:
    ipam:
      config:
        - subnet: 10.73.52.0/24

volumes:
  certificates:
  data:
