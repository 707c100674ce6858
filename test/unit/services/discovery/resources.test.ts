import { expect, onTestFinished, test, vi } from "vitest";
import { SMALL_MODULES } from "../../../../bench/plan/small-modules.ts";
import { discoveryLines } from "../../../../client/cli/services/discovery-text.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { FAMILIES, capabilitiesOf } from "../../../../resources/families.ts";
import type { Capability } from "../../../../resources/family.ts";
import type { InterfaceSpec } from "../../../../resources/kinds/interface.ts";
import { treeView } from "../../../../resources/mapping/tree-view.ts";
import { documentText } from "../../../../services/discovery/document-text.ts";
import type { Findings } from "../../../../services/discovery/findings.ts";
import { mergeFindings } from "../../../../services/discovery/merge-findings.ts";
import { readObjects, resourceCandidate } from "../../../../services/discovery/resource-candidates.ts";
import { ResourceLab, resource } from "../../../support/resources/lab.ts";
import { valueOf } from "../../../support/results.ts";

const schema = valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" }));
const openconfig = capabilitiesOf(FAMILIES.find(({ name }) => name === "openconfig")!);
const interfaces = openconfig.get("Interface") as Required<Capability<InterfaceSpec>>;

const port = (name: string, more: object = {}): object => resource("Interface", name, { name, mtu: 9000, ...more });
const labels = (all: Findings["proved"]): string[] => all.map(({ kind, name }) => `${kind} ${name}`.trim());

async function imported(...documents: readonly object[]): Promise<ResourceLab> {
  const lab = new ResourceLab(schema);
  await lab.put(documents);
  lab.forgetServices();
  return lab;
}

/** Imitates a defect of the family. */
function misread(change: (spec: InterfaceSpec) => object): void {
  const read = interfaces.read.bind(interfaces);
  const spy = vi
    .spyOn(interfaces, "read")
    .mockImplementation((request) =>
      read(request).map((each) => ("spec" in each ? { ...each, spec: { ...each.spec, ...change(each.spec) } } : each)),
    );
  onTestFinished(() => spy.mockRestore());
}

test("the documents change nothing, keep secrets out, and are not found again once they are put", async () => {
  const lab = await imported(
    port("eth0", { description: "costs $$$$5, not $${price}: # 'ask'", ipv4: ["10.0.0.1/31"] }),
    port("eth1", { description: "0x10" }),
    resource("BGP", "bgp", { asn: 65001 }),
    resource("BGPPeer", "peer", { address: "10.0.0.0", peerAs: 65002, password: { secretRef: "env:HIDDEN" } }),
    resource("DNS", "dns", { servers: [{ address: "192.0.2.9" }, { address: "192.0.2.1" }] }),
  );
  const before = lab.text();
  const found = await lab.discover();
  expect(found.skipped).toEqual([]);
  expect(labels(found.proved)).toEqual(["Interface eth0", "Interface eth1", "BGP 65001", "BGPPeer 10.0.0.0", "DNS"]);
  const text = mergeFindings([{ device: "r1", ...found }], [])
    .files.map((file) => file.text)
    .join("---\n");
  expect(text).toContain("password: { secretRef: existing }");
  expect(text).not.toContain("HIDDEN");
  await lab.put(text);
  expect(lab.text()).toBe(before);
  const again = await lab.discover();
  expect(again.proved).toEqual([]);
  expect(again.skipped.map(({ reason }) => reason)).toEqual(Array(5).fill("owned"));
});

test("an object is owned if a rule owns one of its values, but not if a rule owns a node that it does not state", async () => {
  const lab = await imported(port("eth0"), port("eth1"));
  const rules = [
    { path: "/openconfig-interfaces:interfaces/interface[name='eth0']/config/mtu", value: 1500 },
    { path: "/openconfig-interfaces:interfaces/interface[name='eth1']/subinterfaces/subinterface[index='0']" },
  ];
  await lab.put([
    { kind: "definition", name: "raw", version: "1", rules },
    { kind: "service", name: "small", definition: "raw", targets: ["r1"] },
  ]);
  const { proved, skipped } = await lab.discover({ kinds: ["Interface"] });
  expect(labels(proved)).toEqual(["Interface eth1"]);
  expect(skipped).toMatchObject([{ name: "eth0", reason: "owned", message: "already owned by service small" }]);
});

test.each([
  [{ mtu: 1500 }, "would change 1 data node"],
  [{ description: "new" }, "would change 1 data node"],
  [{ mtu: 1 }, "spec.mtu: expected an integer from 68 to 65535"],
  [{ mtu: 9999 }, "spec.mtu: "],
  [{ vrf: "blue" }, "blue"],
])("an object that is read as %j becomes native, and the others are portable", async (wrong, obstacle) => {
  const lab = await imported(port("eth0"), port("eth1"), port("eth2"));
  misread(({ name }) => (name === "eth1" ? wrong : {}));
  const { proved, skipped } = await lab.discover();
  expect(labels(proved)).toEqual(["Interface eth0", "Interface eth2", "Interface eth1"]);
  expect([skipped, proved.map(({ obstacles }) => obstacles?.join())]).toEqual([
    [],
    [undefined, undefined, expect.stringContaining(obstacle)],
  ]);
});

