# Each story begins and ends without containers, volumes and networks.

without_settings() {
  show "docker run -d --name plain growr:$version"
  eventually eval 'docker logs plain 2>&1 | grep "no books yet" >/dev/null'
  show 'docker logs plain'
  said GROWR_HTTP=0.0.0.0:8080
  show 'docker stop -t 60 plain'
  [ "$(docker wait plain)" = 0 ] || fail 'The node has not stopped cleanly.'
  show 'docker rm --volumes plain'
}

photo() {
  prepare self-hosted
  manual 'docker compose up -d --build'
  reach_proxy
  set_up_and_lend
  . "$root/tests/photo-story.sh"
  destroy
}

self_hosted() {
  lose_and_restore self-hosted
  come_back
  manual 'docker compose stop node'
  manual 'docker compose run --rm node book audit'
  destroy
}

drill() {
  prepare self-hosted
  manual 'docker compose up -d --build'
  reach_proxy
  set_up_and_lend
  back_up
  ls disk >backups.txt
  page=restore manual 'docker compose run --rm --service-ports -e GROWR_RECOVERY_KEY drill' &
  eventually is_running drill
  (
    url=http://127.0.0.1:8081
    endpoint=$url/graphql
    reach drill 8081
    curl -sSf "$url/sign-in" | grep -oP 'This is a practice copy[^<]*' || fail 'The page does not name the drill.'
    find_loan
  )
  show "docker kill --signal INT $(container_of drill)"
  wait $!
  [ -z "$(podman volume ls -q | grep -v ^growr_)" ] || fail 'The volume of the drill is left.'
  ls disk | cmp backups.txt - || fail 'The drill has changed the backups.'
  reach_proxy
  find_loan
  destroy
}

mirror() { lose_and_restore mirror; come_back; destroy; }

cloud_investor() { lose_and_restore cloud-investor; come_back; destroy; }

cloud_originator() {
  node=node-1
  lose_and_restore cloud-originator
  manual 'docker compose run --rm -v growr-cluster_data-1:/old --entrypoint cp keys'\
' /old/growr/primary.key /keys/shared.key'
  node=node manual 'docker compose up -d --wait node-1'
  come_back
  destroy
}

upgrade() {
  url=http://$host
  git -C "$root" archive --prefix previous/ "$previous" deploy | tar -x -C "$work"
  wrap_program 2.0.0 "$released" "$work/previous/deploy/container/Dockerfile"
  prepare self-hosted "$work/previous/deploy"
  start_release 2.0.0
  set_up_and_lend
  back_up
  cp -r "$root"/deploy/compose/self-hosted/* .
  start_release "$version"
  find_loan
  token=$operator
  ask 'The operator asks for a backup' 'mutation { backUpNow(commandId: \"upgraded\") }' '{}'
  eventually has_backup
  destroy
}

umbrel() {
  cd "$(mktemp -d)"
  cp -r "$root"/deploy/umbrel/growr/* .
  export APP_DATA_DIR=$PWD COMPOSE_PROJECT_NAME=growr
  sed -i 's,^#GROWR_BACKUP_TO=/,GROWR_BACKUP_TO=/,' settings.env
  DEVICE_DOMAIN_NAME=$host hooks/pre-start
  url=$url:4974
  cat >docker-compose.override.yml <<END
networks: {default: {internal: true}}
services:
  app_proxy: {image: none, profiles: [umbrel]}
  page: {profiles: [umbrel]}
  node: {container_name: growr_node_1, pull_policy: never, ports: !reset []}
END
  show 'docker compose up -d'
  reach node 8443 "$PWD/page/growr.crt"
  set_up_and_lend
  back_up
  # Operators of release 1.2.0 were told to run this every night.
  export GROWR_BACKUP_PASSPHRASE='eleven herons by the river'
  show 'docker exec -e GROWR_BACKUP_PASSPHRASE growr_node_1 growr backup --to /backups'
  show 'docker compose down && rm -r data/growr && ls backups'
  manual 'docker run --rm -u 1000:1000 --env-file settings.env -e GROWR_RECOVERY_KEY \
  -v "$PWD/data:/data" -v "$PWD/backups:/backups" '"growr:$version restore /backups"
  show 'docker compose up -d'
  reach node 8443 "$PWD/page/growr.crt"
  find_loan
  destroy
}

lose_and_restore() {
  prepare "$1"
  manual 'docker compose up -d --build'
  reach_proxy
  set_up_and_lend
  said "Open $url/setup"
  back_up
  manual 'docker compose exec node growr network id'
  did=$(grep ^did: "$work/said")
  destroy
  manual 'docker compose run --rm -e GROWR_RECOVERY_KEY node restore /backups'
}

come_back() {
  manual 'docker compose up -d'
  reach_proxy
  find_loan
  manual 'docker compose exec node growr network id'
  said "$did"
}

start_release() {
  manual 'docker compose up -d --build'
  reach node 8080
  show 'docker compose exec node growr --version'
  said "$1"
}
