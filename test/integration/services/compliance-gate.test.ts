/** The compliance gate on a real store, without Temporal. */
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import type { CompiledProposal } from "../../../contract/activities/plan.ts";
import type { ProposalDocument } from "../../../contract/documents.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { type Diagnostic, formatDiagnostic } from "../../../model/diagnostic.ts";
import { definitionWarnings } from "../../../plan/review/services/definition-lines.ts";
import { ComplianceChecks } from "../../../server/intent/compliance/compliance-checks.ts";
import { complianceReport } from "../../../server/intent/compliance/compliance-report.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { exportServices } from "../../../server/intent/services/lifecycle/export-services.ts";
import { importDevice } from "../../support/api-lab.ts";
import { body, commit, writesOf } from "../../support/graph-bodies.ts";
import type { ComplianceFinding } from "../../../plan/documents/compliance-findings.ts";
import { staleReason } from "../../../server/intent/compliance/plan-gate.ts";
import { ServiceLab } from "../../support/service-lab.ts";

afterEach(() => {
  vi.useRealTimers();
});

/** r1 has port a with MTU 1400, and r2 has port a with MTU 9000 and speed 7. */
async function openLab(): Promise<ServiceLab> {
  const lab = await ServiceLab.open();
  onTestFinished(() => lab.store.close());
  const ports = { r1: [{ name: "a", mtu: 1400 }], r2: [{ name: "a", mtu: 9000, speed: "7" }], r3: [] };
  for (const [name, port] of Object.entries(ports))
    await importDevice(lab.store, { id: `d-${name}`, name }, { "lab:ports": { port } });
  return lab;
}

const yaml = (...documents: readonly object[]): string => documents.map((each) => JSON.stringify(each)).join("\n---\n");
const rule = (fields: object): object => ({ kind: "compliance", name: "r", devices: "*", ...fields });
const JUMBO = { path: "/ports/port/mtu", condition: "value >= 1500" };
const UNIQUE = { path: "/ports/port/speed", unique: true };
const waiver = (fields: object): object => ({ devices: "r1", reason: "old card", expires: "2999-01-01", ...fields });

function setting(device: string, path: string, value: unknown, name = device): string {
  return yaml(
    { kind: "definition", name, version: "1", rules: [{ path, value }] },
    { kind: "service", name, definition: name, targets: [device] },
  );
}

function errorsOf(compiling: Promise<unknown>): Promise<readonly string[]> {
  return compiling.then(
    () => [],
    (error: unknown) => {
      const [details] = (error as { details?: readonly { diagnostics?: readonly Diagnostic[] }[] }).details ?? [];
      if (details?.diagnostics === undefined) throw error;
      return details.diagnostics.map(formatDiagnostic);
    },
  );
}

async function proposalOf(lab: ServiceLab, { proposal }: CompiledProposal): Promise<ProposalDocument> {
  return JSON.parse(await lab.store.documents.getText(proposal)) as ProposalDocument;
}

const containing = (...texts: readonly string[]): readonly unknown[] =>
  texts.map((text): unknown => expect.stringContaining(text));

test("refuses an added or changed violation, and not an existing one", async () => {
  const lab = await openLab();
  await lab.record(yaml(rule({ path: "/ports/port", where: "has(value.mtu)", condition: "value.mtu >= 1500" })));
  const errors = (...change: Parameters<typeof setting>): Promise<readonly string[]> =>
    errorsOf(lab.compile(setting(...change)));
  expect(await errors("r2", "/ports/port[name=a]/mtu", 1000)).toEqual(
    containing(
      "r2 /lab:ports/port[name='a']: violates compliance rule r: {mtu: 1000} does not satisfy value.mtu >= 1500",
    ),
  );
  expect(await errors("r1", "/ports/port[name=a]/mtu", 1401)).toEqual(containing("{mtu: 1401}"));
  expect(await errors("r1", "/ports/port[name=b]/mtu", 1400)).toEqual(containing("port[name='b']"));
  expect(await errors("r3", "/ports/port[name='x]/y']/mtu", 1)).toEqual(containing("port[name='x]/y']"));
  expect(await errors("r1", "/ports/port[name=a]/speed", 10)).toEqual([]);
  expect(await errors("r1", "/ports/port[name=a]/mtu", 1400)).toEqual([]);
  expect(await errors("r1", "/ports/port[name=a]/mtu", 1500)).toEqual([]);
});

