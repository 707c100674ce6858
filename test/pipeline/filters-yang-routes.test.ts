/** A plan names the routes that it affects on a simulated router with OpenConfig's BGP RIB, over each protocol. */
import { afterAll, expect, test } from "vitest";
import { readModules } from "../../simulator/simulator-config.ts";
import { DEVICE_KINDS, TWO_PHASE } from "../faults/device-kinds.ts";
import { commandLine } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { leafs } from "../vendors/state-samples.ts";

const ISP = "203.0.113.2";
const OTHER = "203.0.113.6";
const OURS = "192.0.2.0/28";
const THEIRS = "198.51.100.0/28";
const FOREIGN = "198.51.100.128/28";

const ribs = ["in-pre", "in-post", "out-post"].map(
  (name) => `container adj-rib-${name} { container routes { list route { key "prefix path-id";
    leaf prefix { type string; } leaf path-id { type uint32; } container state { leaf valid-route { type boolean; } } } } }`,
);
const AT_BGP = "/ni:network-instances/ni:network-instance/ni:protocols/ni:protocol/ni:bgp";
/** It has only the names and paths of the published RIB. */
const RIB_MODULE = {
  name: "test-rib.yang",
  text: `module test-rib { yang-version 1.1; namespace "urn:test:rib"; prefix rib;
    import openconfig-network-instance { prefix ni; }
    augment "${AT_BGP}/ni:neighbors/ni:neighbor/ni:afi-safis/ni:afi-safi" { container state { config false;
      container prefixes { leaf received { type uint32; } leaf received-pre-policy { type uint32; } leaf sent { type uint32; } } } }
    augment "${AT_BGP}" { container rib { config false; container afi-safis { list afi-safi { key afi-safi-name;
      leaf afi-safi-name { type identityref { base ni:family; } }
      container ipv4-unicast { container neighbors { list neighbor { key neighbor-address;
        leaf neighbor-address { type string; } ${ribs.join(" ")} } } } } } } } }`,
};
const LAB_MODULES = await readModules(["examples/lab/yang"]);

const configOf = (instance) => `<network-instances xmlns="urn:tenure:lab:openconfig-network-instance">
  <network-instance><name>${instance}</name><config><name>${instance}</name><type>DEFAULT_INSTANCE</type></config>
  <protocols><protocol><identifier>BGP</identifier><name>BGP</name><bgp><global><config><as>64500</as></config></global>
  <neighbors><neighbor><neighbor-address>${ISP}</neighbor-address><config><peer-as>64501</peer-as></config>
    <apply-policy><config><default-export-policy>ACCEPT_ROUTE</default-export-policy></config></apply-policy>
  </neighbor></neighbors></bgp></protocol></protocols></network-instance></network-instances>`;

/** The router rejects what the provider sends. Another peer has other routes. */
function stateOf(instance, { kept = 1, isFilled = true }) {
  const bgp = `openconfig-network-instance:network-instances/network-instance[${instance}]/protocols/protocol[BGP][BGP]/bgp`;
  const counts = `${bgp}/neighbors/neighbor[${ISP}]/afi-safis/afi-safi[IPV4_UNICAST]/state/prefixes`;
  const route = (peer, rib, prefix) =>
    `${bgp}/rib/afi-safis/afi-safi[IPV4_UNICAST]/ipv4-unicast/neighbors/neighbor[${peer}]/${rib}/routes/route[${prefix}][0]/state/valid-route = true`;
  const routes = [
    route(ISP, "adj-rib-in-pre", THEIRS),
    route(ISP, "adj-rib-out-post", OURS),
    route(OTHER, "adj-rib-in-pre", FOREIGN),
    route(OTHER, "adj-rib-out-post", FOREIGN),
  ];
  return leafs(
    `${bgp}/neighbors/neighbor[${ISP}]/state/session-state = ESTABLISHED`,
    `${counts}/received = 0`,
    `${counts}/received-pre-policy = ${kept}`,
    `${counts}/sent = 1`,
    ...(isFilled ? routes : []),
  );
}

const site = await startSite();
afterAll(() => site.stop());
const cli = commandLine(site);
let count = 0;

/** `warnings` plans one default policy of the provider's session. */
async function router({ kind = TWO_PHASE, modules = [...LAB_MODULES, RIB_MODULE], instance = "default", ...state }) {
  count += 1;
  const name = `r${count}`;
  const settings = { modules, initialConfigXml: configOf(instance), fixedState: stateOf(instance, state) };
  const device = await site.start(name, { ...kind.simulator, ...settings });
  await site.add({ hostKey: undefined, ...kind.settings(device), name, modules });
  await site.importOf(name);
  const bgp = `/network-instances/network-instance[name='${instance}']/protocols/protocol[identifier='BGP'][name='BGP']/bgp`;
  const policies = `${bgp}/neighbors/neighbor[neighbor-address='${ISP}']/apply-policy/config`;
  const warnings = async (setting) => {
    const { cautions } = await cli.plan(`set ${name} ${policies}/${setting}`);
    return cautions.map((text) => text.replace(`${name}: `, ""));
  };
  return { device, warnings };
}

const OPEN = "default-import-policy ACCEPT_ROUTE";
const REJECT = "default-export-policy REJECT_ROUTE";
const CLOSE = `${REJECT} --expect-loss ${OURS}`;
const LOSS = `${ISP} is sent ${OURS} today, and will lose it`;
const unlisted = (subject, problem) =>
  `could not list the ipv4 routes that ${subject} ${ISP}, so any of them may be affected (${problem})`;

const ONE_OF_EACH = ["netconf", "gnmi", "restconf"].map((protocol) =>
  DEVICE_KINDS.find(({ name }) => name.startsWith(protocol)),
);

test.for(ONE_OF_EACH)("$name names the newly accepted and the lost routes of one peer", async (kind) => {
  const { warnings } = await router({ kind });
  expect(await warnings(OPEN)).toEqual([`${THEIRS} is rejected from ${ISP} today, and will be accepted`]);
  expect(await warnings(CLOSE)).toEqual([LOSS]);
});

test("the end of an advertisement is refused until the request states it", async () => {
  const { warnings } = await router({});
  await expect(warnings(REJECT)).rejects.toThrow(`would stop advertising ${OURS} to ${ISP}`);
});

test("the default instance may have any name", async () => {
  const { warnings } = await router({ instance: "Base" });
  expect(await warnings(CLOSE)).toEqual([LOSS]);
});

test("a RIB that the device does not fill is unknown, not empty", async () => {
  const { warnings } = await router({ isFilled: false });
  expect(await warnings(CLOSE)).toEqual([
    unlisted("are sent to", "the device counts them, but its adj-rib-out-post is empty"),
  ]);
  expect(await warnings(OPEN)).toEqual([]);
});

test("a full table is not listed", async () => {
  const { warnings } = await router({ kept: 950_000 });
  expect(await warnings(OPEN)).toEqual([unlisted("may now be accepted from", "they exceed the limits of a listing")]);
});

test("a device without the model gives no warning", async () => {
  const { warnings } = await router({ modules: LAB_MODULES });
  expect(await warnings(CLOSE)).toEqual([]);
});
