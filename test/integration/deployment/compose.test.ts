/**
 * Runs the Tenure commands of docker-compose.yml as processes, beside another data directory in the same namespace.
 * TENURE_TEST_TEMPORAL names a new, empty Temporal server to use instead of the development server.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Agent, fetch } from "undici";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startDevServer } from "../../../runtime/temporal/dev-server.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import type { TiedProcess } from "../../../runtime/temporal/tied-process.ts";
import { withClient } from "../../../runtime/temporal/with-client.ts";
import { generateTlsIdentity } from "../../../simulator/protocols/certificates.ts";
import { type ComposeService, createEnv, readService } from "../../support/deployment/compose-file.ts";
import { runIsolated, startIsolated } from "../../support/deployment/processes.ts";
import { startSecureFrontend } from "../../support/deployment/secure-frontend.ts";
import { eventually } from "../../support/eventually.ts";
import { fixedPorts } from "../../support/fixed-ports.ts";

const NAMES = ["server", "workflow-worker", "device-worker", "lab", "lab-worker"];
const folder = mkdtempSync(join(tmpdir(), "tenure-compose-"));
const secrets = createEnv(folder);
const tls = generateTlsIdentity("tenure");
const [api = "", neighbourApi = "", r1 = "", r2 = "", r3 = "", ...monitors] = (await fixedPorts(10)).map(String);
const servers: { stop(): unknown }[] = [];
const running = new Map<string, TiedProcess>();
let temporal = process.env["TENURE_TEST_TEMPORAL"] ?? "";
let secured: Record<string, string>;

beforeAll(async () => {
  if (temporal === "") {
    const server = await startDevServer({ program: resolveTemporalProgram().path, storage: { kind: "memory" } });
    servers.push(server);
    temporal = server.address;
  }
  const frontend = await startSecureFrontend(temporal, tls, "api-key");
  servers.unshift(frontend);
  secured = {
    HOME: join(folder, "neighbour"),
    TEMPORAL_ADDRESS: frontend.address,
    TEMPORAL_NAMESPACE: "tenure",
    TEMPORAL_API_KEY: "api-key",
    TEMPORAL_TLS_SERVER_NAME: "localhost",
    TEMPORAL_TLS_SERVER_CA_CERT_DATA: tls.ca,
    TEMPORAL_TLS_CLIENT_CERT_DATA: tls.client.cert,
    TEMPORAL_TLS_CLIENT_KEY_DATA: tls.client.key,
  };
});

afterAll(async () => {
  await Promise.all([...running.values()].map((child) => child.stop()));
  for (const server of servers) await server.stop();
  rmSync(folder, { recursive: true });
});

function service(name: string): ComposeService {
  const home = join(folder, name);
  mkdirSync(home, { recursive: true });
  const { environment, ...rest } = readService(name, secrets, {
    "temporal:7233": temporal,
    "server:8470": `127.0.0.1:${api}`,
    "0.0.0.0": "127.0.0.1",
    "/var/lib/tenure": join(home, "data"),
    "/tmp/cache": `${home}-cache`,
    8470: api,
    9464: monitors[NAMES.indexOf(name)] ?? "0",
    8301: r1,
    8302: r2,
    8303: r3,
  });
  const devicesEnv = name === "device-worker" ? service("lab").environment : {};
  return { ...rest, environment: { ...devicesEnv, ...environment, HOME: home, TMPDIR: folder } };
}

async function start(name: string, command: readonly string[], variables: Record<string, string>): Promise<void> {
  const child = await startIsolated(command, variables);
  running.set(name, child);
  await eventually(`${name} starts`, () => {
    expect(child.lastOutput()).toMatch(/worker runs|(fingerprint.*){3}/su);
    return true;
  });
}

/** Without a token, the command runs as by `docker compose exec server`. */
async function tenure<Result>(line: string, token?: string): Promise<Result> {
  const variables =
    token === undefined
      ? service("server").environment
      : { HOME: folder, TENURE_URL: `http://127.0.0.1:${api}`, TENURE_TOKEN: token };
  const { code, output } = await runIsolated(["tenure", ...line.split(" "), "--json"], variables);
  if (code !== 0) throw new Error(output);
  return JSON.parse(output.slice(output.indexOf("{"), output.lastIndexOf("}") + 1)) as Result;
}

async function metricsOf(name: string): Promise<string> {
  return (await fetch(`http://127.0.0.1:${monitors[NAMES.indexOf(name)]}/metrics`)).text();
}