test("a node on which the expression fails is refused by an error and reported by a warning", async () => {
  const lab = await openLab();
  const fields = { path: "/ports/port", condition: "value.mtu >= 1500" };
  const change = setting("r3", "/ports/port[name=b]/speed", 1);
  await lab.record(yaml(rule(fields)));
  expect(await errorsOf(lab.compile(change))).toEqual(containing("may violate compliance rule r: cannot evaluate"));
  await lab.record(yaml(rule({ ...fields, severity: "warning" })));
  const { findings } = await proposalOf(lab, await lab.compile(change));
  expect(findings).toMatchObject([{ name: "r3", code: "compliance-unknown", severity: "warning" }]);
});

test("a removal and a rollback cannot take away a required node", async () => {
  const lab = await openLab();
  await lab.record(yaml(rule({ path: "/dns", required: true })));
  const to = await lab.store.currentRevision();
  await lab.record(setting("r1", "/dns", ["192.0.2.53"]));
  const missing = containing("r1 /: violates compliance rule r: no /dns is configured");
  expect(await errorsOf(lab.submit({ kind: "remove", service: "r1" }))).toEqual(missing);
  expect(await errorsOf(lab.submit({ kind: "rollback", to, devices: "all" }))).toEqual(missing);
  expect(await errorsOf(lab.submit({ kind: "decommission", devices: ["d-r1"] }))).toEqual([]);
  const beforeRule = await lab.submit({ kind: "rollback", to: to - 1, devices: "all" });
  expect(definitionWarnings(await proposalOf(lab, beforeRule))).toEqual(containing("removes compliance rule r."));
});

test("a waiver covers its devices and path until it expires, also for a change that is compiled already", async () => {
  const lab = await openLab();
  await lab.record(yaml(rule({ ...JUMBO, waivers: [waiver({ path: "/ports/port[name=b]" })] })));
  expect(await errorsOf(lab.compile(setting("r1", "/ports/port[name=c]/mtu", 1)))).toHaveLength(1);
  expect(await errorsOf(lab.compile(setting("r2", "/ports/port[name=b]/mtu", 1)))).toHaveLength(1);
  const waived = await lab.compile(setting("r1", "/ports/port[name=b]/mtu", 1));
  vi.useFakeTimers({ toFake: ["Date"], now: new Date("2999-01-02T00:00:00Z") });
  expect(await lab.commit(waived)).toMatchObject({
    kind: "stale",
    reasons: containing("r1 now violates compliance rule r"),
  });
  vi.setSystemTime(new Date("2999-01-01T23:59:59Z"));
  expect(await lab.commit(waived)).toMatchObject({ kind: "committed" });
});

test("a later rule or label makes stale only the changes that it objects to", async () => {
  const lab = await openLab();
  await lab.set("r1", { labels: { role: "core" } });
  const [wrong, right, relabelled] = [
    await lab.compile(setting("r1", "/ports/port[name=b]/mtu", 1)),
    await lab.compile(setting("r1", "/ports/port[name=c]/mtu", 9000, "other")),
    await lab.compile(setting("r2", "/ports/port[name=b]/mtu", 1)),
  ];
  await lab.record(yaml(rule({ ...JUMBO, devices: "role=core", severity: "warning" })));
  await lab.set("r2", { labels: { role: "core" } });
  expect((await lab.commit(wrong)).kind).toBe("stale");
  expect((await lab.commit(relabelled)).kind).toBe("stale");
  expect((await lab.commit(right)).kind).toBe("committed");
  expect((await lab.commit(await lab.compile(setting("r2", "/ports/port[name=b]/mtu", 1)))).kind).toBe("committed");
});

