/** What a restore or an enforce plan leaves out together with a line that it cannot write. */
import { beforeAll, expect, test } from "vitest";
import { dialectOf } from "../../../../codec/cli/dialect.ts";
import { withoutUnwritable } from "../../../../plan/cli/left-out/leave-out.ts";
import { refusedLines } from "../../../../plan/cli/left-out/trial.ts";
import { unrestorableLines } from "../../../../plan/cli/left-out/unrestorable.ts";
import { allLines, nestedText, pathOf } from "../../../../plan/cli/placed-lines.ts";
import { applyOperations } from "../../../../plan/compare/apply-operations.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

let ios;
beforeAll(async () => {
  ios = await cliModel("cisco-ios-cli");
});

const rows = (text) => text.replaceAll(";", "\n");
const linesOf = (tree) =>
  allLines(dialectOf(tree.schema).root, tree.roots).filter(({ pattern }) => !pattern.has.inline);

/** `bars` selects lines of the goal that an earlier attempt found. */
function restore(before, after, { restores = "replacement", bars = /^$/u } = {}) {
  const [running, goal] = [ios.read(rows(before)), ios.read(rows(after))];
  const barred = linesOf(goal)
    .filter((line) => bars.test(nestedText(line)))
    .map((line) => ({ path: pathOf(line), reason: "it is barred" }));
  const all = { operations: ios.operations(running, goal), findings: [] };
  const options = { restores: restores || undefined, roles: ios.profile.roles, barred };
  const { operations, findings, skipped = [] } = withoutUnwritable(running, all, options);
  const reached = linesOf(applyOperations(running, operations)).map(nestedText);
  return { reached, findings, listed: skipped.map(({ message }) => message).join("\n") };
}

const PORTS = "interface GigabitEthernet1;interface GigabitEthernet2";

test("an ACL with an unsendable entry is left out with its bindings, its ports and any line that may name it", () => {
  const { reached, listed, findings } = restore(
    PORTS,
    `ip access-list extended IN; 10 remark why?; 20 deny ip any any;ip http access-class ipv4 IN;ntp server 192.0.2.1
interface GigabitEthernet1; ip access-group IN in; ip address 192.0.2.9 255.255.255.0
interface GigabitEthernet2; description not for IN`,
  );
  expect(reached.sort()).toEqual([
    "interface GigabitEthernet1",
    "interface GigabitEthernet2",
    "interface GigabitEthernet2 > description not for IN",
    "ntp server 192.0.2.1",
  ]);
  expect(listed).toMatch(/"10 remark why\?" in ip access-list extended IN is not corrected: a command can/u);
  expect(listed).toMatch(/"interface GigabitEthernet1".* not corrected: that is unsafe without "10 remark/u);
  expect(findings).toHaveLength(4);
});

test("a server without its key takes its group and method lists along, and the local user stays", () => {
  const before = "aaa new-model;username first secret 9 $9$a$b";
  const after = `aaa new-model;tacacs server T1; address ipv4 192.0.2.1; key 7 0011;aaa group server tacacs+ G; server name T1
aaa authentication login default group G;hostname new`;
  expect(restore(before, after, { bars: /key/u }).reached.sort()).toEqual([
    "aaa new-model",
    "hostname new",
    "username first secret (secret)",
  ]);
});

test("a peer is not created without its route map, whose prefix list is incomplete", () => {
  const after = `ip prefix-list P seq 5 deny 10.0.0.0/8;ip prefix-list P seq 10 permit 0.0.0.0/0 le 32
route-map OUT permit 10; match ip address prefix-list P;route-map OUT deny 20
router bgp 1; neighbor 192.0.2.1 remote-as 2; neighbor 192.0.2.2 remote-as 3; address-family ipv4;  neighbor 192.0.2.1 route-map OUT out`;
  const { reached } = restore("hostname a", `hostname a;${after}`, { bars: /seq 5/u });
  expect(reached.join("\n")).toContain("neighbor 192.0.2.2 remote-as 3");
  expect(reached.join("\n")).not.toMatch(/192\.0\.2\.1|OUT|prefix-list/u);
});

test("a binding that stays keeps its ACL", () => {
  const list = (name) => `ip access-list standard ${name}; 10 permit 192.0.2.1;line vty 0 4; access-class ${name} in`;
  const { reached } = restore(list("OLD"), list("NEW"), { bars: /access-class/u });
  expect(reached).toEqual(
    expect.arrayContaining(["ip access-list standard OLD > 10 permit 192.0.2.1", "line vty 0 4 > access-class OLD in"]),
  );
});

test("an ordinary enforce plan still corrects the other lines of an existing port", () => {
  const after = "interface GigabitEthernet1; description new; vault password hidden";
  expect(restore("interface GigabitEthernet1", after, { restores: false }).reached).toHaveLength(2);
  expect(restore("interface GigabitEthernet1", after).reached).toHaveLength(1);
});

test.each([
  ["vtp mode server", "vtp mode transparent;vtp domain D;archive; path flash:a", "replacement", true],
  ["vtp mode server", "vtp mode transparent", "version", false],
  ["vtp mode transparent", "vtp mode server", "replacement", false],
  ["archive; path flash:a", "archive; path flash:b", "replacement", false],
  ["archive; path flash:a", "hostname a", "replacement", false],
])("set-up lines from %j to %j for a %s: written is %s", (before, after, restores, isWritten) => {
  expect(restore(before, after, { restores }).listed).toMatch(isWritten ? /^$/u : /read-only/u);
});

test("an ordinary change of a set-up line is refused", () => {
  expect(ios.plan("vtp mode server", "vtp mode transparent").diagnostics[0].message).toContain("read-only");
  expect(ios.plan("hostname a", "hostname a\narchive\n path flash:a").diagnostics[0].message).toContain("read-only");
});

test("the lines that no plan can restore are named, a block for all of its lines, and only while they are new", () => {
  const text = `version 17.9;vtp version 1;vtp mode off;vault mode strict;vault password hidden;debug all; level 2
interface GigabitEthernet1; description why?; shutdown`;
  const named = (known) => unrestorableLines(ios.read(rows(text)), known).toSorted();
  expect(named(new Set())).toEqual([
    '"debug all"',
    '"description why?" in interface GigabitEthernet1',
    '"vault password (secret)"',
    '"vtp version 1"',
  ]);
  expect(named({ has: (path) => !path.includes("vtp") })).toEqual(['"vtp version 1"']);
});

test("a trial finds the port that the replacement lacks", () => {
  const [before, after] = [ios.read(rows(PORTS)), ios.read(rows(`${PORTS};interface GigabitEthernet3; description a`))];
  const found = refusedLines({ dialect: dialectOf(ios.schema), before, after, writesSetup: true, needsUndo: true });
  expect(JSON.stringify(found.map(({ path }) => path))).toContain("GigabitEthernet3");
});
