# One node that keeps everything in files, for an organization with a machine of its own.
# Write GROWR_PUBLIC_URL into .env (see .env.example), then: docker compose up -d --build
name: growr

services:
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
      # Written into credentials, so choose it once.
      GROWR_PUBLIC_URL: ${GROWR_PUBLIC_URL:?is missing in .env}
      GROWR_HTTP: 0.0.0.0:8080
      # Without TLS the node listens to this network alone, in which the machine itself is, too.
      GROWR_HTTP_PROXY: 10.73.49.0/24
      # Phones, if .env names gateways.
      GROWR_SMS: ${GROWR_SMS:-}
      GROWR_SMS_TOKEN: ${GROWR_SMS_TOKEN:-}
      GROWR_SMS_FROM: ${GROWR_SMS_FROM:-}
      GROWR_SMS_REPLIES: ${GROWR_SMS_REPLIES:-}
      GROWR_USSD: ${GROWR_USSD:-}
      GROWR_USSD_CODE: ${GROWR_USSD_CODE:-}
      GROWR_USSD_FROM: ${GROWR_USSD_FROM:-}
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
      # The network of nodes, if .env names one.
      GROWR_NETWORK: ${GROWR_NETWORK:-}
      GROWR_JOIN: ${GROWR_JOIN:-}
      GROWR_NODE_NAME: ${GROWR_NODE_NAME:-}
      GROWR_TRUST: ${GROWR_TRUST:-}
      GROWR_WITNESS: ${GROWR_WITNESS:-}
      GROWR_NETWORK_ADDRESS: ${GROWR_NETWORK_ADDRESS:-}
    ports:
      # For a proxy or VPN of this machine that speaks TLS.
      - "127.0.0.1:8080:8080"
      # Where peers copy the public books.
      - "49737:49737"
    volumes:
      # On a disk of this machine: databases lose data on network drives.
      - data:/data

networks:
  default:
    ipam:
      config:
        - subnet: 10.73.49.0/24

volumes:
  data:
