-- Creates Tenure's user and database for docker-compose.standby.yml, unless they exist.
\getenv password TENURE_POSTGRES_PASSWORD
SELECT 'CREATE ROLE tenure LOGIN' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'tenure') \gexec
ALTER ROLE tenure PASSWORD :'password';
SELECT 'CREATE DATABASE tenure OWNER tenure' WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'tenure') \gexec
