import { expect, test } from "vitest";
import { instanceLines } from "../../../../plan/review/header-review.ts";
import { CHANGE_MARKS } from "../../../../plan/review/review.ts";

test("case 368: an update without a visible difference does not guess what changed", () => {
  const remark = (parameters: object) => {
    const side = { definition: "snmp 1", parameters, targets: ["r1"] };
    return instanceLines({ service: "a", before: side, after: side })[0].remark;
  };
  expect(remark({ port: 161 })).toBe("its document changed");
  expect(remark({ users: [{ key: "(redacted)" }] })).toBe("its document changed, possibly in a secret parameter");
});

function changes(before: object, after: object): string[] {
  const side = (parameters: object) => ({ definition: "ACL 1", parameters, targets: ["r1"] });
  return instanceLines({ service: "a", before: side(before), after: side(after) })
    .slice(1)
    .map(({ kind, depth, text, remark }) =>
      `${CHANGE_MARKS[kind]}${"  ".repeat(depth)}${text} ${remark ?? ""}`.trimEnd(),
    );
}

test("case 311: a long list shows only its added, removed and changed entries", () => {
  const entries = Array.from({ length: 500 }, (_, port) => ({ action: "permit", port }));
  const edited = [...entries.slice(1, 7), { action: "deny" }, { action: "permit", port: 8080 }, ...entries.slice(8)];
  expect(changes({ entries }, { entries: edited })).toEqual([
    "   entries",
    '-    {"action":"permit","port":0} entry 1',
    '+    {"action":"deny"} entry 7',
    '~    {"action":"permit"} entry 8',
    "~      port 7 -> 8080",
  ]);
});

test("lists in maps and in entries are compared entry by entry too", () => {
  const spec = (vlans: number[], ports: string[]) => ({ trunk: { mode: "t", vlans }, areas: [{ id: 0, ports }] });
  expect(changes(spec([10, 20], ["a"]), spec([20, 30], ["a", "b"]))).toEqual([
    "   trunk.vlans",
    "-    10 entry 1",
    "+    30 entry 2",
    "   areas",
    '~    {"id":0} entry 1',
    "       ports",
    '+        "b" entry 2',
  ]);
});

test("a moved entry says so, and an entry with another name is another entry", () => {
  const terms = (...names: string[]) => ({ terms: names.map((name) => ({ name, action: "accept" })) });
  expect(changes(terms("a", "b", "c", "d"), terms("b", "c", "a", "e"))).toEqual([
    "   terms",
    '-    {"name":"a","action":"accept"} moved from entry 1',
    '-    {"name":"d","action":"accept"} entry 4',
    '+    {"name":"a","action":"accept"} moved to entry 3',
    '+    {"name":"e","action":"accept"} entry 4',
  ]);
});
