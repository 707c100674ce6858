import { expect, test } from "vitest";
import { compare } from "../../../plan/compare/compare.ts";
import { endangeredNodes, unmanagedStaleness } from "../../../plan/device/scope/unmanaged-guard.ts";
import { reply, sys } from "../../support/scope-model.ts";

function edit(running: string, desired: string) {
  const [planned, expected] = [reply(sys(running))(), reply(sys(desired))()];
  return { planned, expected, ...compare(expected, planned, { defaultsMode: "explicit" }) };
}

const [A, B, ODD_A] = ["<rule><name>a</name></rule>", "<rule><name>b</name></rule>", "<rule><name>a</name><x/></rule>"];

test.each([
  ["netconf", ODD_A, "", "deletes"],
  ["netconf", "<fixed>x</fixed>", "<source>ntp</source>", "another case"],
  ["netconf", "<mode>manual</mode><speed>x</speed>", "<mode>auto</mode>", "condition"],
  ["gnmi", ODD_A + B, B + A, "replaces"],
  ["gnmi", "<vlan>x</vlan>", "<vlan>1</vlan>", "replaces"],
  ["netconf", ODD_A + B, B + A, undefined],
  ["gnmi", ODD_A, A + B, undefined],
  ["netconf", "<vlan>x</vlan><vlan>1</vlan>", "", undefined],
  ["netconf", "<log><level>1</level><x/></log>", "", undefined],
  ["netconf", "<mode>manual</mode><speed>x</speed>", "<mode>manual</mode><host>h</host>", undefined],
])("%s: %s to %s: %s", (protocol, running, desired, cause) => {
  const planned = edit(running, desired);
  const causes = [...endangeredNodes(planned, planned.planned.unmanaged ?? [], protocol).values()];
  expect(causes).toEqual(cause === undefined ? [] : [expect.stringContaining(cause)]);
});

test("a plan is stale if an unmanaged node appears where it deletes or writes", () => {
  const base = { ...edit(A, "<mtu>100</mtu>"), section: { findings: [] } };
  const later = reply(sys(`${ODD_A}<mtu>0</mtu><elsewhere/>`))();
  expect(unmanagedStaleness(base, later).map(({ path }) => path)).toEqual([
    "/box:sys/rule[name='a']/x",
    "/box:sys/mtu",
  ]);
  const findings = (later.unmanaged ?? []).map((node) => ({ ...node, kind: "unmanaged", effect: "deleted" }) as const);
  expect(unmanagedStaleness({ ...base, section: { findings } }, later)).toEqual([]);
});
