import { afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import { FAMILIES, KINDS } from "../../../resources/families.ts";
import { droppedItems } from "../../../resources/lists.ts";
import { specDifferences } from "../../../resources/spec-differences.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";

const trunk = (vlans: unknown, nativeVlan?: number): object => ({
  name: "e1",
  switchport: { mode: "trunk", vlans, nativeVlan },
});
const ntp = (...hosts: number[]): object => ({ servers: hosts.map((host) => ({ address: `192.0.2.${host}` })) });
const ssh = { action: "permit", protocol: "tcp", destinationPort: 22 };
const udp = { action: "deny", protocol: "udp" };
const acl = (entries: object[], otherwise?: string): object => ({ name: "a", entries, otherwise });
const ospf = (areas: Record<number, string[]>): object => ({
  areas: Object.entries(areas).map(([id, names]) => ({ id: Number(id), interfaces: names.map((name) => ({ name })) })),
});

test.each([
  ["Interface", { name: "e1.0", mtu: 9000 }, undefined, { name: "e1", mtu: 9000, enabled: true }, []],
  ["Interface", { name: "e1", mtu: 9000 }, undefined, { name: "e1" }, ["mtu would be unset instead of 9000"]],
  ["Interface", trunk([10]), undefined, trunk("all"), []],
  ["Interface", trunk("all"), undefined, trunk("2-4094"), ["switchport.vlans would lack 1"]],
  ["Interface", trunk([10]), trunk([10, 20]), trunk([10, 20, 30]), ["switchport.vlans would still have 20"]],
  ["Interface", trunk([10], 20), trunk([10, 20]), trunk([10, 20], 20), []],
  ["Interface", trunk([20]), trunk("all"), trunk([20], 1), []],
  ["Interface", trunk([20]), trunk("all"), trunk([1, 20], 1), ["switchport.vlans would still have 1"]],
  ["NTP", ntp(1), ntp(1, 2), ntp(1, 3), []],
  ["NTP", ntp(1, 4), ntp(1, 2), ntp(1, 2), ["servers would lack 192.0.2.4", "servers would still have 192.0.2.2"]],
  ["OSPF", ospf({ 0: ["a"] }), ospf({ 0: ["a"], 1: ["b"] }), ospf({ 0: ["a"], 1: ["c"] }), []],
  [
    "OSPF",
    ospf({ 0: ["a"] }),
    ospf({ 0: ["a", "b"] }),
    ospf({ 0: ["a", "b"] }),
    ["areas.interfaces would still have b"],
  ],
  ["ACL", acl([ssh, { action: "permit" }]), undefined, acl([{ ...ssh, sequence: 10 }], "permit"), []],
  ["ACL", acl([ssh]), undefined, acl([ssh, udp]), ["entries would have 2 items instead of 1"]],
  [
    "ACL",
    acl([ssh]),
    undefined,
    acl([{ ...ssh, source: "10.0.0.0/8" }]),
    ['entries[0].source would be "10.0.0.0/8" instead of unset'],
  ],
  [
    "User",
    { name: "u", passwordHash: { secretRef: "env:A" } },
    undefined,
    { name: "u" },
    ["passwordHash would not be set"],
  ],
])("%s %j after %j is read as %j", (name, document, earlier, read, expected) => {
  const kind = KINDS.get(name)!;
  const spec = kind.schema.parse(document);
  const previous = earlier === undefined ? [] : [kind.schema.parse(earlier)];
  const dropped = droppedItems(kind, { next: [spec], previous, present: undefined, replaced: [] });
  expect(specDifferences(kind, { spec, dropped }, kind.schema.parse(read)).map(({ message }) => message)).toEqual(
    expected,
  );
});

describe("a put", () => {
  const capability = FAMILIES.find(({ name }) => name === "junos")!.kinds.NTP!;
  const ensure = capability.ensure.bind(capability);
  let schema: Schema;
  beforeAll(async () => {
    schema = await compileSet(ciSet("junos"));
  });
  afterEach(() => vi.restoreAllMocks());

  async function adopted(): Promise<ResourceLab> {
    const lab = new ResourceLab(schema);
    await lab.put([resource("NTP", "ntp", ntp(1, 2))]);
    lab.forgetServices();
    await lab.put([resource("NTP", "ntp", ntp(1, 2))]);
    return lab;
  }

  test.each([
    ["omits an item", ntp(1, 2, 3), ntp(1, 2), "servers would lack 192.0.2.3"],
    ["keeps an item", ntp(1), ntp(1, 2), "servers would still have 192.0.2.2"],
  ])("is refused if the mapping %s", async (_, document, mapped, message) => {
    const lab = await adopted();
    vi.spyOn(capability, "ensure").mockImplementation((request) => {
      ensure({ ...request, spec: mapped });
    });
    const errors = await lab.refusals([resource("NTP", "ntp", document)]);
    expect(errors.map(({ code }) => code)).toEqual(["ReadBackDiffers"]);
    expect(formatDiagnostic(errors[0]!)).toMatch(new RegExp(`r.yaml:1:\\d+, spec.servers: on r1: .*${message}`, "u"));
  });

  test("over a filter that cannot be read names the settings that it deletes", async () => {
    const lab = new ResourceLab(schema);
    const term = "/configuration/firewall/family/inet/filter[name=edge]/term[name=10]";
    await lab.configure({ [`${term}/from/tcp-established`]: undefined, [`${term}/then/accept`]: undefined });
    await lab.put([resource("ACL", "edge", { name: "edge", entries: [{ ...ssh, sequence: 10 }], otherwise: "deny" })]);
    expect(lab.warnings).toContainEqual(expect.stringMatching(/no document states: .*tcp-established/u));
  });

  test("leaves an item that another service lists, and says so", async () => {
    const lab = await adopted();
    await lab.put([resource("NTP", "other", ntp(2))]);
    const text = lab.text();
    await lab.put([resource("NTP", "ntp", ntp(1))]);
    expect(lab.text()).toBe(text);
    expect(lab.warnings).toEqual(["NTP: servers would still have 192.0.2.2, because service other needs it"]);
  });

  test("warns if a field leaves the document and keeps a value that the service did not set", async () => {
    const lab = new ResourceLab(schema);
    const user = (more: object): object[] => [resource("User", "noc", { name: "noc", role: "admin", ...more })];
    await lab.put(user({ passwordHash: { secretRef: "env:HASH" } }));
    lab.forgetServices();
    await lab.put(user({ passwordHash: { secretRef: "existing" } }));
    await lab.put(user({}));
    expect(lab.warnings).toEqual(["User noc: passwordHash is no longer in the document, but keeps its value"]);
    await lab.put(user({ passwordHash: { secretRef: "env:OTHER" } }));
    await lab.put(user({}));
    expect([lab.warnings, lab.text().includes("password")]).toEqual([[], false]);
  });

  test("that turns LACP off names the other LACP settings that it deletes", async () => {
    const lab = new ResourceLab(schema);
    const lag = (lacp: string): object[] => [resource("LAG", "lag", { name: "ae1", members: ["et-0/0/1"], lacp })];
    await lab.put(lag("active"));
    await lab.configure({
      "/configuration/interfaces/interface[name='ae1']/aggregated-ether-options/lacp/periodic": "fast",
    });
    await lab.put(lag("active"));
    await lab.put(lag("off"));
    expect(lab.warnings).toEqual([expect.stringContaining("lacp (periodic fast)")]);
    expect(lab.text()).not.toContain("lacp");
  });

  test("that moves an item to a new service changes nothing", async () => {
    const lab = await adopted();
    const text = lab.text();
    await lab.put([resource("NTP", "ntp", ntp(1)), resource("NTP", "second", ntp(2))]);
    expect([lab.text(), lab.warnings]).toEqual([text, []]);
  });
});
