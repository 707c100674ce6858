# Tenure with Temporal on PostgreSQL. See docs/install.md.
#
#   deploy/create-env.sh
#   docker compose up --detach --build
name: tenure

x-container: &container
  restart: unless-stopped
  init: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: { driver: local }

x-tenure: &tenure
  <<: *container
  build: .
  user: "1000:1000"
  read_only: true
  tmpfs: [/tmp]
  stop_grace_period: 40s
  healthcheck:
    test: [CMD, node, deploy/healthcheck.mjs]
    interval: 10s
    timeout: 10s
    start_period: 5m

x-temporal-client: &temporal-client
  TEMPORAL_ADDRESS: temporal:7233
  TEMPORAL_NAMESPACE: tenure

x-tenure-environment: &tenure-environment
  <<: *temporal-client
  TENURE_WORKER_TOKEN: ${TENURE_WORKER_TOKEN:?run deploy/create-env.sh}
  TENURE_CACHE_DIR: /tmp/cache
  TENURE_MONITOR_HOST: 0.0.0.0
  TENURE_MONITOR_PORT: "9464"

services:
  postgres:
    <<: *container
    image: postgres:16.10-bookworm
    user: postgres
    # Each of Temporal's four services has its own connection pools.
    command: [postgres, -c, max_connections=200]
    environment:
      POSTGRES_USER: temporal
      POSTGRES_PASSWORD: &database-password ${POSTGRES_PASSWORD:?run deploy/create-env.sh}
    volumes: ["postgres:/var/lib/postgresql/data"]
    networks: [database]
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=temporal]
      interval: 5s
      start_period: 1m

  temporal-schema:
    <<: *container
    image: temporalio/admin-tools:1.32.0
    user: "1000:1000"
    restart: "no"
    command: [sh, /deploy/temporal-schema.sh]
    environment:
      SQL_PLUGIN: postgres12
      SQL_HOST: postgres
      SQL_PORT: "5432"
      SQL_USER: temporal
      SQL_PASSWORD: *database-password
    volumes: ["./deploy:/deploy:ro,z"]
    networks: [database]
    depends_on:
      postgres: { condition: service_healthy }

  temporal:
    <<: *container
    image: temporalio/server:1.32.0
    user: "1000:1000"
    environment:
      DB: postgres12
      DB_PORT: "5432"
      POSTGRES_SEEDS: postgres
      POSTGRES_USER: temporal
      POSTGRES_PWD: *database-password
      BIND_ON_IP: 0.0.0.0
      TEMPORAL_BROADCAST_ADDRESS: 127.0.0.1
      # Cannot be changed after the first start.
      NUM_HISTORY_SHARDS: "32"
      DYNAMIC_CONFIG_FILE_PATH: /deploy/temporal-dynamic-config.yaml
      LOG_LEVEL: warn
      # Its port is not published.
      TEMPORAL_ALLOW_NO_AUTH: "true"
    volumes: ["./deploy:/deploy:ro,z"]
    networks: [database, default]
    depends_on:
      temporal-schema: { condition: service_completed_successfully }
    healthcheck:
      test: [CMD, nc, -z, 127.0.0.1, "7233"]
      interval: 5s
      start_period: 2m

  temporal-ui:
    <<: *container
    image: temporalio/ui:2.54.1
    user: temporal
    environment:
      TEMPORAL_ADDRESS: temporal:7233
      TEMPORAL_DEFAULT_NAMESPACE: tenure
      # The UI has no login, so it must not signal or terminate workflows.
      TEMPORAL_DISABLE_WRITE_ACTIONS: "true"
    ports: ["127.0.0.1:${TEMPORAL_UI_PORT:-8233}:8080"]
    depends_on:
      temporal: { condition: service_healthy }
    healthcheck:
      test: [CMD, nc, -z, 127.0.0.1, "8080"]
      interval: 10s

  setup:
    <<: *tenure
    restart: on-failure:10
    command: [tenure, temporal, setup]
    environment: *temporal-client
    healthcheck: { disable: true }
    depends_on:
      temporal: { condition: service_healthy }

  server:
    <<: *tenure
    command: [tenure, worker, --role, graph]
    environment:
      <<: *tenure-environment
      TENURE_HOME: /var/lib/tenure
      TENURE_SECRET_KEYS: &secret-keys ${TENURE_SECRET_KEYS:?run deploy/create-env.sh}
      TENURE_API_HOST: 0.0.0.0
      TENURE_API_PORT: "8470"
      # Reachable only on this file's network and the host's loopback.
      TENURE_API_PLAINTEXT: "true"
      TENURE_TEMPORAL_UI: http://127.0.0.1:${TEMPORAL_UI_PORT:-8233}
    ports: ["127.0.0.1:${TENURE_PORT:-8470}:8470"]
    volumes: ["data:/var/lib/tenure", "backups:/var/backups/tenure"]
    depends_on:
      setup: { condition: service_completed_successfully }

  workflow-worker:
    <<: *tenure
    command: [tenure, worker, --role, workflows]
    environment: &worker-environment
      <<: *tenure-environment
      TENURE_URL: http://server:8470
    depends_on:
      server: { condition: service_healthy }

  device-worker:
    <<: *tenure
    command: [tenure, worker, --role, devices]
    deploy: { replicas: 2 }
    # Device credentials, such as EDGE_USERNAME and EDGE_PASSWORD for --credentials env:EDGE.
    env_file: [{ path: devices.env, required: false }]
    environment: &device-worker-environment
      <<: *worker-environment
      TENURE_SECRET_KEYS: *secret-keys
    depends_on:
      server: { condition: service_healthy }

  lab:
    <<: *tenure
    profiles: [lab]
    command: [sh, deploy/lab.sh, "8301", "8302", "8303"]
    environment: &lab-login
      LAB_USERNAME: admin
      LAB_PASSWORD: ${LAB_PASSWORD:?run deploy/create-env.sh}
    healthcheck:
      test: [CMD, node, -e, "net.connect(8303, '127.0.0.1', () => process.exit(0))"]
      interval: 10s

  # The simulated devices listen on loopback, so only this site's worker reaches them.
  lab-worker:
    <<: *tenure
    profiles: [lab]
    command: [tenure, worker, --role, devices, --site, lab]
    network_mode: service:lab
    environment:
      <<: [*device-worker-environment, *lab-login]
    depends_on:
      lab: { condition: service_healthy, restart: true }
      server: { condition: service_healthy }

networks:
  database: { internal: true }

volumes:
  postgres:
  data:
  backups:
