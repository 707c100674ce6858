# Adds a standby server, and keeps Tenure's data in the database `tenure` of the same PostgreSQL. See docs/install.md.
#
#   echo COMPOSE_FILE=docker-compose.yml:docker-compose.standby.yml >>.env
#   docker compose up --detach --build

x-server: &server
  environment:
    TENURE_POSTGRES_URL: postgres://tenure:${TENURE_POSTGRES_PASSWORD:?see docs/install.md}@postgres:5432/tenure?sslmode=disable
  networks: [database, default]
  depends_on:
    tenure-database: { condition: service_completed_successfully }

x-worker: &worker
  environment:
    TENURE_URL: http://server:8470,http://standby:8470

services:
  tenure-database:
    image: postgres:16.10-bookworm
    user: postgres
    restart: "no"
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    command: [psql, --set, ON_ERROR_STOP=1, --file, /deploy/tenure-database.sql]
    environment:
      PGHOST: postgres
      PGUSER: temporal
      PGPASSWORD: ${POSTGRES_PASSWORD:?run deploy/create-env.sh}
      TENURE_POSTGRES_PASSWORD: ${TENURE_POSTGRES_PASSWORD:?see docs/install.md}
    volumes: ["./deploy:/deploy:ro,z"]
    networks: [database]
    depends_on:
      postgres: { condition: service_healthy }

  server:
    <<: *server
    hostname: server

  standby:
    <<: *server
    extends: { file: docker-compose.yml, service: server }
    hostname: standby
    ports: !override ["127.0.0.1:${TENURE_STANDBY_PORT:-8471}:8470"]
    volumes: ["standby-data:/var/lib/tenure"]

  workflow-worker: *worker
  device-worker: *worker
  lab-worker: *worker

volumes:
  standby-data:
