/** Every change between two short ACLs, judged packet by packet after each command. */
import { expect, test } from "vitest";
import { NUMBERINGS, readEntries } from "../../../codec/cli/lists/entries.ts";
import { alignEntries } from "../../../plan/cli/lists/align-entries.ts";
import { entryMoves } from "../../../plan/cli/lists/entry-order.ts";

const RULES = ["permit tcp", "deny tcp", "deny udp", "permit ip", "deny ip"].map((each) => `${each} any any`);
const longer = (list) => RULES.filter((rule) => !list.includes(rule)).map((rule) => [...list, rule]);
const LISTS = longer([]).flatMap((one) => [one, ...longer(one), RULES.filter((rule) => rule !== one[0])]);

function permits(entries, protocol) {
  const first = entries.find(({ rule }) => [protocol, "ip"].includes(rule.split(" ")[1]));
  return entries.length === 0 || first?.rule.startsWith("permit") === true;
}

function isSafe(numbering, from, to) {
  const aligned = alignEntries(numbering, readEntries(numbering, from).entries, readEntries(numbering, to).entries);
  const { old, goal } = aligned;
  const settled = ["tcp", "udp", "icmp"].filter((each) => permits(old, each) === permits(goal, each));
  let now = old;
  for (const { action, entry } of entryMoves(numbering, aligned, { twin: "log", guard: "deny ip any any" })) {
    if (action === "add" && now.some(({ seq, rule }) => seq === entry.seq || rule === entry.rule)) return false;
    now = action === "add" ? [...now, entry].sort((a, b) => a.seq - b.seq) : now.filter(({ seq }) => seq !== entry.seq);
    for (const each of settled) if (permits(now, each) !== permits(old, each)) return false;
  }
  return now.map(({ rule }) => rule).join() === to.join();
}

test.for(["hidden", "grouped"])("a %s list always treats a packet as the old or the new list does", (name) => {
  const changes = LISTS.flatMap((from) => LISTS.map((to) => [from, to]));
  expect(changes.find(([from, to]) => !isSafe(NUMBERINGS.get(name), from, to))).toBeUndefined();
});

test("a list without free numbers treats a packet as the old or the new list does, until a move reports a gap", () => {
  const numbered = (rules, first) => rules.map((rule, at) => ({ seq: first + at, rule, remarks: [] }));
  const isTruthful = (old, goal) => {
    const settled = ["tcp", "udp", "icmp"].filter((each) => permits(old, each) === permits(goal, each));
    const moves = entryMoves(NUMBERINGS.get("grouped"), { old, goal, step: 1 }, { twin: "log", guard: undefined });
    let now = old;
    for (const { action, entry, gap } of moves) {
      if (gap !== undefined) return true;
      if (action === "add" && now.some(({ seq, rule }) => seq === entry.seq || rule === entry.rule)) return false;
      now = action === "add" ? [...now, entry].sort((a, b) => a.seq - b.seq) : now.filter((each) => each !== entry);
      if (settled.some((each) => permits(now, each) !== permits(old, each))) return false;
    }
    return JSON.stringify(now.map(({ rule }) => rule)) === JSON.stringify(goal.map(({ rule }) => rule));
  };
  const lists = LISTS.flatMap((list) => (list.length === 2 ? longer(list) : [list]));
  const changes = lists.flatMap((from) =>
    lists.flatMap((to) => [1, 3].map((n) => [numbered(from, n), numbered(to, 2)])),
  );
  expect(changes.find(([old, goal]) => !isTruthful(old, goal))).toBeUndefined();
});