test("case 148: the start is refused until the set-up service has prepared the namespace", async () => {
  const refused = await runIsolated(["tenure", "up"], secured);
  expect(refused.code).toBe(1);
  expect(refused.output).toMatch(/namespace tenure does not exist.*tenure temporal setup/u);
  const { command, environment } = service("setup");
  expect((await runIsolated(command, environment)).output).toMatch(/Registered.*TenurePlan.*is ready/su);
});

test("case 148: a server uses Temporal through mutual TLS and an API key, and serves its API with TLS", async () => {
  const files = { TENURE_API_TLS_CERT: join(folder, "cert"), TENURE_API_TLS_KEY: join(folder, "key") };
  writeFileSync(files.TENURE_API_TLS_CERT, tls.cert);
  writeFileSync(files.TENURE_API_TLS_KEY, tls.key);
  await start("neighbour", ["tenure", "up"], { ...secured, ...files, TENURE_API_PORT: neighbourApi });
  const dispatcher = new Agent({ connect: { ca: tls.ca } });
  const get = (path: string) => fetch(`https://127.0.0.1:${neighbourApi}${path}`, { dispatcher });
  expect(await (await get("/readyz")).json()).toEqual({
    status: "ok",
    checks: { temporal: "ok", store: "ok", workers: "ok" },
  });
  expect([(await get("/healthz")).status, (await get("/metrics")).status]).toEqual([200, 401]);
  await dispatcher.destroy();
});

test("the services start in any order and pass their health checks", async () => {
  await Promise.all(NAMES.map((name) => start(name, service(name).command, service(name).environment)));
  for (const { healthcheck, environment } of NAMES.map(service))
    expect(await runIsolated(healthcheck.test.slice(1), environment)).toMatchObject({ code: 0 });
});

test("one transaction spans two sites, whose workers keep no data", async () => {
  const login = "--provider netconf --credentials env:LAB --accept-new-host-key";
  await expect(tenure(`device add r1 --address 127.0.0.1:${r1} ${login} --site lba`)).rejects.toThrow("no-site-worker");
  await tenure(`device add r1 --address 127.0.0.1:${r1} ${login} --site lab`);
  await tenure("import r1");
  expect(await metricsOf("device-worker")).not.toContain("activity=");
  await tenure(`device add r2 --address 127.0.0.1:${r2} ${login}`);
  await tenure("import r2");
  const { plan, digest } = await tenure<{ plan: string; digest: string }>("service put examples/services/jumbo.yaml");
  await tenure("user add approver1 --role approver");
  const { token } = await tenure<{ token: string }>("token create --user approver1");
  expect(await tenure(`plan approve ${plan} --digest ${digest}`, token)).toMatchObject({ state: "applied" });

  expect(await metricsOf("lab-worker")).toContain('wait_seconds_count{queue="tenure-device-writes@lab"}');
  expect(await metricsOf("device-worker")).toContain('wait_seconds_count{queue="tenure-device-writes"}');
  expect(await metricsOf("server")).toContain('tenure_devices{sync="in-sync"} 2');
  for (const name of NAMES.slice(1)) expect(readdirSync(join(folder, name)), name).toEqual([]);
});

test("case 148: the other data directory got none of that work", async () => {
  expect((await runIsolated(["tenure", "device", "list", "--json"], secured)).output).toBe("[]");
  const { executions } = await withClient({ address: temporal, namespace: "tenure" }, ({ workflowService }) =>
    workflowService.listWorkflowExecutions({ namespace: "tenure" }),
  );
  const plain = executions.map(({ execution }) => execution?.workflowId).filter((id) => !id?.includes(":"));
  expect(plain).toEqual(["tenure-namespace-claim"]);
});

test.each([
  [{ TENURE_WORKER_TOKEN: "x".repeat(32) }, "HTTP 401"],
  [{ TENURE_SECRET_KEYS: "A".repeat(43) }, "TENURE_SECRET_KEYS"],
])("a worker with %j does not start", async (wrong, reason) => {
  const { command, environment } = service("device-worker");
  const { code, output } = await runIsolated(command, { ...environment, ...wrong, TENURE_MONITOR_PORT: "" });
  expect(output).toContain(reason);
  expect(code).toBe(1);
});

test("the server stops cleanly, and its workers are then not ready", async () => {
  expect(await running.get("server")?.stop({ graceMs: 60_000 })).toMatchObject({ code: 0 });
  const { healthcheck, environment } = service("device-worker");
  const { code, output } = await runIsolated(healthcheck.test.slice(1), environment);
  expect(output).toContain('"server":"failed"');
  expect(code).toBe(1);
});
