#!/bin/sh
# Makes the key that all members share, once, and their certificates, each time. Arguments: the names of the members.
set -eu
umask 077
if [ ! -e /keys/shared.key ]; then
  # Under another name first: a power cut leaves either no key or a whole one.
  head -c 32 /dev/urandom >/keys/shared.key.new
  sync /keys/shared.key.new
  mv /keys/shared.key.new /keys/shared.key
  sync /keys/
fi
# The authority's key stays in a volume that members do not have.
growr cluster certificates "$@" --out /data/authority
cp /data/authority/members-ca.pem /keys/
for member; do
  cp "/data/authority/$member.pem" "/data/authority/$member.key" /keys/
done
