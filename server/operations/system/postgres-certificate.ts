/** The alert and metric for a remote PostgreSQL whose certificate is not verified. */
import { Gauge } from "prom-client";
import type { Alert } from "../../../contract/api/system/views.ts";
import type { ConnectionUrl } from "../../../graph/backend/postgres/connection-url.ts";
import { unverifiedHosts } from "../../../graph/backend/postgres/tls.ts";
import type { Monitor } from "../../base/background/monitor.ts";

export function monitorPostgresCertificate(monitor: Monitor, url: ConnectionUrl): void {
  monitor.alerts.add(() => certificateAlerts(url));
  new Gauge({
    name: "tenure_postgres_unverified",
    help: "1 if a remote PostgreSQL host is accepted without a verified certificate, else 0.",
    registers: [monitor.metrics],
    async collect() {
      this.set(Number((await unverifiedHosts(url)).length > 0));
    },
  });
}

async function certificateAlerts(url: ConnectionUrl): Promise<readonly Alert[]> {
  const hosts = await unverifiedHosts(url);
  const [first] = hosts;
  if (first === undefined) return [];
  return [
    {
      code: "postgres-unverified",
      severity: "warning",
      message: `PostgreSQL is accepted without a verified certificate (sslmode=${first.sslMode}), so anyone on the network path can read and change Tenure's data`,
      details: hosts.map(({ label }) => `host ${label}`),
      remedy: "set sslmode=verify-full in the URL, with sslrootcert=FILE for a private authority, and restart Tenure",
    },
  ];
}
