/** What a person reads of a way back before approving it. */
import { expect, test } from "vitest";
import { followLines, proposalLines } from "../../../client/cli/changes/proposal-text.ts";
import type { ProposalDocument } from "../../../contract/documents.ts";
import { plainValue } from "../../../model/value.ts";
import { linesText } from "../../../client/cli/output/terminal-text.ts";

const proposalText = (document: ProposalDocument): string => linesText(proposalLines(document));

const proposal: ProposalDocument = {
  format: "tenure-proposal/1",
  kind: "rollback",
  to: 4,
  services: [
    { name: "ring", effect: "put" },
    { name: "spur", effect: "removed" },
  ],
  definitions: [
    { name: "mtu", version: "1", effect: "put" },
    { name: "late", version: "3", effect: "removed" },
  ],
  explanations: [
    {
      kind: "restored",
      device: "d-1",
      path: "/m:mtu",
      revision: 4,
      change: "changed",
      before: plainValue("uint16", "9000"),
      after: plainValue("uint16", "1500"),
      setBy: { kind: "import" },
    },
    {
      kind: "restored",
      device: "d-1",
      path: "/m:port[name='a']",
      revision: 4,
      change: "added",
      before: undefined,
      after: undefined,
      setBy: { kind: "service", service: "ring" },
    },
    {
      kind: "restored",
      device: "d-1",
      path: "/m:list",
      revision: 4,
      change: "changed",
      before: undefined,
      after: undefined,
      setBy: { kind: "import" },
    },
    {
      kind: "restored",
      device: "d-1",
      path: "/m:kept",
      revision: 4,
      change: "flag",
      before: undefined,
      after: undefined,
      setBy: { kind: "import" },
    },
    {
      kind: "undone",
      device: "d-1",
      path: "/m:name",
      revision: 4,
      before: plainValue("string", "x"),
      setBy: { kind: "service", service: "spur" },
    },
    { kind: "relinked", device: "d-1", path: "/m:mtu", service: "ring", relation: "owns", change: "added" },
    { kind: "relinked", device: "d-1", path: "/m:name", service: "spur", relation: "depends", change: "ended" },
    { kind: "relinked", device: "d-1", path: "/m:late", service: "ring", relation: "owns", change: "ended" },
    { kind: "left-alone", device: "d-2", path: "/", name: "r2", reason: "imported-later", importedAt: 6 },
    { kind: "left-alone", device: "d-3", path: "/", name: "r3", reason: "removed" },
  ],
  wishes: [{ device: "d-1", name: "r1", wish: "0".repeat(64) }],
  statuses: [{ service: "ring", status: "consistent" }],
  body: "0".repeat(64),
};

test("each item with why; what is left alone by its name; definitions that go", () => {
  expect(proposalText(proposal)).toMatchInlineSnapshot(`
    "Back to revision 4.

    Services
      + definition mtu 1
      - definition late 3

      Service ring becomes consistent
      Service ring is put
      Service spur is removed

    r1                                                    restored from revision 4
      ~ mtu 9000 -> 1500                                  (set by import)
      + port a                                            (set by service ring)
      ~ list                                              (set by import)
      - name "x"                                          (set by service spur)

      Retained flag as at revision 4: kept
      Service ring no longer owns late
      Service ring now owns mtu

    Warning: r2: first imported at revision 6, after the rollback target. It loses whatever its removed services own. To return to its imported configuration, use --to 6.
    Warning: r3: removed since, and not changed.

    Changes the desired configuration of 1 device.

    "
  `);
});

test("devices stand in the order of their names, a value that was not there comes with +", () => {
  const after = plainValue("uint16", "9000");
  const set = { kind: "set", path: "/m:mtu", service: "ring", after } as const;
  const text = proposalText({
    ...proposal,
    kind: "put",
    to: undefined,
    explanations: [
      { ...set, device: "d-1", before: undefined },
      { ...set, device: "d-2", before: plainValue("uint16", "1500") },
    ],
    wishes: [
      { device: "d-1", name: "r2", wish: "0".repeat(64) },
      { device: "d-2", name: "r1", wish: "1".repeat(64) },
    ],
  });
  expect(text).toMatch(/\nr1 +service ring\n {2}~ mtu 1500 -> 9000\n\nr2 +service ring\n {2}\+ mtu 9000\n/u);
});

