# Podman as the engine behind "docker", with all its files in $work, and images that need no registry.
tools=$root/tests/.engine

start_engine() {
  # Podman keeps locks and caches in these places, whatever its settings say.
  for place in /run /dev/shm /var/lib /var/cache; do mount -t tmpfs none $place; done
  ip link set lo up
  export HOME=$work TMPDIR=$work PATH=$tools/bin:$root/tests/.deploy/bin:$PATH DOCKER_HOST=unix:///run/engine.sock
  export CONTAINERS_CONF=$work/containers.conf CONTAINERS_STORAGE_CONF=$work/storage.conf PODMAN_IGNORE_CGROUPSV1_WARNING=1
  mkdir -p "$work/.config/containers"
  cp "$tools/etc/containers/policy.json" "$work/.config/containers"
  cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "overlay"
graphroot = "$work/storage"
runroot = "/run/storage"
END
  cat >"$CONTAINERS_CONF" <<END
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
[network]
network_config_dir = "$work/networks"
firewall_driver = "none"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
pull_policy = "never"
helper_binaries_dir = ["$tools/lib/podman", "$tools/bin"]
END
  podman system service --time 0 "$DOCKER_HOST" 2>"$work/engine.log" &
  eventually test -S /run/engine.sock
  check_health &>/dev/null &
}

# Podman leaves the timers of health checks to systemd, which does not run here.
check_health() {
  while sleep 3; do
    podman ps -q --filter health=starting | xargs -r -n 1 podman healthcheck run || true
  done
}

# The image is built once, by build_image, so Compose builds nothing.
docker() {
  case "$*" in
    'compose up -d --build') docker compose up -d ;;
    compose*) docker-compose --progress quiet "${@:2}" ;;
    run*) podman run --pull=never --network none "${@:2}" ;;
    *) podman "$@" ;;
  esac
}

# build NAME OPTION ... CONTEXT
build() {
  podman build --pull=never --network none --format docker --layers=false -t "$@"
}

# These have the names of the public images, and hold Debian with the programs of this machine.
make_base_images() {
  local files=$work/files postgres
  postgres=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
  mkdir -p "$files/postgres"
  cp "$root/tests/.deploy/bin/caddy" "$root/tests/containers/start-postgres" "$files"
  ldd "$postgres"/{postgres,initdb,pg_isready} | grep -oP '=> \K/\S+' | sed 's#^/lib#/usr/lib#' | sort -u |
    xargs cp -rL --parents -t "$files/postgres" "${postgres%/bin}" /usr/share/postgresql
  podman import -q "$tools/debian.tar" localhost/debian
  while read -r stage name; do
    if [ "$stage" = sdk ] && [ -n "${PROGRAM:-}" ]; then continue; fi
    build "$name" -q --target "$stage" --build-arg "POSTGRES=$postgres" -f "$root/tests/containers/bases.Dockerfile" \
      --build-context "dotnet=$(dirname "$(realpath "$(command -v dotnet)")")" "$files"
  done <<END
aspnet mcr.microsoft.com/dotnet/aspnet:10.0
caddy docker.io/library/caddy:2.11
postgres docker.io/library/postgres:17
sdk mcr.microsoft.com/dotnet/sdk:10.0
END
}

# build_image VERSION
build_image() {
  build "docker.io/library/growr:$1" -v "$packages:/packages:ro" -f "$root/deploy/container/Dockerfile" \
    ${READY_TO_RUN:+--build-arg "READY_TO_RUN=$READY_TO_RUN"} "$root"
}

# wrap_program VERSION FOLDER DOCKERFILE: runs the last stage of the Dockerfile around a program that is built already.
wrap_program() {
  sed -n '/^FROM .*aspnet/,$ { s#--from=build /program#.#; p }' "$3" >"$work/Dockerfile"
  build "docker.io/library/growr:$1" -q -f "$work/Dockerfile" "$2" >/dev/null
}
