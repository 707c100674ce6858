/** `device probe`, `add` and `set` from the command line to the journal, over every protocol. */
import { X509Certificate } from "node:crypto";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Simulator } from "../../simulator/simulator.ts";
import { testFolder } from "../support/graph-bodies.ts";
import {
  type Site,
  TWO_PORTS,
  interfaceXml,
  mtuOn,
  mtuPath,
  mtuService,
  startSite,
  writesTo,
} from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";
import { storedBytes } from "../support/stored-bytes.ts";

const YANG = fileURLToPath(new URL("../../examples/yang", import.meta.url));
const ALL_PROTOCOLS = { gnmi: {}, netconfTls: {}, restconf: {} };

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
});
afterAll(() => site.stop());

const run = (...argv: string[]) => runInProcess(argv, { TENURE_HOME: site.folder });
const at = (port: number | undefined): string => `--address=127.0.0.1:${String(port)}`;
const login = (): string => `--credentials=${site.credentials}`;
const ca = ({ tls }: Simulator): string => `--tls-ca=${file(tls.ca)}`;

async function tenure(...argv: string[]): Promise<string> {
  const { code, out, err } = await run(...argv);
  expect(code, err + out).toBe(0);
  return out;
}

function file(text: string): string {
  const path = join(testFolder(), "file");
  writeFileSync(path, text, { mode: 0o600 });
  return path;
}

test("case 129: probe, add and show say how a device is written and saved", async () => {
  const device = await site.start("plain", { offer: { confirmedCommit: "none", startup: "offered" } });
  const options = [at(device.port), login(), `--host-key=${device.fingerprint}`];
  const expected = /commit +direct: no automatic rollback.*:confirmed-commit:1\.1.*\nsaving +saved after each change/;
  expect(await tenure("device", "probe", ...options)).toMatch(expected);
  expect(await tenure("device", "list")).not.toContain(String(device.port));
  expect(await tenure("device", "add", "plain", ...options)).toMatch(expected);
  expect(await tenure("device", "show", "plain")).toMatch(expected);
  expect(await tenure("device", "set", "plain", "--no-save", "--timeout=commit=300")).toContain("not saved");
  expect(await site.show("plain")).toMatchObject({ commitClass: "direct", save: false, timeouts: { commit: 300 } });
  expect(writesTo(device)).toEqual([]);
});

test("the protocol that answers is detected, and each gives the same items", async () => {
  const device = await site.start("same", { ...ALL_PROTOCOLS, initialConfigXml: TWO_PORTS });
  device.edit(
    interfaceXml("eth0", '<description> a/b [ü] &amp; "c" </description><mtu>9000</mtu><enabled>false</enabled>'),
  );
  const ways = {
    netconf: [at(device.port), "--accept-new-host-key"],
    gnmi: [
      at(device.ports.gnmi),
      `--tls-pin=SHA256:${new X509Certificate(device.tls.cert).fingerprint256}`,
      `--yang=${YANG}`,
    ],
    restconf: [at(device.ports.restconf), ca(device)],
  };
  for (const [provider, options] of Object.entries(ways)) {
    expect(JSON.parse(await tenure("device", "probe", login(), ...options, "--json"))).toMatchObject({ provider });
    await tenure("device", "add", provider, login(), ...options);
    await tenure("import", provider);
    expect(await site.goal(provider)).toBe(await site.goal("netconf"));
  }
  expect(await site.goal("netconf")).toContain("a/b [ü]");
});

test("device set --provider keeps sync, history and ownership", async () => {
  const [device] = await site.imported(["moving"], ALL_PROTOCOLS);
  const setMtu = async (mtu: number): Promise<void> => {
    const plan = await site.put(mtuService({ name: "jumbo", definition: "mtu", mtu, targets: ["moving"] }));
    expect(await site.apply(plan)).toMatchObject({ state: "applied" });
    expect(mtuOn(device)).toBe(String(mtu));
  };
  const records = async () => [await tenure("history", "moving", mtuPath()), await tenure("blame", "moving")];
  await setMtu(9000);
  const steps = [
    ["gnmi", at(device.ports.gnmi), ca(device), "--no-save"],
    ["restconf", at(device.ports.restconf), ca(device)],
    ["netconf", at(device.port)],
  ];
  for (const [index, step] of steps.entries()) {
    const before = await records();
    await tenure("device", "set", "moving", "--provider", ...step);
    expect(await site.drift(["moving"])).toMatchObject([{ kind: "in-sync" }]);
    expect(await records()).toEqual(before);
    device.clearRpcs();
    await setMtu(9001 + index);
    expect(new Set(device.rpcs().map(({ protocol }) => protocol))).toEqual(new Set([step[0]]));
  }
});