test("a unique rule refuses a duplicate, and is locked only by changes that take a value", async () => {
  const lab = await openLab();
  const early = await lab.compile(setting("r1", "/ports/port[name=e]/speed", 99, "early"));
  await lab.record(yaml(rule(UNIQUE)));
  expect(await errorsOf(lab.compile(setting("r1", "/ports/port[name=a]/speed", 7)))).toEqual(
    containing("r1 /lab:ports/port[name='a']/speed: violates compliance rule r: 7 is also on r2 at /lab:ports/port"),
  );
  expect(await errorsOf(lab.compile(setting("r2", "/ports/port[name=b]/speed", 7)))).toHaveLength(1);
  const [first, second, unrelated] = [
    await lab.compile(setting("r1", "/ports/port[name=a]/speed", 8)),
    await lab.compile(setting("r3", "/ports/port[name=a]/speed", 8)),
    await lab.compile(setting("r2", "/ports/port[name=a]/mtu", 8)),
  ];
  expect(await lab.locksOf(first)).toContain("definition/compliance.r");
  expect(await lab.locksOf(second)).toContain("definition/compliance.r");
  expect(await lab.locksOf(unrelated)).not.toContain("definition/compliance.r");
  expect((await lab.commit(first)).kind).toBe("committed");
  expect(await lab.commit(second)).toMatchObject({ kind: "stale", reasons: containing("8 is also on r1") });
  expect(await lab.commit(early)).toMatchObject({ kind: "stale", reasons: containing("did not apply to the plan") });
});

test("one change cannot take a value twice, may move it, and needs a waiver for every holder", async () => {
  const lab = await openLab();
  await lab.record(yaml(rule(UNIQUE)));
  const both = (one: string, other: string): Promise<readonly string[]> =>
    errorsOf(lab.compile(`${one}\n---\n${other}`));
  const speed = (device: string, value: number): string => setting(device, "/ports/port[name=a]/speed", value);
  expect(await both(speed("r1", 8), speed("r3", 8))).toHaveLength(2);
  expect(await both(speed("r1", 7), speed("r2", 8))).toEqual([]);
  const waiving = (devices: readonly string[]): string => yaml(rule({ ...UNIQUE, waivers: [waiver({ devices })] }));
  expect(await both(speed("r1", 7), waiving(["r1"]))).toEqual(containing("r2 /lab:ports"));
  expect(await both(speed("r1", 7), waiving(["r1", "r2"]))).toEqual([]);
});

/** Adds o1 and o2, of the family openconfig. */
async function openResourceLab(): Promise<ServiceLab> {
  const lab = await openLab();
  const { store } = lab;
  const modules = [];
  for (const { name, text } of SMALL_MODULES)
    modules.push({
      name: name.replace(".yang", ""),
      role: "implement",
      features: [],
      text: await store.documents.put(text),
    });
  const moduleSet = await store.documents.put(canonicalJson({ format: "tenure-module-set/1", modules }));
  for (const name of ["o1", "o2"]) {
    await lab.set(name, { moduleSet });
    await store.commitRevision(commit(body({ devices: [writesOf(`d-${name}`, { moduleSet })] }), name));
  }
  return lab;
}

test("a change cannot stop sharing a value that others have", async () => {
  const lab = await openResourceLab();
  const shared = "value.description == 'anycast' ? value.ipv4 : []";
  await lab.record(yaml(rule({ resource: "Interface", unique: true, uniqueBy: "value.ipv4", shared })));
  const port = (name, description) =>
    yaml({ kind: "Interface", name, targets: [name], spec: { name: "eth1", description, ipv4: ["192.0.2.1/24"] } });
  for (const device of ["o1", "o2"]) await lab.record(port(device, "anycast"));
  expect(JSON.stringify(await errorsOf(lab.compile(port("o2", "host"))))).toContain("is also on o1");
});

