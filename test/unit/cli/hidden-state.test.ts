/** The precautions of the FRR profile. `test/peers/frr-hidden-state.test.ts` tries them on real routers. */
import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { commandsBetween } from "../../../plan/cli/commands.ts";
import { cliHiddenState } from "../../../plan/device/profile/cli-hidden-state.ts";
import { cliModel, withSentences } from "../../support/cli/dialects.ts";
import { valueOf } from "../../support/results.ts";

const { schema, read } = await cliModel("frr");
const TENANT = "router bgp 64500 vrf blue";
const WITH_RD = `${TENANT}\n address-family l2vpn evpn\n  rd 64500:7`;
const GROUP = "router bgp 64500\n neighbor UP peer-group\n neighbor UP remote-as 64501";
const JOIN = "neighbor 192.0.2.9 peer-group UP";
const IPV4 = " address-family ipv4 unicast";
const TE_PORT = "router ospf\ninterface e1\n link-params\n  enable";
const TE_LINK = `${TE_PORT}\n ip ospf area 0`;

function planned(before, after, release = "8.4.4") {
  const onRelease = (config) => read(`frr version ${release}\n${config}`);
  const plan = valueOf(commandsBetween(dialectOf(schema), onRelease(before), onRelease(after)));
  const settings = plan.commands.filter(({ mode }) => mode === "stays");
  return { ...withSentences(plan), settings, sent: settings.map(({ text }) => text) };
}

test("only a new rd in an existing instance follows a temporary one", () => {
  expect(planned(TENANT, WITH_RD).sent).toEqual(["rd 0:1", "rd 64500:7"]);
  expect(planned(TENANT, WITH_RD).affected.join()).toContain('the temporary "rd 0:1"');
  expect(planned("", WITH_RD).sent).toEqual(["rd 64500:7"]);
  expect(planned(WITH_RD, `${WITH_RD}0`)).toMatchObject({ sent: ["rd 64500:70"], affected: [] });
});

test("the removal of an rd has a warning, unless its instance is removed", () => {
  expect(planned(WITH_RD, TENANT).warnings.join()).toContain("keeps using this route distinguisher");
  expect(planned(WITH_RD, "").warnings).toEqual([]);
});

test("max-metric follows the links, and can be retracted on FRR 8", () => {
  const line = "max-metric router-lsa administrative";
  const goal = `router ospf\n ${line}\n network 10.0.0.0/8 area 0\ninterface e1\n ip address 10.0.0.1/24`;
  expect(planned("", goal).settings.at(-1)).toMatchObject({ text: line, retraction: { text: `no ${line}` } });
  expect(planned("", goal, "10.3").settings.filter(({ retraction }) => retraction)).toEqual([]);
});

test("an automatic VPN label is removed before its instance", () => {
  const before = `${TENANT}\n address-family ipv4 unicast\n  label vpn export auto`;
  expect(planned(before, "").sent).toEqual(["no label vpn export", `no ${TENANT}`]);
});

test("a neighbor joins a group while the group has no site of origin", () => {
  const soo = "neighbor UP soo 64500:1";
  const { sent } = planned(`${GROUP}\n${IPV4}\n  ${soo}`, `${GROUP}\n ${JOIN}\n${IPV4}\n  ${soo}`);
  expect(sent).toEqual([`no ${soo}`, JOIN, soo]);
});

test("a setting that a member may hold itself is negated there too", () => {
  const lines = ["neighbor UP disable-addpath-rx", "neighbor 192.0.2.9 disable-addpath-rx"];
  const { sent } = planned(`${GROUP}\n ${JOIN}\n${IPV4}\n  ${lines.join("\n  ")}`, `${GROUP}\n ${JOIN}`);
  expect(sent).toEqual(lines.map((line) => `no ${line}`));
});

test("the end of an area has a warning only beside link parameters", () => {
  const other = "\ninterface e2\n ip ospf area 0";
  expect(planned(TE_LINK, TE_PORT).warnings.join()).toContain("crashes ospfd");
  expect(planned(TE_LINK, TE_LINK.replace("router ospf\n", "")).warnings.join()).toContain("crashes ospfd");
  expect(planned(TE_LINK + other, TE_PORT + other).warnings).toEqual([]);
  expect(planned(other, "").warnings).toEqual([]);
});

test("mpls-te has a warning only while a port with link parameters has no area", () => {
  const withTe = (config) => config.replace("router ospf", "router ospf\n mpls-te on");
  expect(planned(TE_PORT, withTe(TE_PORT)).warnings.join()).toContain("restart ospfd first");
  expect(planned(TE_PORT, withTe(TE_LINK))).toMatchObject({ sent: ["ip ospf area 0", "mpls-te on"], warnings: [] });
});

test.each([
  [{ on: "set", line: "a", ifBefore: "(b" }, "expected a selector"],
  [{ on: "remove", line: "a", first: "b" }, "need on: set"],
])("the rule %j is refused", (rule, problem) => {
  expect(cliHiddenState.safeParse([rule]).error.message).toContain(problem);
});

test("the import check has a warning only beside an aggregate on FRR 10", () => {
  const aggregate = `${GROUP}\n${IPV4}\n  aggregate-address 10.0.0.0/8`;
  const unchecked = (config) => `${config}\n no bgp network import-check`;
  expect(planned(aggregate, unchecked(aggregate), "10.3").warnings.join()).toContain("can crash");
  expect(planned(unchecked(aggregate), aggregate, "10.3").warnings.join()).toContain("can crash");
  expect(planned(aggregate, unchecked(aggregate)).warnings).toEqual([]);
  expect(planned(GROUP, unchecked(GROUP), "10.3").warnings).toEqual([]);
});
