ARG NODE_IMAGE=node:26.15.1-bookworm-slim

FROM ${NODE_IMAGE} AS build
WORKDIR /src
COPY . .
# The packed files, with exactly the production dependencies of the lock file. None needs its install script.
RUN npm ci --ignore-scripts \
 && npm run build \
 && npm pack --ignore-scripts \
 && tar -xzf tenure-*.tgz \
 && npm prune --omit=dev --ignore-scripts \
 && mv node_modules package/

FROM ${NODE_IMAGE}
# Temporal's worker library reads the system's CA certificates, and LadybugDB links against OpenSSL. `tenure ci` runs Git.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates git libssl3 \
 && rm -rf /var/lib/apt/lists/* \
 && install -d -o node -g node -m 0700 /var/lib/tenure /var/backups/tenure
COPY --from=build /src/package /opt/tenure
WORKDIR /opt/tenure
ENV PATH=/opt/tenure/bin:$PATH \
    TENURE_HOME=/var/lib/tenure \
    TENURE_MONITOR_PORT=9464
USER 1000:1000
HEALTHCHECK --interval=10s --timeout=10s --start-period=5m CMD ["node", "deploy/healthcheck.mjs"]
CMD ["tenure", "worker", "--role", "all"]
