# What an operator does in several stories. The service is $node, and its pages are at $url.
node=node host=growr.internal url=https://growr.internal

# A failure shows even where the output of a step is hidden.
exec 3>&2
fail() { echo "FAILED: $*" >&3; exit 1; }

eventually() {
  local end=$((SECONDS + 300))
  until "$@" 2>"$work/error"; do
    [ $SECONDS -lt $end ] || fail "Five minutes were not enough for: $*" "$(<"$work/error")"
    sleep 3
  done
}

# show COMMAND: prints it, runs it, and keeps its output for "said".
show() {
  echo "\$ $1"
  eval "$1" 2>&1 | tee "$work/said"
}

# manual COMMAND: shows a command that the manual must contain.
manual() {
  [[ $(<"$root/docs/operating/${page:-deploy}.md") == *"$1"* ]] || fail "The manual does not contain: $1"
  show "${1/ node/ $node}"
}

said() { grep -qF -- "$1" "$work/said" || fail "The output lacks: $1"; }

# prepare BLUEPRINT [DEPLOY]: fills in its folder. Caddy is its own authority for a name that ends in .internal.
prepare() {
  cd "$(mktemp -d)"
  cp -r "${2:-$root/deploy}/compose/$1/." .
  sed -E "/^GROWR_JOIN=/d; s/(loans|fund|mirror)\.example\.org/$host/; s#/mnt/backup/growr#$PWD/disk#" .env.example >.env
  sed -i -E 's,^#(BACKUP_FOLDER=|GROWR_BACKUP_TO=/),\1,' .env
  install -d -o 1654 -m 700 disk
  install -D -o 1654 /dev/null secrets/smtp-password
  isolate
}

# Makes the network internal, and turns mail off, so that codes are shown to the person who invites.
isolate() {
  local service services
  services=$(docker compose --profile '*' config --services)
  {
    printf 'networks: {clients: {internal: true}, default: {internal: true}}\nservices:\n'
    for service in $services; do
      echo "  $service: {pull_policy: never, build: !reset null, ports: !reset [],"
      echo "    environment: {GROWR_SMTP: '', GROWR_SMTP_FROM: '', GROWR_SMTP_PASSWORD_FILE: ''}}"
    done
  } >compose.override.yml
}

container_of() { podman ps -q --filter "label=com.docker.compose.service=$1"; }

is_running() { [ -n "$(container_of "$1")" ]; }

# Its IPv6 address if it has one, as the proxy does.
address_of() {
  local template='{{range .NetworkSettings.Networks}}{{with .GlobalIPv6Address}}[{{.}}] {{end}}{{.IPAddress}} {{end}}'
  podman inspect -f "$template" "$(container_of "$1")" | cut -d ' ' -f 1
}

# reach SERVICE PORT [CERTIFICATE]: lets curl find $url there, and waits until the node is ready.
reach() {
  printf '%s\n' "--connect-to ::$(address_of "$1"):$2" "${3:+--cacert $3}" >"$HOME/.curlrc"
  eventually curl -sSf -o /dev/null --max-time 10 "$url/health/ready"
  echo "The node is ready at $url."
}

are_healthy() { [ -z "$(podman ps -q --filter health=starting --filter health=unhealthy)" ]; }

reach_proxy() {
  eventually are_healthy
  eventually docker compose exec proxy cat /data/caddy/pki/authorities/local/root.crt >authority.crt
  reach proxy 443 "$PWD/authority.crt"
}

has_logged() { docker compose logs "$node" 2>&1 | grep -F -- "$1" >/dev/null; }

# The story leaves its functions and variables, such as ask, $operator and $loan, to the later steps.
set_up_and_lend() {
  eventually has_logged 'in a browser'
  show "docker compose logs $node"
  ! has_logged 'is not a setting' || fail 'The node got a variable that it does not know.'
  local code
  code=$(grep -m 1 -oP 'first operator: \K[\w-]+' "$work/said")
  . "$root/tests/curl-story.sh" "$url/graphql" "$code" >story.txt
  tail -n 1 story.txt
}

has_backup() {
  send '{ backups { lastGoodAt fault isDue } }' '{}'
  [[ $answer == *'"fault":null'* ]] || fail "$answer"
  [[ $answer == *'"lastGoodAt":"'*'"isDue":false'* ]]
}

# The story calls this before it lends.
keep_recovery_key() {
  ask 'The operator gets the recovery key' '{ newRecoveryKey { secret recipient } }' '{}' >/dev/null
  GROWR_RECOVERY_KEY=$(value secret)
  export GROWR_RECOVERY_KEY
  ask 'The operator has printed the recovery key, and confirms it' \
    'mutation($to: String!) { setBackupRecipient(commandId: \"key\", recipient: $to) }' \
    "{\"to\":\"$(value recipient)\"}"
}

back_up() {
  token=$operator
  ask 'The operator asks for a backup with the loan' 'mutation { backUpNow(commandId: \"lent\") }' '{}'
  eventually has_backup
  manual 'docker compose exec node growr backup list /backups'
}

find_loan() {
  token=''
  ask 'The borrower signs in' \
    'mutation { loginByPhone(commandId: \"again\", phone: \"+254711000002\", pin: \"4829\") { accessToken } }' '{}' \
    >/dev/null
  token=$(value accessToken)
  ask 'The borrower signs in, and finds the loan' \
    'query($key: ID!) { loan(key: $key) { status repaidAmount { amount } } }' "{\"key\":\"$loan\"}"
  [ "$(value status)" = REPAID ] || fail 'The loan is not as it was.'
}

destroy() {
  show 'docker compose down --volumes'
  [ -z "$(podman volume ls -q)" ] || fail 'A volume is left.'
}
