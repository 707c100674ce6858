/** A port that inherits from a configuration group or an interface range stays an Interface. */
import { expect, test } from "vitest";
import { changeOf } from "../../support/resources/effects.ts";
import { emptyLab } from "../../support/resources/imported.ts";
import { resource } from "../../support/resources/lab.ts";
import { expectRebuild } from "../../support/resources/rebuild.ts";
import { planVerdict, ruleResult } from "../../support/resources/rule-result.ts";

const PORT = "/configuration/interfaces/interface[name='ge-0/0/1']";
const RANGE = "/configuration/interfaces/interface-range[name='desks']";
const SWITCHING = "unit[name='0']/family/ethernet-switching";

const SOURCES = {
  "groups base": (path, value) => ({
    "/configuration/apply-groups": "base",
    [`/configuration/groups[name='base']/interfaces/interface[name='<ge-*>']/${path}`]: value,
  }),
  "interfaces interface-range desks": (path, value) => ({
    [`${RANGE}/member[name='ge-0/0/[1-9]']`]: undefined,
    [`${RANGE}/${path}`]: value,
  }),
};

async function switchWith(values) {
  const lab = await emptyLab("junos");
  await lab.configure({
    "/configuration/vlans/vlan[name='desks']/vlan-id": "10",
    [`${PORT}/description`]: "desk 1",
    ...values,
  });
  return lab;
}

const inherited = [
  ["enabled", "disable", undefined],
  ["switchport", `${SWITCHING}/vlan/members`, "desks"],
  ["switchport", SWITCHING, undefined],
  ["ipv4", "unit[name='0']/family/inet/address[name='10.0.0.1/24']", undefined],
  ["mtu", "unit[name='0']/family/inet/mtu", 1400],
];

test.for(Object.keys(SOURCES).flatMap((source) => inherited.map((each) => [source, ...each])))(
  "%s has its own document, and leaves only %s unknown (%s)",
  async ([source, field, path, value]) => {
    const lab = await switchWith(SOURCES[source](path, value));
    const { findings, missing } = await expectRebuild(lab);
    const ports = findings.proved.filter(({ kind }) => kind === "Interface");
    expect(ports).toMatchObject([{ name: "ge-0/0/1", head: "kind: Interface\n" }]);
    expect(ports[0].body).not.toContain(field);
    expect(findings.proved.map(({ name }) => name)).toContain(source);
    expect([missing, findings.share.added]).toEqual([[], []]);
    expect(Object.keys([...lab.read("Interface").found.values()][0].unreadFields)).toEqual([field]);
    expect(ruleResult(lab, "Interface", `!has(value.${field})`)).toBe("unknown");
  },
);

test("a port with VLANs of its own in an inherited mode is edited with a warning and an effect", async () => {
  const mode = SOURCES["groups base"](`${SWITCHING}/interface-mode`, "trunk");
  const lab = await switchWith({ ...mode, [`${PORT}/${SWITCHING}/vlan/members`]: "desks" });
  expect(ruleResult(lab, "Interface", "value.switchport.mode == 'access'")).toBe("unknown");
  expect(ruleResult(lab, "Interface", "value.description == 'desk 1'")).toBe("pass");
  const without = await switchWith({ ...mode, [`${PORT}/${SWITCHING}`]: undefined });
  expect(changeOf(lab.tree(), without.tree()).effects).toMatchObject([{ message: "the VLANs of ge-0/0/1 change" }]);
  await lab.put([resource("Interface", "port", { name: "ge-0/0/1", switchport: { mode: "trunk", vlans: [10] } })]);
  expect(lab.warnings).toEqual([expect.stringContaining("group base (apply-groups), which may add to its mode")]);
});

test("a port changes when a group starts to disable it", async () => {
  const before = await switchWith({});
  const after = await switchWith(SOURCES["groups base"]("disable", undefined));
  expect(changeOf(before.tree(), after.tree()).effects).toMatchObject([{ message: "interface ge-0/0/1 changes" }]);
});

test("a unit that only an interface range has is not overlooked", async () => {
  const lab = await switchWith({
    [`${RANGE}/member[name='ge-0/0/1']`]: undefined,
    [`${RANGE}/unit[name='7']`]: undefined,
  });
  expect(ruleResult(lab, "Interface", "has(value.description)")).toBe("unknown");
});

test("a rule on an inherited field refuses a new port, which it cannot read", async () => {
  const before = await switchWith(SOURCES["groups base"](`${SWITCHING}/vlan/members`, "desks"));
  const after = before.fork();
  await after.configure({ [`${PORT.replace("0/0/1", "0/0/2")}/description`]: "desk 2" });
  expect(planVerdict(before, after, "Interface", "has(value.switchport)")).toBe("refused");
  expect(planVerdict(after, after, "Interface", "has(value.switchport)")).toBe("allowed");
  expect(planVerdict(before, after, "Interface", "value.description == 'desk 1'")).toBe("refused");
});

test("a gateway with inherited addresses may be an anycast gateway", async () => {
  const unit = "interfaces/interface[name='irb']/unit[name='10']";
  const lab = await switchWith({
    "/configuration/apply-groups": "base",
    [`/configuration/groups[name='base']/${unit}/family/inet/address[name='10.0.0.1/24']`]: undefined,
    [`/configuration/${unit}/mac`]: "00:00:5e:00:01:01",
  });
  expect(ruleResult(lab, "Interface", "!has(value.anycastGateway)")).toBe("unknown");
});

test("a LAG whose interface inherits its VLANs is in service, and outlives its document", async () => {
  const bundle = "interfaces/interface[name='ae1']";
  const lab = await switchWith({
    "/configuration/apply-groups": "base",
    [`/configuration/groups[name='base']/${bundle}/${SWITCHING}/vlan/members`]: "desks",
    [`/configuration/${bundle}/aggregated-ether-options/lacp/active`]: undefined,
    [`${PORT}/ether-options/ieee-802.3ad/bundle`]: "ae1",
  });
  const banner = resource("Banner", "banner", { login: "hello" });
  const spec = { name: "ae1", members: ["ge-0/0/1"], lacp: "active" };
  await lab.put([resource("LAG", "lag", spec, { onRemove: "delete-object" }), banner]);
  lab.prune = true;
  await lab.put([banner]);
  expect(lab.warnings).toEqual([expect.stringMatching(/^LAG ae1 stays .* it holds interface ae1/u)]);
});
