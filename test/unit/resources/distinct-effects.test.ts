/** Effects are merged and filtered by their facts. The messages here are arbitrary. */
import { expect, test } from "vitest";
import { distinctEffects } from "../../../resources/effects/distinct-effects.ts";
import { lostMember, removal } from "../../../resources/effects/statements.ts";
import { besideLineEffects } from "../../../services/references/line-effects.ts";

const effect = (kind: string, statement: object, node = "node") => ({ kind, ...statement, paths: [[{ name: node }]] });
const broken = (label: string, message: string) => ({
  ...effect("reference", removal(label, message)),
  isBrokenReference: true,
});
const messages = (effects) => effects.map(({ message }) => message);

test("a removal gives way to those that name its users, which all stay", () => {
  const effects = [
    effect("VLAN", removal("VLAN 10", "gone")),
    effect("VLAN", removal("VLAN 20", "other")),
    broken("VLAN 10", "needed by a"),
    broken("VLAN 10", "needed by b"),
  ];
  expect(messages(distinctEffects(effects)).sort()).toEqual(["needed by a", "needed by b", "other"]);
});

test("the removal of a LAG and that of its interface are one effect", () => {
  const ofLines = [effect("Interface", removal("interface Po1", "port gone"))];
  const ofKinds = besideLineEffects([effect("LAG", removal("interface Po1", "LAG gone"))], ofLines);
  expect(distinctEffects([...ofKinds, ...ofLines])).toMatchObject([{ message: "LAG gone", paths: [[{}], [{}]] }]);
});

test("a LAG's lost member is left to the lines that report it", () => {
  const ofKinds = ["Et1", "Et2"].map((port) => effect("LAG", { ...lostMember("LAG Po1", port), message: port }));
  const ofLines = [effect("Interface", lostMember("LAG Po1", "Et1", "Po1"))];
  expect(messages(besideLineEffects(ofKinds, ofLines))).toEqual(["Et2"]);
});

test("an unspecific change of SNMP is shown only if a community changes", () => {
  const fact = { code: "changed", subject: "SNMP" };
  const ofKinds = ["snmp-server-contact", "snmp-server-community"].map((node) =>
    effect("SNMP", { message: node, fact }, node),
  );
  expect(messages(besideLineEffects(ofKinds, []))).toEqual(["snmp-server-community"]);
});