test("another order of a user-ordered list is a difference", async () => {
  const servers = [{ address: "192.0.2.9" }, { address: "192.0.2.1" }];
  const lab = await imported(resource("DNS", "dns", { servers }));
  const spec = { servers: servers.toReversed(), searchDomains: [] };
  const spy = vi.spyOn(openconfig.get("DNS") as Required<Capability>, "read").mockReturnValue([{ spec, nodes: [] }]);
  onTestFinished(() => spy.mockRestore());
  expect(await lab.discover()).toMatchObject({ proved: [], skipped: [{ differences: [{ change: "reorder" }] }] });
});

test("an exception in read costs one kind, and one in ensure costs one object", async () => {
  const lab = await imported(port("eth0"), port("eth1"), port("eth2"));
  const ensure = interfaces.ensure.bind(interfaces);
  const spies = [
    vi.spyOn(openconfig.get("DNS") as Required<Capability>, "read").mockImplementation(() => {
      throw new RangeError("odd server");
    }),
    vi.spyOn(interfaces, "ensure").mockImplementation((request) => {
      if (request.spec.name === "eth1") throw new RangeError("odd port");
      ensure(request);
    }),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const { proved, skipped } = await lab.discover();
  expect(labels(proved)).toEqual(["Interface eth0", "Interface eth2"]);
  expect(skipped).toEqual([
    { kind: "DNS", name: "", reason: "error", message: "internal error: odd server" },
    { kind: "Interface", name: "eth1", reason: "error", message: "internal error: odd port" },
  ]);
});

test("a fingerprint that a family reads as text is not written", async () => {
  const lab = await imported(
    port("eth0"),
    resource("BGP", "bgp", { asn: 65001 }),
    resource("BGPPeer", "peer", { address: "10.0.0.0", peerAs: 65002, password: { secretRef: "env:HIDDEN" } }),
  );
  misread(() => ({ description: "test:env:HIDDEN" }));
  const found = await lab.discover();
  expect(found.proved.filter(({ obstacles }) => obstacles)).toMatchObject([{ name: "eth0" }]);
  expect(JSON.stringify(found)).not.toContain("HIDDEN");
});

test("case 335: a document with lists is exclusive, so that a put deletes an entry that was added since", async () => {
  const dns = (...addresses: string[]): object =>
    resource("DNS", "dns", { servers: addresses.map((address) => ({ address })) });
  const lab = await imported(dns("192.0.2.1"), port("eth0"), port("eth1", { ipv4: ["10.0.0.1/31"] }));
  const before = lab.text();
  const { proved } = await lab.discover();
  expect(proved.map(({ body }) => body.split("\n")[1])).toEqual(["spec:", "exclusive: true", "exclusive: true"]);
  const documents = proved.map((draft, index) => documentText(draft, `found-${index}`, ["r1"])).join("---\n");
  await lab.put([dns("192.0.2.66")]);
  lab.forgetServices();
  await lab.put(documents);
  expect(lab.text()).toBe(before);
});

test("a list that is not read whole is not exclusive", async () => {
  const lab = await imported(
    port("eth0", { ipv4: ["10.0.0.1/31", "10.0.0.3/31"] }),
    port("eth1", { ipv4: ["10.0.1.1/31"] }),
  );
  misread(({ ipv4 }) => ({ ipv4: ipv4.slice(0, 1) }));
  const { proved, skipped } = await lab.discover();
  expect(skipped).toEqual([]);
  expect(proved.map(({ body }) => body.split("\n")[1])).toEqual(["exclusive: false", "exclusive: true"]);
});

test("a User does not claim the other users", () => {
  const spec = { name: "noc", sshKeys: ["ssh-rsa AAAA"] };
  const { body, fallback } = resourceCandidate({ kind: "User", name: "noc", spec, nodes: [] });
  expect([body.split("\n")[1], fallback]).toEqual(["exclusive: false", undefined]);
});

test("fields that a family or an object does not show are listed once for all devices", async () => {
  const lab = await imported(port("eth0"));
  const read = interfaces.read.bind(interfaces);
  const spy = vi
    .spyOn(interfaces, "read")
    .mockImplementation((request) =>
      read(request).map((each) => ({ ...each, unreadFields: { mtu: "a template sets it" } })),
    );
  onTestFinished(() => spy.mockRestore());
  const found = await lab.discover({ kinds: ["Interface"] });
  const { unreadFields, skipped } = mergeFindings(
    ["r1", "r2"].map((device) => ({ device, ...found })),
    [],
  );
  const report = {
    devices: ["r1", "r2"],
    files: [],
    submissions: [],
    matches: [],
    drifted: [],
    counts: [],
    shares: [],
    skipped,
    unreadFields,
  };
  expect(discoveryLines(report, {})).toContain("  r1, r2: Interface eth0: mtu: a template sets it");
  const junos = FAMILIES.find(({ name }) => name === "junos")!;
  const config = { schema, desired: treeView(lab.tree()) };
  expect(readObjects("SNMP", { family: junos, config, providerConfig: {} }).unreadFields).toMatchObject([
    { kind: "SNMP", name: "", field: "communities" },
  ]);
});

test("a spec is written with VLAN ranges and without empty lists", () => {
  const spec = { name: "1", ipv4: [], vrf: undefined, switchport: { mode: "trunk", vlans: [5, 10, 11, 12] } };
  expect(resourceCandidate({ kind: "Interface", name: "1", spec, nodes: [] }).body).toBe(
    'onRemove: delete-object\nexclusive: true\nspec:\n  name: "1"\n  switchport: { mode: trunk, vlans: [5, 10-12] }\n',
  );
});