test("two changes cannot take one address under a rule on a resource kind", async () => {
  const lab = await openResourceLab();
  await lab.record(yaml(rule({ resource: "Interface", unique: true, uniqueBy: "value.ipv4.map(a, cidrAddress(a))" })));
  const port = (device: string, prefix: string): string =>
    yaml({ kind: "Interface", name: device, targets: [device], spec: { name: "eth1", ipv4: [prefix] } });
  const [first, second] = [
    await lab.compile(port("o1", "192.0.2.1/24")),
    await lab.compile(port("o2", "192.0.2.1/25")),
  ];
  expect((await lab.commit(first)).kind).toBe("committed");
  expect(await lab.commit(second)).toMatchObject({
    kind: "stale",
    reasons: containing('"192.0.2.1" is also on o1 at Interface eth1'),
  });
  expect(await errorsOf(lab.compile(port("o2", "192.0.2.2/24")))).toEqual([]);
});

test("a providerConfig is checked on its devices, and is the origin of a violation that it causes", async () => {
  const lab = await openResourceLab();
  const config = (mtuIncludesHeader: boolean): string =>
    yaml({ kind: "providerConfig", name: "c", family: "openconfig", spec: { mtuIncludesHeader } });
  const jumbo = (severity: string): string =>
    yaml(rule({ resource: "Interface", condition: "value.mtu >= 1500", severity }));
  await lab.record(config(false));
  await lab.set("o1", { providerConfigRef: "c" });
  await lab.record(yaml({ kind: "Interface", name: "i", targets: ["o1", "o2"], spec: { name: "eth1", mtu: 1500 } }));
  await lab.record(jumbo("error"));
  expect(await errorsOf(lab.compile(config(true)))).toEqual(
    containing("o1 Interface eth1: violates compliance rule r: {mtu: 1486}"),
  );
  await lab.record(jumbo("warning"));
  await lab.record(config(true));
  const context = serverContext({
    store: lab.store,
    registry: createRegistry(),
    approval: { author: "may-approve" },
  });
  const { revision, rules, totals } = await complianceReport(new ComplianceChecks(context), {
    detail: "all",
    running: "false",
  });
  expect(rules[0]?.results[0]).toMatchObject({ device: "o1", violations: [{ introduced: { revision } }] });
  expect(totals).toMatchObject({ fail: 1, pass: 1, unknown: 3, notApplicable: 0 });
  // The report has left its readings in the cache.
  await lab.record(jumbo("error"));
  await complianceReport(new ComplianceChecks(context), { detail: "counts", running: "false" });
  expect(await errorsOf(lab.compile(config(false)))).toEqual([]);
  expect(await errorsOf(lab.compile(setting("o2", "/interfaces/interface[name=eth2]/config/mtu", 900)))).toHaveLength(
    1,
  );
});

test("a refresh and an upgrade cannot add a violation", async () => {
  const lab = await openLab();
  const definition = (version: string, value: unknown): object => ({
    kind: "definition",
    name: "d",
    version,
    rules: [{ path: "/ports/port[name=b]/mtu", value }],
  });
  await lab.set("r2", { labels: { role: "core" } });
  await lab.record(
    yaml(definition("1", 1400), { kind: "service", name: "s", definition: "d", targets: ["role=core"] }),
  );
  await lab.record(yaml(rule(JUMBO)));
  await lab.set("r3", { labels: { role: "core" } });
  expect(await errorsOf(lab.compile({ refresh: ["s"] }))).toEqual(containing("r3 /lab:ports/port[name='b']/mtu"));
  await lab.set("r3", { labels: {} });
  await lab.record(yaml(definition("2", 1300)));
  const upgrade = { definition: "d", version: "2" };
  expect(await errorsOf(lab.compile({ refresh: ["s"], upgrade }))).toEqual(containing("1300 does not satisfy"));
});

test("a resource that has waited for its VRF cannot add a violation when it proceeds", async () => {
  const lab = await openResourceLab();
  const spec = { name: "eth1", mtu: 900, vrf: "red" };
  await lab.record(yaml({ kind: "Interface", name: "i", targets: ["o1"], wait: true, spec }));
  await lab.record(yaml(rule({ resource: "Interface", condition: "value.mtu >= 1500" })));
  expect(await errorsOf(lab.compile(yaml({ kind: "VRF", name: "v", targets: ["o1"], spec: { name: "red" } })))).toEqual(
    containing("o1 Interface eth1: violates"),
  );
});

