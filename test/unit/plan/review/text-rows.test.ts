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

test("a heading names the block of the first changed line, not that of the lines before it", () => {
  const before = "acl ADMINS\n permit a\n permit b\n permit c\nport 1\n description a\n";
  const { patch } = unifiedDiff(before, before.replace("description a", "description b"));
  expect(patchRows(patch)[0].text).toBe("From line 3, in port 1");
});

test("thousands of edits in 20,000 lines stay single edits, each below the blocks that it is in", () => {
  const port = (number: number, mtu: number) => `  port ${number}\n${"    set\n".repeat(7)}    mtu ${mtu}\n    up\n`;
  const ports = Array.from({ length: 2000 }, (_, number) => number);
  const before = `ports\n${ports.map((number) => port(number, 1500)).join("")}`;
  const after = `ports\n${ports.map((number) => port(number, number % 4 === 0 ? 1500 : 9000)).join("")}end\n`;
  const { added, removed, patch } = unifiedDiff(before, after);
  expect([added, removed]).toEqual([1501, 1500]);
  expect(patch).toMatch(/^@@ -17,7 \+17,7 @@ ports > port 1\n( {5}set\n){3}- {4}mtu 1500\n\+ {4}mtu 9000\n/u);
});
