import { expect, test } from "vitest";
import { itemsOf } from "../../../../codec/items.ts";
import { withoutPauses } from "../../../../model/steps.ts";
import { standardProfile } from "../../../../plan/device/profile/standard-profile.ts";
import { compileEdit } from "../../../../services/edits/compile-edit.ts";
import { valueOf } from "../../../support/results.ts";
import { smallSyntax, textTools } from "../../../support/set-text.ts";

const syntax = await smallSyntax("junos");
const PEER = "protocols bgp group transit neighbor 192.0.2.9";
const start = valueOf(textTools(syntax).read(`set ${PEER}\nset interfaces ge-0/0/3 mtu 9000\nset snmp contact noc`));
const items = new Map(itemsOf(start).map((item) => [item.path, { item, setBy: { kind: "import" }, since: 1 }]));

function refusal(text: string, profile = standardProfile("netconf")): string {
  const desired = { device: "r1", name: "r1", moduleSet: "", items, links: [] };
  const target = { device: "r1", schema: syntax.schema, profile, desired, isSecret: () => false };
  const { diagnostics } = withoutPauses(compileEdit({ kind: "load", file: { name: "f", text }, replace: [] }, target));
  return diagnostics.map(({ message, remedy }) => `${message}; ${remedy}`).join("\n");
}

test.each([
  [`deactivate ${PEER}`, /cannot deactivate.*\(line 1\).*stays active.*its shutdown statement, or enabled: false/u],
  ["deactivate interfaces ge-0/0/3", /stays active.*its disable statement, or enabled: false/u],
  ["deactivate snmp", /stays active in the desired configuration; delete it, or deactivate it on the device/u],
  ["deactivate interfaces ge-0/0/4", /It is not in the desired configuration; remove the node/u],
  [`activate ${PEER}`, /cannot activate.*already active.*delete its shutdown statement/u],
  ["activate interfaces ge-0/0/4", /is not in the desired configuration.*activate it there.*--direction accept/u],
])("load refuses %s with the node's state and a next step", (text, expected) => {
  expect(refusal(text)).toMatch(expected);
});

test("load refuses a list whose key is a secret with the rule that would manage it", () => {
  const standard = standardProfile("netconf");
  const secrets = [{ leaf: "community/name", returned: "stable" }];
  const profile = { ...standard, quirks: { ...standard.quirks, secrets } };
  const text = refusal("set snmp community hush authorization read-only", profile);
  expect(text).toMatch(/is unmanaged.*on the device.*\{ leaf: community\/name, returned: clear \}.*tenure import/u);
  expect(text).not.toContain("hush");
});
