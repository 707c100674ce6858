/**
 * Records `files.tar.gz`. Temporal stores the host name, so the recorder runs under a neutral one:
 * `unshare --map-root-user --uts sh -c 'hostname fixture && node --import tsx test/compat/open-changes/record.ts BUILT-CHECKOUT'`.
 *
 * The fixture must behave the same on every later date. So each stored time either has passed when the recorder ends,
 * or is in 2099. That is why each approval of a change has `--until`: without it, the approval expires after seven days.
 */
import { execFileSync } from "node:child_process";
import { cpSync, rmSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join, resolve } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as delay } from "node:timers/promises";
import { SEARCH_ATTRIBUTES } from "../../../contract/temporal/task-queue.ts";
import type { startDevServer } from "../../../runtime/temporal/dev-server.ts";
import type { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import type { Fault } from "../../../simulator/faults/faults.ts";
import { eventually } from "../../support/eventually.ts";
import { CREDENTIALS } from "../../support/pipeline-world.ts";
import { packFixture, temporaryFolder, writeSecretKey } from "../fixture.ts";
import { Installation } from "../installation.ts";
import {
  ARCHIVE,
  CHANGES,
  type ChangeName,
  DEVICE_NAMES,
  DOWNLINK_ENABLED,
  type DeviceName,
  type Devices,
  MTU,
  type Requests,
  UPLINK_ENABLED,
  accessTo,
  awaitStatus,
  changeDescription,
  request,
  run,
  startDevices,
  statusOf,
  stopDevices,
  storedPort,
} from "./lab.ts";

const UNTIL = "--until 2099-01-02T00:00Z";
const CHECK_BGP = "--check bgp --check-delay 1s --check-hold 1s";
/** The waits that are running when the server stops. */
const WAIT_SECONDS = 150;
/** The default of `transaction.confirmWindow`, which is the longest timer that must pass. */
const CONFIRM_WINDOW_MS = 600_000;

const DRAIN = { name: "drain", set: { path: DOWNLINK_ENABLED, value: false } };
const RAISE_MTU = { name: "mtu", set: { path: MTU, value: 9000 } };
const UNDRAIN = [{ revert: "drain" }, { check: "state", delay: "1s" }];
const PROCEDURES = {
  confirming: [DRAIN, { confirm: "Replace the optic" }, RAISE_MTU, ...UNDRAIN],
  pausing: [DRAIN, { wait: `${WAIT_SECONDS}s` }, RAISE_MTU, ...UNDRAIN],
  stopped: [DRAIN, RAISE_MTU, ...UNDRAIN],
};

const REFUSE_MTU: Fault = {
  id: "refuse",
  operation: "edit-config",
  occurrence: "every",
  action: {
    kind: "refuse-edit",
    path: "/openconfig-interfaces:interfaces/interface[name='Ethernet1']/config/mtu",
    tag: "invalid-value",
    message: "MTU too large",
  },
};

const STATUSES: Readonly<Record<ChangeName, string>> = {
  waiting: "needs-approval",
  exact: "scheduled",
  exactOutdated: "scheduled",
  carried: "scheduled",
  future: "scheduled",
  missed: "scheduled",
  pending: "pending",
  decided: "applying",
  undecided: "applying",
  rollout: "applying",
  confirming: "applying",
  pausing: "applying",
  stopped: "needs-attention",
  uncheckedShutdown: "scheduled",
  due: "scheduled",
  checkedShutdown: "scheduled",
  exactCheckedShutdown: "scheduled",
};

/** The last octet of each router's address and of its peer's. It is also the end of the AS number. */
const SESSIONS: Partial<Record<DeviceName, readonly [number, number]>> = {
  edge1: [1, 2],
  edge2: [2, 1],
  edge3: [5, 6],
  edge4: [6, 5],
};

function initialXml(name: DeviceName): string {
  const port = (id: string, more = ""): string =>
    `<interface><name>${id}</name><config><name>${id}</name><mtu>1500</mtu><enabled>true</enabled></config>${more}</interface>`;
  const ports = (address = ""): string =>
    `<interfaces xmlns="urn:tenure:lab:openconfig-interfaces">${port("Ethernet1", address)}${port("Ethernet2")}</interfaces>`;
  const session = SESSIONS[name];
  if (session === undefined) return ports();
  const [own, peer] = session;
  return `${ports(`<subinterfaces><subinterface><index>0</index><ipv4><addresses><address><ip>192.0.2.${own}</ip>
    <config><ip>192.0.2.${own}</ip><prefix-length>30</prefix-length></config></address></addresses></ipv4></subinterface></subinterfaces>`)}
    <network-instances xmlns="urn:tenure:lab:openconfig-network-instance"><network-instance><name>default</name><protocols><protocol>
    <identifier>BGP</identifier><name>BGP</name><bgp><global><config><as>6450${own}</as></config></global><neighbors><neighbor>
    <neighbor-address>192.0.2.${peer}</neighbor-address><config><peer-as>6450${peer}</peer-as></config></neighbor></neighbors>
    </bgp></protocol></protocols></network-instance></network-instances>`;
}

function writeInputs(checkout: string): void {
  writeSecretKey("data");
  for (const module of ["openconfig-interfaces.yang", "openconfig-network-instance.yang"])
    cpSync(join(checkout, "examples/lab/yang", module), join("yang", module));
  for (const name of DEVICE_NAMES) writeFileSync(`${name}.xml`, initialXml(name));
  for (const [name, steps] of Object.entries(PROCEDURES))
    writeFileSync(`${name}.yaml`, JSON.stringify({ kind: "procedure", name, each: CHANGES[name], steps }));
}

/** Temporal would delete the closed workflows when the fixture is a day old. An upgrade finds them. */
async function keepClosedWorkflows(tenure: Installation, database: string): Promise<void> {
  const resolver = await tenure.load<{ resolveTemporalProgram: typeof resolveTemporalProgram }>(
    "runtime/temporal/resolve-temporal.js",
  );
  const starter = await tenure.load<{ startDevServer: typeof startDevServer }>("runtime/temporal/dev-server.js");
  const program = resolver.resolveTemporalProgram().path;
  const server = await starter.startDevServer({
    program,
    storage: { kind: "file", path: database },
    searchAttributes: SEARCH_ATTRIBUTES,
  });
  try {
    const options = ["--address", server.address, "--namespace", "default", "--retention", `${73 * 365 * 24}h`];
    execFileSync(program, ["operator", "namespace", "update", ...options]);
  } finally {
    await server.stop();
  }
}

async function openChanges(tenure: Installation, devices: Devices): Promise<Requests> {
  const requests: Partial<Record<ChangeName, Requests[ChangeName]>> = {};
  const open = async (name: ChangeName, line: string, approval?: string): Promise<void> => {
    const { id, digest } = (requests[name] = await request(tenure, line));
    if (approval !== undefined) await run(tenure, `${approval} ${id} --digest ${digest} --no-wait`);
    await awaitStatus(tenure, id, STATUSES[name]);
  };
  const mtu = (name: ChangeName): string => `set change=${name} ${MTU} 9000`;
  const shutdown = (name: ChangeName): string => `set change=${name} ${UPLINK_ENABLED} false`;
  const procedure = (name: ChangeName): Promise<void> =>
    open(name, `plan create --procedure ${name}.yaml ${UNTIL}`, "approve");
  const shows = (name: ChangeName, pattern: RegExp): Promise<unknown> =>
    eventually(`${name} shows ${pattern}`, async () => {
      const text = await run(tenure, `plan show ${requests[name]!.id}`);
      if (!pattern.test(text)) throw new Error(text);
      return text;
    });
  const interrupt = async (name: "decided" | "undecided", operation: string): Promise<void> => {
    const device = devices[CHANGES[name][0]];
    device.setFaults([{ id: "hold", operation, occurrence: "every", action: { kind: "hold", when: "after" } }]);
    await open(name, `${mtu(name)} ${UNTIL}`, "approve");
    await eventually(`${name} is held`, () => device.heldBy("hold") > 0 || undefined);
  };

  await open("waiting", mtu("waiting"));
  await open("exact", mtu("exact"), "plan approve --hold");
  await open("exactOutdated", mtu("exactOutdated"), "plan approve --hold");
  await open("carried", mtu("carried"), "plan approve --carry --hold");
  await open("future", `${mtu("future")} --at 2099-01-01T00:00Z ${UNTIL}`, "approve");
  await open("uncheckedShutdown", shutdown("uncheckedShutdown"), `approve --hold ${UNTIL}`);
  await open("checkedShutdown", `${shutdown("checkedShutdown")} ${CHECK_BGP} --settle 1s`, `approve --hold ${UNTIL}`);
  await open(
    "exactCheckedShutdown",
    `${shutdown("exactCheckedShutdown")} ${CHECK_BGP} --settle 1s`,
    "plan approve --hold",
  );
  devices.sw17.setFaults([REFUSE_MTU]);
  await procedure("stopped");
  await procedure("confirming");
  await shows("confirming", /confirm +waiting/u);
  await devices.sw8.setNetwork("unreachable");
  await open("pending", `${mtu("pending")} --policy per-device ${UNTIL}`, "approve");

  await open("due", `${mtu("due")} ${CHECK_BGP} --at +4m ${UNTIL}`, "approve");
  // The release plans it again, so this change is stored as two plans, and its approval has been carried.
  await changeDescription(tenure, "edge2", "first");
  await eventually(
    "due is planned again",
    async () => (await run(tenure, "plan list --all")).includes("withdrawn") || undefined,
  );
  await open("missed", `${mtu("missed")} --at +4m --until +5m`, "approve");
  await procedure("pausing");
  await shows("pausing", /drain +done/u);
  await open(
    "rollout",
    `${mtu("rollout")} --canary sw11 --batch-size 2 --batch-wait ${WAIT_SECONDS}s ${UNTIL}`,
    "approve",
  );
  await shows("rollout", /sw11:? +applied/u);
  await Promise.all([interrupt("decided", "confirm"), interrupt("undecided", "write")]);

  await run(tenure, "admin backup backup");
  for (const [name, { id }] of Object.entries(requests)) {
    const status = await statusOf(tenure, id);
    if (status !== STATUSES[name]) throw new Error(`${name} is already ${status}; record on a less busy machine`);
  }
  return requests as Requests;
}

/** Stack traces name the checkout. A placeholder of equal length keeps each record valid. */
function removePaths(database: string, paths: readonly string[]): void {
  using db = new DatabaseSync(database, { enableDoubleQuotedStringLiterals: true });
  db.function("without_paths", (blob) => {
    const text = Buffer.from(blob as Uint8Array).toString("latin1");
    return Buffer.from(
      paths.reduce((rest, path) => rest.replaceAll(path, "/".padEnd(path.length, "-")), text),
      "latin1",
    );
  });
  const columns = db.prepare(
    "SELECT t.name AS tableName, c.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' AND c.name = 'data'",
  );
  for (const { tableName } of columns.all())
    db.exec(`UPDATE ${tableName} SET data = without_paths(data) WHERE typeof(data) = 'blob' AND length(data) > 0`);
  db.exec("VACUUM");
}

const [checkout] = process.argv.slice(2);
if (checkout === undefined || hostname() !== "fixture") throw new Error("usage: see the first lines of record.ts");
const folder = temporaryFolder();
const tenure = new Installation(resolve(checkout), join(folder, "data"));
const database = join(tenure.home, "temporal", "temporal.db");
process.chdir(folder);
writeInputs(tenure.checkout);
const devices = await startDevices(".");
try {
  await keepClosedWorkflows(tenure, database);
  const stop = await tenure.up(accessTo(devices));
  try {
    for (const [change, names] of Object.entries(CHANGES))
      for (const name of names) {
        const access = `--address 127.0.0.1:${storedPort(name)} --credentials ${CREDENTIALS} --accept-new-host-key`;
        await run(tenure, `device add ${name} ${access} --label change=${change}`);
      }
    await run(tenure, "import --all");
    writeFileSync("changes.json", JSON.stringify(await openChanges(tenure, devices), undefined, 2));
  } finally {
    await stop();
  }
  // While the server is down, the unconfirmed commit is rolled back.
  devices.sw10.fireTimer();
  for (const name of DEVICE_NAMES) writeFileSync(`${name}.xml`, devices[name].configXml("running"));
  removePaths(database, [tenure.checkout, folder]);
  packFixture(folder, ARCHIVE);
} finally {
  await stopDevices(devices);
  rmSync(folder, { recursive: true, force: true });
}
console.log("Recorded. Waiting ten minutes, until the stored windows and timers have passed.");
await delay(CONFIRM_WINDOW_MS);
