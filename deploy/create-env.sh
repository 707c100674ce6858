#!/bin/sh
# Writes random secrets for docker-compose.yml to .env in the current directory.
set -eu
if [ -e .env ]; then
  echo ".env exists and was not changed: new secrets would lock you out of the stored data." >&2
  exit 1
fi
hex() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }
umask 077
cat >.env <<EOF
POSTGRES_PASSWORD=$(hex)
TENURE_POSTGRES_PASSWORD=$(hex)
TENURE_WORKER_TOKEN=$(hex)
TENURE_SECRET_KEYS=$(head -c 32 /dev/urandom | base64)
LAB_PASSWORD=$(hex)
EOF
echo "Created .env. Keep a copy: without a recovery key, backups do not contain TENURE_SECRET_KEYS."
