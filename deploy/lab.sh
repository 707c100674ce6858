#!/bin/sh
# lab.sh PORT..: runs a simulated NETCONF device on each loopback port. The login is LAB_USERNAME and LAB_PASSWORD.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
cd "$(mktemp -d)"
ln -s "$root/examples" examples
users=$(node -p 'JSON.stringify([{ name: process.env.LAB_USERNAME, password: process.env.LAB_PASSWORD }])')
for port; do
  cat >"$port.json" <<EOF
{ "name": "lab-$port", "port": $port, "users": $users,
  "modules": ["examples/yang"], "initialConfigFile": "examples/base/two-ports.xml" }
EOF
done
exec node "$root/dist/simulator/main.js" ./*.json </dev/null
