import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { parseConnectionUrl } from "../../../graph/backend/postgres/connection-url.ts";
import { currentAlerts, emptyMonitor } from "../../../server/base/background/monitor.ts";
import { monitorPostgresCertificate } from "../../../server/operations/system/postgres-certificate.ts";

/** No connection is made, so any file serves as the authority. */
const ROOT = encodeURIComponent(fileURLToPath(import.meta.url));

test.for([
  ["db.invalid/t?sslmode=prefer", true],
  ["db.invalid/t?sslmode=disable", true],
  ["db.invalid/t?sslmode=require&sslrootcert=missing.crt", true],
  ["db.invalid/t?sslmode=prefer&sslrootcert=ROOT", true],
  ["localhost,db.invalid/t?sslmode=prefer", true],
  ["127.0.0.1.invalid/t?sslmode=prefer", true],
  ["db.invalid/t", false],
  ["db.invalid/t?sslmode=require&sslrootcert=ROOT", false],
  ["db.invalid/t?sslmode=verify-ca&sslrootcert=ROOT", false],
  ["db.invalid/t?sslmode=verify-full", false],
  ["localhost,127.0.0.2,[::1]/t", false],
  ["/t?host=/run/postgresql", false],
] as const)("PostgreSQL at %s is reported as unverified: %s", async ([address, isUnverified]) => {
  const monitor = emptyMonitor();
  monitorPostgresCertificate(monitor, parseConnectionUrl(`postgres://u:hidden@${address.replace("ROOT", ROOT)}`, {}));
  const alerts = await currentAlerts(monitor);
  expect(alerts.map(({ code }) => code)).toEqual(isUnverified ? ["postgres-unverified"] : []);
  expect(JSON.stringify(alerts)).not.toContain("hidden");
  expect(await monitor.metrics.metrics()).toContain(`\ntenure_postgres_unverified ${Number(isUnverified)}`);
});