test("--provider-option is validated, used, and dropped with its provider", async () => {
  const [device] = await site.imported(["opted"], ALL_PROTOCOLS);
  const set = ["device", "set", "opted", "--provider=restconf", at(device.ports.restconf), ca(device)];
  for (const [option, problem] of Object.entries({ "write=fast": "single-edits", "origin=x": "origin", write: "=" })) {
    const { code, err } = await run(...set, `--provider-option=${option}`);
    expect(code).not.toBe(0);
    expect(err).toContain(problem);
  }
  await tenure(...set, "--provider-option=write=single-edits");
  expect(await tenure("device", "show", "opted")).toContain("write=single-edits");
  await site.apply(await site.put(mtuService({ name: "opted", definition: "opted", mtu: 4000, targets: ["opted"] })));
  expect(device.rpcs().filter(({ role }) => role === "write")).toMatchObject([{ operation: "PUT" }]);
  await tenure("device", "set", "opted", "--provider=gnmi", at(device.ports.gnmi));
  expect(await tenure("device", "show", "opted")).not.toContain("single-edits");
});

test.each(["none", "not-atomic"] as const)("case 85: half a change is compensated, YANG Patch %s", async (name) => {
  const device = await site.start(name, { restconf: { yangPatch: name }, initialConfigXml: TWO_PORTS });
  await tenure("device", "add", name, login(), at(device.ports.restconf), ca(device));
  await tenure("import", name);
  device.edit(interfaceXml("eth0", "<description>drifted</description><mtu>4000</mtu>"));
  const action = { kind: "refuse-edit", path: mtuPath(), tag: "invalid-value", message: "in service" } as const;
  device.setFaults([{ id: "mtu", operation: "write", occurrence: "every", action }]);
  const { outcomes } = await site.apply(await site.createPlan({ devices: [name], direction: "enforce" }));
  expect(outcomes).toMatchObject([{ kind: "compensated", message: expect.stringContaining("in service") }]);
  expect(device.events().map(({ running }) => running.includes("drifted"))).toEqual([true, false, true]);
});

test("case 79: a Set that fails inside the device is split only under a new approval", async () => {
  const device = await site.start("split", {
    gnmi: {},
    initialConfigXml: interfaceXml("eth0", "<type>ethernet</type><mtu>4000</mtu>"),
  });
  await tenure("device", "add", "split", login(), at(device.ports.gnmi), ca(device), `--yang=${YANG}`, "--no-save");
  await tenure("import", "split");
  device.edit(interfaceXml("eth0", "<description>drifted</description><mtu>4001</mtu>"));
  const action = { kind: "fail", tag: "rollback-failed", message: "parent was deleted" } as const;
  device.setFaults([{ id: "internal", operation: "Set", occurrence: 1, action }]);
  const enforce = () => site.createPlan({ devices: ["split"], direction: "enforce" });
  const { outcomes } = await site.apply(await enforce());
  expect(outcomes).toMatchObject([{ kind: "not-applied", message: expect.stringContaining("deleteFirst=true") }]);
  const earlier = await enforce();
  await tenure("device", "set", "split", "--provider-option=deleteFirst=true");
  expect(await site.apply(earlier)).toMatchObject({ state: "stale" });
  const plan = await enforce();
  expect(await tenure("plan", "show", plan.plan)).toMatch(/interrupt\s+traffic/u);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
});

test("NETCONF over TLS; a backup holds the certificates and no key", async () => {
  const device = await site.start("mutual", { netconfTls: {} });
  const { cert, key } = device.tls.client;
  const options = [
    at(device.ports.netconfTls),
    `--credentials=file:${file(JSON.stringify({ key }))}`,
    `--tls-cert=${file(key + cert)}`,
  ];
  expect(await run("device", "add", "mutual", ...options)).toMatchObject({
    code: 1,
    err: expect.stringContaining("--tls-ca"),
  });
  expect(await tenure("device", "add", "mutual", ...options, "--tls-insecure")).toContain("the server is not verified");
  await tenure("device", "set", "mutual", ca(device));
  expect(await site.show("mutual")).toMatchObject({ provider: "netconf", tls: { mode: "verify" } });
  await tenure("import", "mutual");
  await site.apply(await site.put(mtuService({ name: "tls", definition: "tls", mtu: 4000, targets: ["mutual"] })));
  expect(mtuOn(device)).toBe("4000");

  const backup = join(testFolder(), "backup");
  await tenure("backup", backup);
  const files = readdirSync(backup, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const texts = files.map(({ parentPath, name }) => storedBytes(join(parentPath, name)).toString());
  const holds = (pem: string): boolean => texts.some((text) => text.includes(pem.split("\n")[2] ?? ""));
  expect([device.tls.ca, cert, key].map(holds)).toEqual([true, true, false]);
});

test("a provider that the configuration disables is a condition of its devices", async () => {
  await site.imported(["disabled"]);
  writeFileSync(join(site.folder, "config.yaml"), "providers: [gnmi]\n");
  await site.worker().shutDown();
  await site.restart();
  expect(await run("drift", "disabled")).toMatchObject({ code: 1 });
  expect(await tenure("device", "show", "disabled")).toMatch(/CapabilityMissing +provider netconf is disabled/);
});
