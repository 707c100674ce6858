import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readSetText } from "../../../codec/set-text/read-set-text.ts";
import { setSyntaxOf } from "../../../codec/set-text/syntax.ts";
import { contentText, treeOfContent } from "../../../graph/documents/content-trees.ts";
import { stillPacked } from "../../../model/packed-entries.ts";
import { unifiedDiff } from "../../../plan/text/unified-diff.ts";
import { changeBetween } from "../../../server/inventory/running/version-change.ts";
import { shownContent } from "../../../server/inventory/running/version-content.ts";
import { comparedText } from "../../../server/inventory/running/version-text.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { compileSet } from "../../support/resources/module-set.ts";
import { valueOf } from "../../support/results.ts";
import { tolerant } from "../../support/scope-model.ts";

const LINES = {
  junos: (id) => [
    `set interfaces ge-0/0/${id} mtu 9000`,
    `set interfaces ge-0/0/1 unit ${id}`,
    `set interfaces ge-0/0/1 unit 1 family inet address 192.0.2.${id}/32`,
    `set policy-options prefix-list own 10.${id}.0.0/16`,
    `set policy-options policy-statement p term t${id} then accept`,
  ],
  srlinux: (id) => [
    `set / interface ethernet-1/${id} mtu 9000`,
    `set / interface ethernet-1/1 subinterface ${id}`,
    `set / interface ethernet-1/1 subinterface 1 ipv4 address 192.0.2.${id}/32`,
    `set / network-instance blue interface ethernet-1/1.${id}`,
  ],
};

const secrets = [{ leaf: "interface/description", returned: "opaque" }];
const profile = { ...tolerant, quirks: { ...tolerant.quirks, secrets } };
const wholeText = (content) => comparedText(shownContent(content), "text");

function version(schema, lines) {
  const tree = valueOf(readSetText(setSyntaxOf(schema), lines.join("\n"), { source: "test" }));
  return { tree: treeOfContent(schema, contentText(tree)), unmanaged: [], listed: [], profile };
}

test.for(["junos", "srlinux"])("a change counts the lines in which the whole texts differ: %s", async (family) => {
  const schema = await compileSet(ciSet(family));
  const lines = fc.shuffledSubarray([1, 2, 3].flatMap(LINES[family]), { minLength: 1 });
  await fc.assert(
    fc.property(lines, lines, (oldLines, newLines) => {
      const before = version(schema, oldLines);
      const after = version(schema, newLines);
      const { added, removed } = unifiedDiff(wholeText(before), wholeText(after));
      expect(changeBetween(before, after)).toEqual(added + removed === 0 ? undefined : { added, removed });
    }),
    { numRuns: 300 },
  );
});

test("counting a small change of a Junos device unpacks no unchanged entry, even one with a secret", async () => {
  const schema = await compileSet(ciSet("junos"));
  const ports = Array.from({ length: 50 }, (_, id) => `set interfaces ge-0/0/${id} description hidden`);
  const before = version(schema, ports);
  const after = version(schema, [...ports, "set snmp contact noc"]);
  expect(changeBetween(before, after)).toEqual({ added: 1, removed: 0 });
  expect(stillPacked(after.tree.roots)).toHaveLength(50);
  expect(wholeText(after)).not.toContain("hidden");
});

test("one more entry of a long Junos list is one line", async () => {
  const schema = await compileSet(ciSet("junos"));
  const prefixes = Array.from({ length: 3000 }, (_, id) => `set policy-options prefix-list own 2001:db8:${id}::/48`);
  const shorter = version(schema, prefixes.slice(1));
  const longer = version(schema, prefixes);
  expect(changeBetween(shorter, longer)).toEqual({ added: 1, removed: 0 });
  expect(changeBetween(longer, shorter)).toEqual({ added: 0, removed: 1 });
});
