/** The state tables on published modules with their deviations. A sample that does not fit the modules gives no row. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { PROTOCOL_CONFIGURATION } from "../../analysis/health/table-sources.ts";
import { yangRouteSources } from "../../analysis/health/yang-prefixes.ts";
import { yangTableSource } from "../../analysis/health/yang-tables.ts";
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";
import { collectTables } from "../../plan/state/collect-tables.ts";
import { NO_MODEL, TABLE_NAMES } from "../../plan/state/tables.ts";
import { existingPaths } from "../../resources/mapping/local-names.ts";
import { withLeafs } from "../../simulator/operational/state-tree.ts";
import { RESOURCE_MODULES, compileSet } from "../support/resources/module-set.ts";
import { OPENCONFIG_SETS } from "./openconfig-sets.ts";
import { vendorDirectory, vendorPath } from "./recordings.ts";
import { RIB_SAMPLE, STATE_SAMPLES } from "./state-samples.ts";

const OPENCONFIG = "openconfig-(?:network-instance|interfaces|lldp|aft-summary|(?:bgp|ospf|policy)-types)";

const junos = (release, native) => ({
  family: "junos",
  paths: ["ietf", "openconfig", "native/conf-and-rpcs/common", `native/conf-and-rpcs/${native}`].map(
    (folder) => `Juniper/yang/${release}/${folder}`,
  ),
  implement: new RegExp(
    `conf-(?:root|protocols|routing-instances)$|^(?:${OPENCONFIG}|jnx-openconfig-dev|jnx-aug-openconfig-(?:ni|isis|lldp|interfaces))$`,
    "u",
  ),
});
const iosxe = (release) => ({
  family: "iosxe",
  paths: [`YangModels/yang/vendor/cisco/xe/${release}`],
  implement: /^Cisco-IOS-XE-(?:native|ospf|isis|(?:interfaces|bgp|ospf|isis|lldp)-oper)$/u,
});
const srlinux = (release) => ({
  family: "srlinux",
  paths: [`nokia/srlinux-yang-models@${release}`],
  implement: /^srl_nokia-(?:system|network-instance|interfaces|bgp|ospf|ospf-types|isis|lldp|ip-route-tables|common)$/u,
});
const openconfig = ({ paths, implement }) => ({
  family: "openconfig",
  paths,
  implement: new RegExp(`${implement.source}|^openconfig-aft-summary$`, "u"),
});
const SROS = {
  paths: ["nokia/7x50_YangModels/latest_sros_24.10"],
  implement: new RegExp(`^(?:${OPENCONFIG}|nokia-sr-openconfig-(?:network-instance|interfaces|lldp)-deviations)$`, "u"),
};
const IETF = { family: "ietf", paths: ["YangModels/yang/standard/ietf/RFC"], implement: RESOURCE_MODULES.ietf };

test.for([
  ["Junos 23.4", junos("23.4/23.4R2", "junos-ex"), ["routes"]],
  ["Junos 24.4", junos("24.4/24.4R1", "junos/conf"), []],
  ["Junos Evolved 24.4", junos("24.4/24.4R1-EVO", "conf"), []],
  ["IOS-XE 16.12", iosxe("16121"), ["isis", "routes"]],
  ["IOS-XE 17.15", iosxe("17151"), ["routes"]],
  ["SR Linux 23.3", srlinux("v23.3.1"), []],
  ["SR Linux 24.10", srlinux("v24.10.1"), []],
  ["SR Linux 25.3", srlinux("v25.3.1"), []],
  ["EOS 4.33", openconfig(OPENCONFIG_SETS.eos), ["ospf"]],
  ["IOS-XR 24.4", openconfig(OPENCONFIG_SETS.iosxr), ["ospf", "routes"]],
  ["NX-OS 10.5", openconfig(OPENCONFIG_SETS.nxos), ["ospf", "routes"]],
  ["SR OS 24.10", openconfig(SROS), ["routes"]],
  ["the RFCs", IETF, ["bgp", "bgp-received", "bgp-sent", "isis", "lldp", "routes"]],
])("the state tables of %s", { timeout: 120_000 }, async ([, { family, implement, ...set }, lacking], { skip }) => {
  const paths = set.paths.map(vendorPath);
  if (vendorDirectory === "" || !paths.every((path) => existsSync(path))) skip();
  const schema = await compileSet({ paths, implement });
  const read = async (leafs) => {
    const reply = withLeafs({ schema, roots: new Map() }, leafs);
    const source = yangTableSource({ schema, profile: standardProfile("netconf") }, () => Promise.resolve(reply));
    const tables = await collectTables(source, String);
    return tables.map(({ name, problem, rows }) => [name, problem ?? rows.map((row) => `${row.key} = ${row.value}`)]);
  };
  const { leafs, rows } = STATE_SAMPLES[family];
  expect
    .soft(Object.fromEntries(await read(leafs)))
    .toEqual(
      Object.fromEntries(TABLE_NAMES.map((name) => [name, lacking.includes(name) ? NO_MODEL : rows[name].split(", ")])),
    );
  // The device advertises the modules, and serves no state.
  expect.soft((await read([])).filter(([, each]) => Array.isArray(each))).toEqual([]);
  for (const table of ["bgp", "ospf", "isis"].filter((name) => !lacking.includes(name)))
    expect.soft(existingPaths(schema, PROTOCOL_CONFIGURATION[family][table]), table).not.toEqual([]);
});

/** Skips the test if the modules are not here. */
async function ribSources(set, skip) {
  const paths = set.paths.map(vendorPath);
  if (vendorDirectory === "" || !paths.every((path) => existsSync(path))) skip();
  const schema = await compileSet({ ...set, paths });
  const reply = withLeafs({ schema, roots: new Map() }, [...STATE_SAMPLES.openconfig.leafs, ...RIB_SAMPLE]);
  return yangRouteSources({ schema, profile: standardProfile("netconf") }, () => Promise.resolve(reply));
}

test("the published OpenConfig modules list the prefixes of a peer", { timeout: 120_000 }, async ({ skip }) => {
  const { prefixes } = await ribSources(OPENCONFIG_SETS.public, skip);
  const scope = { peer: "192.0.2.2", family: "ipv4" };
  expect(await prefixes.received(scope)).toEqual(["198.51.100.0/28"]);
  expect(await prefixes.sent(scope)).toEqual(["192.0.2.0/28"]);
  expect(await prefixes.prePolicyCount(scope)).toBe(9);
  expect(await prefixes.prePolicy(scope)).toEqual(["198.51.100.16/28"]);
});

test("EOS 4.33 deviates the RIBs of its peers away", { timeout: 120_000 }, async ({ skip }) => {
  expect(await ribSources(OPENCONFIG_SETS.eos, skip)).toBeUndefined();
});