test("a put refuses a rule that cannot work, with its line", async () => {
  const lab = await openLab();
  const errors = (lines: string, devices = '"*"'): Promise<readonly string[]> =>
    errorsOf(lab.compile(`kind: compliance\nname: r\ndevices: ${devices}\n${lines}\n`));
  const waived = (path: string): string =>
    `path: /ports/port/mtu\nrequired: true\nwaivers:\n  - {devices: r1, reason: x, expires: 2999-01-01, path: "${path}"}`;
  const cases = [
    ["path: /ports/port/mut\nrequired: true", /s.yaml:4:7.*cannot be checked on any device.*mut/su],
    ["resource: NTP\nrequired: true", /s.yaml:4:11.*no model family/su],
    ["path: /system/password\ncondition: value == 'x'", /s.yaml:4:7.*secrets/su],
    ["path: /ports/port/mtu\ncondition: value >", /s.yaml:5:12/u],
    ["path: /ports/port/mtu\ncondition: mtu > 1", /s.yaml:5:12.*unknown variable mtu/su],
    ["path: /ports/port\ncondition: has(value.mut)", /s.yaml:5:12.*no member mut/su],
    ["path: /ports/port/mtu\ncondition: value != '9000'", /s.yaml:5:12.*compared with a string/su],
    ["path: /system\nunique: true\nuniqueBy: value.password", /s.yaml:6:11.*secret/su],
    [waived("/dns"), /s.yaml:7:.*covers no node/su],
    [waived("/prots"), /s.yaml:7:.*prots/su],
  ] as const;
  for (const [lines, expected] of cases) expect(await errors(lines)).toEqual([expect.stringMatching(expected)]);
  expect(await errors("path: /dns\nrequired: true", "[r1, r9]")).toEqual(containing("there is no device r9"));
  expect(await errors("path: /dns\nrequired: true", "role=none")).toEqual(containing("matches no device"));
});

test("rules are diffed, exported and removed like other documents", async () => {
  const lab = await openLab();
  await lab.record(yaml(rule({ ...JUMBO, waivers: [waiver({})] })));
  const { files } = await exportServices(lab.context, undefined);
  expect(files.map(({ path }) => path)).toEqual(["compliance/r.yaml"]);
  expect((await lab.compile(files[0]?.text ?? "")).empty).toBe(true);
  const stricter = await lab.compile(yaml(rule({ ...JUMBO, required: true })));
  expect([stricter.empty, definitionWarnings(await proposalOf(lab, stricter))]).toEqual([false, []]);
  const fields = { ...JUMBO, severity: "warning", devices: ["r1"], waivers: [waiver({ expires: "3000-01-01" })] };
  const weaker = await proposalOf(lab, await lab.compile(yaml(rule(fields))));
  expect(weaker.definitions[0]?.diff).toContain("+severity: warning");
  expect(definitionWarnings(weaker)).toEqual([
    "may weaken compliance rule r: it no longer refuses plans; it no longer covers r2, r3; it waives r1 until 3000-01-01.",
  ]);
  await lab.commit(await lab.submit({ kind: "remove-definition", definition: "compliance.r" }));
  expect(await errorsOf(lab.compile(setting("r2", "/ports/port[name=a]/mtu", 1)))).toEqual([]);
});

test("a change that was approved with a warning of unread nodes before they refused plans is not stale", () => {
  const warning = { rule: "r", severity: "warning", device: "r1", path: "/", message: "m", unknown: true } as const;
  const node = { ...warning, severity: "error", path: "/lab:ports/port[name='a']" } as const;
  const reason = (unread: readonly ComplianceFinding[], since: { readonly refusesUnread?: true } = {}) => {
    const compliance = { accepted: { findings: [warning] }, counts: [{ rule: "r", count: 1 }], ...since };
    const basis = { devices: [], services: [], definitions: [], compliance };
    return staleReason({ rule: "r", findings: [warning, node], unread, takesValues: false }, { basis });
  };
  expect(reason([node])).toBeUndefined();
  expect(reason([])).toContain(node.path);
  expect(reason([node], { refusesUnread: true })).toContain(node.path);
});
