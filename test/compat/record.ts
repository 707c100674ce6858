/** Records the fixture of a release: `node --import tsx test/compat/record.ts BUILT-CHECKOUT NAME`. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { TWO_PORTS, interfaceXml, mtuPath, mtuService } from "../support/pipeline-site.ts";
import {
  PORTS,
  RELEASES,
  SOURCE,
  archiveOf,
  packFixture,
  startDevices,
  temporaryFolder,
  writeSecretKey,
} from "./fixture.ts";
import { Installation } from "./installation.ts";
import { BEFORE_UPGRADE, OFFLINE, ONLINE, STORED, type StepResult } from "./steps.ts";
import { documentFields } from "./document-fields.ts";
import { runUpgrade, runWithServer } from "./upgrade.ts";

const SECRET = `<system xmlns="urn:tenure:demo:system"><management><shared-secret>example-only</shared-secret></management></system>`;
const SERVICES = {
  uplink: { name: "uplink", mtu: 9000, targets: ["r1", "r2"] },
  held: { name: "held", port: "eth1", mtu: 2000, targets: ["r2"] },
  waiting: { name: "waiting", port: "eth1", mtu: 3000, targets: ["r1"] },
  recorded: { name: "waiting", port: "eth1", mtu: 4000, targets: ["r1"] },
};

/** The few nodes that a DNS resource needs in the `ietf` model family. */
const RESOLVER_MODULE = `module ietf-system {
  namespace "urn:tenure:test:resolver";
  prefix resolver;
  container system {
    container dns-resolver {
      leaf-list search { type string; }
      list server {
        key name;
        leaf name { type string; }
        container udp-and-tcp { leaf address { type string; } }
      }
    }
  }
}
`;
const RESOLVER = { kind: "DNS", name: "resolver", targets: ["r1"], spec: { servers: [{ address: "192.0.2.53" }] } };
const OTHER_RESOLVER = { ...RESOLVER, spec: { servers: [{ address: "192.0.2.54" }] } };
const CHECKS = { checks: [{ check: "path", path: mtuPath("eth1"), condition: "value == 3000" }] };

const PROCEDURE = {
  kind: "procedure",
  name: "drain",
  each: "r2",
  checkEach: false,
  steps: [
    { name: "drain", set: { path: "/interfaces/interface[name=eth1]/description", value: "drained" } },
    { wait: "1s" },
    { revert: "drain" },
  ],
};

/** A service that owns an existing leaf. */
function typeService(name: string, target: string): string {
  const rules = [{ path: "/interfaces/interface[name=eth0]/type", value: "ethernet" }];
  return [
    { kind: "definition", name, version: "1", rules },
    { kind: "service", name, definition: name, targets: [target] },
  ]
    .map((document) => JSON.stringify(document))
    .join("\n---\n");
}

/** A selector, a variable, a pool, a nested definition and an exclusive list. */
const POOLED = `{ kind: pool, name: vlans, range: { from: 100, to: 199 } }
---
kind: definition
name: only-vlan
version: "1"
rules: [{ path: /vlans/vlan, exclusive: true, value: [{ id: '\${allocate("vlans")}', name: "as\${vars.asn}" }] }]
---
{ kind: definition, name: outer, version: "1", definitions: [{ definition: only-vlan }] }
---
{ kind: service, name: pooled, definition: outer, targets: [role=leaf] }
`;

const CONFIG = {
  transaction: { confirmWindow: 300, reserve: 60 },
  locks: { reapEvery: 30 },
  approval: { policy: "approvals.yaml" },
  sources: [SOURCE],
};
const POLICY = {
  kind: "approval-policy",
  name: "teams",
  groups: { storage: ["operator"] },
  author: "may-approve",
  rules: [{ owners: 1 }],
};

/** A team's service that reads a variable from NetBox. It depends on eth1, so the waiting plan needs the team's consent. */
const STORAGE = `kind: definition
name: storage
version: "1"
rules:
  - { path: "/interfaces/interface[name=eth1]", relation: depends }
  - { path: "/interfaces/interface[name=eth1]/description", value: "\${vars.array}" }
---
{ kind: service, name: storage, definition: storage, team: storage, targets: [r1] }
`;
const RULE = { kind: "compliance", name: "min-mtu", devices: "*", path: mtuPath("eth0"), condition: "value >= 1500" };

