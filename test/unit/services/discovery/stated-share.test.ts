/** The share of a device that its stored services would rebuild. */
import { expect, test } from "vitest";
import { mergeFindings } from "../../../../services/discovery/merge-findings.ts";
import { misfitObjections } from "../../../../services/discovery/put-checks.ts";
import { statedShare } from "../../../../services/discovery/stated-share.ts";
import { StoredDocuments } from "../../../../services/discovery/stored-documents.ts";
import { surveyValues } from "../../../../services/discovery/survey.ts";
import { emptyLab, importedLab } from "../../../support/resources/imported.ts";
import { type ResourceLab, resource } from "../../../support/resources/lab.ts";
import { valueOf } from "../../../support/results.ts";

const ORIGIN = "net/network";
const DESCRIPTION = "/configuration/interfaces/interface[name='et-0/0/1']/description";

/** All services but those in `elsewhere` are of the origin. */
function shareOfOrigin(lab: ResourceLab, elsewhere: readonly string[] = []) {
  const all = [...lab.state.services.values()].map((each) => ({
    ...each,
    details: { ...each.details, origin: elsewhere.includes(each.name) ? "other" : ORIGIN },
  }));
  const stored = new StoredDocuments(all, (text) => Promise.resolve(text));
  const services = all.map(({ name }) => ({ name, resources: [], isResource: true }));
  const options = { origin: ORIGIN, stored, breathe: () => Promise.resolve() };
  return statedShare(surveyValues({ ...lab.discoveryTarget, services }), options);
}

async function adoptAll(lab: ResourceLab) {
  const findings = await lab.discover();
  const { files } = mergeFindings([{ device: "r1", ...findings }], []);
  await lab.put(files.map(({ text }) => text).join("---\n"));
  return findings.share;
}

async function junosWithPort() {
  const lab = await emptyLab("junos");
  await lab.configure({ [DESCRIPTION]: "uplink" });
  return lab;
}

test("an adopted router has the share that its discovery had, although its services only depend on some nodes", async () => {
  const lab = await importedLab("srlinux", [
    ["Interface", { name: "ethernet-1/1", ipv4: ["192.0.2.1/31"] }],
    ["BGP", { asn: 64500, routerId: "192.0.2.1" }],
  ]);
  const before = await adoptAll(lab);
  expect(before).toMatchObject({ inFiles: before.values, rest: [] });
  expect(await shareOfOrigin(lab)).toEqual(before);
  expect((await lab.discover()).share).toEqual({ ...before, inFiles: 0, owned: before.values });
});

test("a value that was changed or added after the adoption is not in the files", async () => {
  const lab = await junosWithPort();
  await adoptAll(lab);
  const running = await emptyLab("junos");
  await running.configure({ [DESCRIPTION]: "spare", "/configuration/snmp/location": "b2" });
  lab.acceptDrift(running);
  const { inFiles, rest } = await shareOfOrigin(lab);
  expect(inFiles).toBe(0);
  expect(rest).toEqual([
    { path: expect.stringMatching(/description$/u), reason: "differs", values: 1 },
    { path: expect.stringMatching(/location$/u), reason: "no-document", values: 1 },
  ]);
});

test("the values of another origin count as owned", async () => {
  const lab = await emptyLab("junos");
  await lab.put([resource("VLAN", "desks", { id: 10, name: "desks" }), resource("SNMP", "place", { location: "b2" })]);
  expect(await shareOfOrigin(lab, ["place"])).toMatchObject({ values: 2, inFiles: 1, owned: 1, rest: [] });
});

test("a secret is in the files if they give its reference, and not if they keep the existing one", async () => {
  const lab = await emptyLab("junos");
  await lab.put([
    resource("BGP", "bgp", { asn: 64500, routerId: "192.0.2.1" }),
    resource("BGPPeer", "peer", { address: "192.0.2.2", peerAs: 64501, password: { secretRef: "env:KEY" } }),
  ]);
  expect((await shareOfOrigin(lab)).rest).toEqual([]);
  lab.forgetServices();
  await adoptAll(lab);
  expect((await shareOfOrigin(lab)).rest).toMatchObject([{ reason: "secret", values: 1 }]);
});

test("a template's service that waits on an empty device does not cost the others their share", async () => {
  const lab = await emptyLab("junos");
  await lab.configure({ "/configuration/vlans/vlan[name='red']/vlan-id": 10 });
  const spec = { name: "et-0/0/2", switchport: { mode: "access", vlan: 10 } };
  await lab.put([
    { kind: "definition", name: "port", version: "1", resources: [{ kind: "Interface", spec }] },
    { kind: "service", name: "desk", definition: "port", targets: ["r1"] },
    resource("SNMP", "place", { location: "b2" }),
  ]);
  const { inFiles, rest } = await shareOfOrigin(lab);
  expect(inFiles).toBe(1);
  expect(rest).toContainEqual(
    expect.objectContaining({ reason: "refused", message: expect.stringContaining("VLAN 10") }),
  );
});

test("a result that does not fit the schema is traced to the service that writes the node", async () => {
  const lab = await emptyLab("junos");
  const documents = [resource("VLAN", "desks", { id: 10 }), resource("SNMP", "place", { location: "b2" })];
  const puts = valueOf(await lab.compile(documents));
  await lab.put(documents);
  const items = [...lab.desired.items].map(([path, { item }]) =>
    path.endsWith("/location") ? ({ kind: "container", path } as const) : item,
  );
  expect([...misfitObjections(puts, items, lab.discoveryTarget).keys()]).toEqual(["place"]);
});
