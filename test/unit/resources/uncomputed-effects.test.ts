/** The note on changes that no kind covers, on devices with a model family. */
import { expect, test } from "vitest";
import type { DataTree } from "../../../model/tree.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { emptyLab, importedLab } from "../../support/resources/imported.ts";
import { resource } from "../../support/resources/lab.ts";
import { type FamilyName, UNCOVERED } from "../../support/resources/samples.ts";

const NOTE = "Effects on traffic are not computed for";
const PORT = "/configuration/interfaces/interface[name='et-0/0/1']";

function notes(before: DataTree, after: DataTree): readonly string[] {
  const { operations } = compare(after, before, { defaultsMode: "explicit" });
  expect(operations).not.toEqual([]);
  const meaning = changeReader(undefined)(before, applyOperations(before, operations));
  return meaning.uncomputed(operations).map(({ message }) => message);
}

/** For adding the values to a port with an address, and for deleting them. */
async function junosNotes(values: Readonly<Record<string, unknown>>): Promise<readonly (readonly string[])[]> {
  const lab = await importedLab("junos", [["Interface", { name: "et-0/0/1", ipv4: ["192.0.2.1/31"] }]]);
  const before = lab.tree();
  await lab.configure(values);
  return [notes(before, lab.tree()), notes(lab.tree(), before)];
}

test.each<FamilyName>(["junos", "srlinux"])(
  "%s names a setting that no kind covers, also beside one that is covered",
  async (family) => {
    const lab = await emptyLab(family);
    const before = lab.tree();
    await lab.put([resource("BGP", "bgp", { asn: 64500, routerId: "192.0.2.1" })]);
    await lab.configure(UNCOVERED[family]);
    const expected = [
      expect.stringMatching(/^Effects on traffic are not computed for \S+ (?:host-name|default-port-mtu)$/u),
    ];
    expect(notes(before, lab.tree())).toEqual(expected);
    expect(notes(lab.tree(), before)).toEqual(expected);
  },
);

test("a setting within an object is named if its kind does not read it", async () => {
  const expected = [`${NOTE} hold-time down`];
  expect(await junosNotes({ [`${PORT}/hold-time/down`]: 100 })).toEqual([expected, expected]);
});

test.each([
  ["a description", { [`${PORT}/description`]: "spare" }],
  ["a location", { "/configuration/snmp/location": "b2" }],
  ["a field of a kind", { [`${PORT}/disable`]: undefined }],
  ["a native feature", { [`${PORT}/esi/identifier`]: "00:11:11:11:11:11:11:11:11:11" }],
])("%s has no note", async (_, values) => {
  expect(await junosNotes(values)).toEqual([[], []]);
});

test.each<FamilyName>(["junos", "srlinux"])("%s has no note for a resource that is put or removed", async (family) => {
  const lab = await emptyLab(family);
  const documents = [
    resource("BGP", "bgp", { asn: 64500, routerId: "192.0.2.1" }),
    resource("BGPPeer", "peer", { address: "192.0.2.2", peerAs: 64501 }),
    resource("StaticRoute", "route", { prefix: "198.51.100.0/24", nextHops: [{ address: "192.0.2.2" }] }),
    resource("VLAN", "desks", { id: 10, name: "desks" }),
  ];
  for (const document of documents) {
    const before = lab.tree();
    await lab.put([document]);
    expect([...notes(before, lab.tree()), ...notes(lab.tree(), before)]).toEqual([]);
  }
});