/** The windows of the calendar overlap, so it is open whenever the fixture is used. */
const NATIVE = `kind: Native
name: native
targets: [r1]
spec: { subtrees: [{ path: "/interfaces/interface[name=eth0]/enabled", value: false }] }
---
{ kind: compliance, name: own-mtu, devices: "*", path: "${mtuPath("eth0")}", unique: true, shared: "[1500, 9000]" }
---
kind: calendar
name: always
devices: [r1]
zone: Europe/Berlin
windows: [{ days: [mon, fri], from: "00:00", for: 7d }]
freezes: [{ from: "2020-12-20T00:00", to: "2021-01-06T00:00", reason: year end }]
exceptions: { group: storage }
`;

/** Two commits with the same files. The second is applied. */
function writeRepository(): void {
  mkdirSync("network");
  writeFileSync("network/storage.yaml", STORAGE);
  writeFileSync("network/min-mtu.yaml", JSON.stringify(RULE));
  const env = { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1" };
  const git = (...args: string[]): unknown =>
    execFileSync("git", ["-c", "user.name=operator", "-c", "user.email=operator@example.com", ...args], {
      cwd: "network",
      env,
    });
  git("init", "--template=", "--initial-branch=main");
  git("add", ".");
  git("commit", "--message=First");
  git("commit", "--message=Second", "--allow-empty");
}

function writeInputs(checkout: string): void {
  cpSync(join(checkout, "examples"), ".", { recursive: true });
  writeSecretKey("data");
  cpSync("profiles", "data/profiles", { recursive: true });
  writeFileSync("data/config.yaml", JSON.stringify(CONFIG));
  writeFileSync("data/approvals.yaml", JSON.stringify(POLICY));
  writeRepository();
  writeFileSync("emergency.xml", interfaceXml("eth1", "<description>spare array</description>"));
  writeFileSync("yang/ietf-system.yang", RESOLVER_MODULE);
  writeFileSync("resolver.yaml", JSON.stringify(RESOLVER));
  writeFileSync("other-resolver.yaml", JSON.stringify(OTHER_RESOLVER));
  writeFileSync("adopted.yaml", typeService("adopted", "r1"));
  writeFileSync("released.yaml", typeService("released", "r2"));
  writeFileSync("native.yaml", NATIVE);
  writeFileSync("pooled.yaml", POOLED);
  writeFileSync("procedure.yaml", JSON.stringify(PROCEDURE));
  writeFileSync("checks.yaml", JSON.stringify(CHECKS));
  for (const name of Object.keys(PORTS)) writeFileSync(`${name}.xml`, TWO_PORTS + SECRET);
  for (const [file, service] of Object.entries(SERVICES)) {
    writeFileSync(`${file}.yaml`, mtuService({ ...service, definition: service.name }));
  }
}

async function recordFiles(tenure: Installation, release: string): Promise<void> {
  writeInputs(tenure.checkout);
  const devices = await startDevices(".");
  const failed = (await runWithServer(tenure, devices, BEFORE_UPGRADE)).find(({ code }) => code !== 0);
  for (const device of devices) {
    writeFileSync(`${device.name}.xml`, device.configXml("running"));
    await device.stop();
  }
  if (failed !== undefined) throw new Error(JSON.stringify(failed));
  packFixture(process.cwd(), archiveOf(release));
}

/** The times of a watch's rounds and reads depend on when the fixture is opened. */
function withoutRunTimes(key: string, value: unknown): unknown {
  return ["lastRun", "nextRun", "readAt"].includes(key) ? undefined : value;
}

async function recordReplies(tenure: Installation, release: string): Promise<void> {
  const write = (file: string, lines: readonly string[]): void =>
    writeFileSync(join(RELEASES, release, file), `${lines.join("\n")}\n`);
  const asFields = ({ step, code, value }: StepResult): string =>
    JSON.stringify({ step, code, fields: documentFields({ step, value }) });
  const results = await runUpgrade(tenure.checkout, release, { stored: STORED, online: ONLINE, offline: OFFLINE });
  write(
    "stored.jsonl",
    results.stored.map((result) => JSON.stringify(result, withoutRunTimes)),
  );
  for (const part of ["online", "offline", "restore"] as const) write(`${part}.jsonl`, results[part].map(asFields));
  write(
    "running.jsonl",
    results.running.map((xml) => JSON.stringify(xml)),
  );
}

const [checkout, release] = process.argv.slice(2);
if (checkout === undefined || release === undefined) throw new Error("usage: record.ts BUILT-CHECKOUT NAME");
const folder = temporaryFolder();
const tenure = new Installation(resolve(checkout), join(folder, "data"));
process.chdir(folder);
try {
  await recordFiles(tenure, release);
  await recordReplies(tenure, release);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
