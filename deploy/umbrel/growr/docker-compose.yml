# Umbrel's proxy has no TLS, so it only gets a page with a link. The API has a port and a certificate of its own.
x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

services:
  app_proxy:
    environment:
      APP_HOST: growr_page_1
      APP_PORT: 8080

  page:
    image: busybox:1.37
    user: "1000:1000"
    restart: on-failure
    logging: *logging
    init: true
    read_only: true
    command: [httpd, -f, -p, "8080", -h, /page]
    volumes:
      - ${APP_DATA_DIR}/page:/page:ro

  node:
    # An app store wants images in a registry, and their digests after the version: name:2.1.0@sha256:...
    image: growr:2.1.0
    user: "1000:1000"
    restart: on-failure
    logging: *logging
    stop_grace_period: 1m
    read_only: true
    tmpfs: /tmp
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    healthcheck:
      # That of the image does not speak TLS.
      disable: true
    env_file: ${APP_DATA_DIR}/settings.env
    environment:
      GROWR_HTTP: 0.0.0.0:8443
      GROWR_TLS_CERTIFICATE: /tls/tls.crt
      GROWR_TLS_KEY: /tls/tls.key
      # Slow uploads and downloads wait in temporary files, which in /tmp would take memory.
      TMPDIR: /data
    ports:
      - "4974:8443"
      # Where peers copy the public books.
      - "49737:49737"
    volumes:
      - ${APP_DATA_DIR}/data:/data
      - ${APP_DATA_DIR}/backups:/backups
      - ${APP_DATA_DIR}/tls:/tls:ro