test("a way back that changes no item says so", () => {
  const explanations = proposal.explanations.filter(({ kind }) => kind === "left-alone");
  const text = proposalText({ ...proposal, explanations, services: [], definitions: [], statuses: [], wishes: [] });
  expect(text).toMatch(/and not changed\.\n\nNo configuration changes\./);
});

test("what was recorded names the devices that lack it, and only those", () => {
  const wishes = [...proposal.wishes, { device: "d-2", name: "r2", wish: "1".repeat(64) }];
  expect(followLines({ ...proposal, wishes }, [])).toEqual([
    "the devices do not have it yet; next: tenure plan create --device r1",
  ]);
  const explanations = proposal.explanations.filter(({ kind }) => kind === "relinked");
  expect(followLines({ ...proposal, explanations }, [])).toEqual([]);
});

test("a preview keeps the order of new entries, names each cause, and shares a block between equal devices", () => {
  const [old, next] = [plainValue("uint16", "1500"), plainValue("uint16", "9000")];
  const holders = Array.from({ length: 21 }, (_, index) => `/m:use[.='${index}']`);
  const explanations = ["d-1", "d-2"].flatMap((device) =>
    [
      { kind: "created", path: "/m:rule[id='20']" },
      { kind: "created", path: "/m:rule[id='3']" },
      { kind: "placed", path: "/m:hop[.='a']", insert: { where: "first" } },
      { kind: "set", path: "/m:mtu", before: old, after: next, repair: true },
      { kind: "set", path: "/m:key", after: { kind: "sealed", type: "string", keyId: "k", hmac: "ab".repeat(32) } },
      { kind: "overrides", path: "/m:mtu", overridden: "old", before: old, after: next },
      { kind: "taken", path: "/m:name", since: 2 },
      { kind: "missing", path: "/m:vrf" },
      { kind: "case-ended", path: "/m:dhcp", by: "/m:static" },
      { kind: "removed", path: "/m:port[name='a']", service: "spur", existedBefore: { since: 1 } },
      { kind: "swept", path: "/m:port[name='a']/note", service: "spur", with: "/m:port[name='a']" },
      {
        kind: "kept",
        path: "/m:acl",
        reason: "referenced",
        keepers: [],
        referrers: holders,
        setBy: { kind: "import" },
      },
    ].map((each) => ({ device, service: "ring", ...each })),
  );
  const wishes = ["1", "2"].map((number) => ({ device: `d-${number}`, name: `r${number}` }));
  const put = { ...proposal, kind: "put", to: undefined, definitions: [], statuses: [], explanations, wishes };
  expect(proposalText(put)).toMatchInlineSnapshot(`
    "Services
      Service ring is put
      Service spur is removed

    r1, r2 (2 devices, same changes)
      + rule 20                                           (service ring)
      + rule 3                                            (service ring)
      > hop a                                             (first; service ring)
      ~ mtu 1500 -> 9000                                  (repair of service ring)
      + key secret k:abababababab                         (service ring)
      - dhcp                                              (deleted implicitly; static selects another case; service ring)
      - port a                                            (existed since revision 1; removal of service spur)
      -   note                                            (deleted with port a; removal of service spur)

      Deletes port a, which existed before service spur
      Kept: acl (referenced by use 0, use 1, use 2, use 3, use 4, use 5, use 6, use 7, use 8, use 9, use 10, use 11, use 12, use 13, use 14, use 15, use 16, use 17, use 18, use 19, use 20), set by import

    Warning: r1, r2: also deletes port a note, which no service owns.
    Warning: r1, r2: overrides mtu 1500 of service old. Cause: service ring.
    Warning: r1, r2: service ring depends on vrf, which does not exist.

    Changes the desired configuration of 2 devices.

    "
  `);
});
