import { expect, test } from "vitest";
import { matchingLines, patchRows } from "../../../../plan/review/text-rows.ts";
import { linesOf, unifiedDiff } from "../../../../plan/text/unified-diff.ts";

const BGP = "router bgp 65000\n bgp log-neighbor-changes\n address-family ipv4\n  network 10.0.0.0\nntp server a\n";

test.each([
  ["NETWORK", ["router bgp 65000", " address-family ipv4", "  network 10.0.0.0"]],
  ["address-family", ["router bgp 65000", " address-family ipv4", "  network 10.0.0.0"]],
  ["ntp", ["ntp server a"]],
  [".*", []],
  ["", linesOf(BGP)],
])("the filter %j keeps the blocks around a line and the lines below it", (text, lines) => {
  expect(matchingLines(linesOf(BGP), text)).toEqual(lines);
});

test("a patch keeps its indentation, and a line that looks like a header stays a line", () => {
  const before = "vlan 1\n a\n b\n c\n d\n@@ -1,1 +1,1 @@\n";
  const { patch } = unifiedDiff(before, before.replace(" d", "  -d"));
  expect(patchRows(patch).map(({ kind, depth, text }) => [kind, depth, text])).toEqual([
    ["heading", -1, "From line 2, in vlan 1"],
    ["context", 0.5, "a"],
    ["context", 0.5, "b"],
    ["context", 0.5, "c"],
    ["delete", 0.5, "d"],
    ["create", 1, "-d"],
    ["context", 0, "@@ -1,1 +1,1 @@"],
  ]);
});
