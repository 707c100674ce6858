/** A change made on a device during an incident outlives the next puts of the directory, until it is repaired. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { SMALL_MODULES } from "../../bench/plan/small-modules.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { DirectoryLab } from "../support/directory-lab.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ engine: "in-process", skipsPauses: true });
});
afterAll(() => site.stop());

const bgpXml = (global: string, peer?: string): string =>
  `<network-instances xmlns="urn:test:openconfig-network-instance"><network-instance><name>default</name><config><name>default</name></config>
   <protocols><protocol><identifier>BGP</identifier><name>BGP</name><config><identifier>BGP</identifier><name>BGP</name></config><bgp>${global}${
     peer === undefined
       ? ""
       : `<neighbors><neighbor><neighbor-address>192.0.2.1</neighbor-address><config><neighbor-address>192.0.2.1</neighbor-address>${peer}</config></neighbor></neighbors>`
   }</bgp></protocol></protocols></network-instance></network-instances>`;
const GLOBAL = "<global><config><as>64500</as></config></global>";
const isDown = (device: Simulator): boolean =>
  device
    .configXml("running")
    .split("</config>")
    .some((text) => text.includes("<peer-as>") && text.includes("<enabled>false<"));

const EXISTING = "<peer-as>64501</peer-as><description>transit</description>";
/** As in OpenConfig, a peer is enabled by default. */
const WITH_DEFAULT = SMALL_MODULES.map((each) => ({
  ...each,
  text: each.text.replace(/(?<=leaf peer-as \{ type string; \} leaf enabled \{ type string;)/u, " default true;"),
}));

test.each([
  ["created", undefined, WITH_DEFAULT],
  ["adopted", EXISTING, WITH_DEFAULT],
  // Without a default to require, the resource has no link to `enabled` until it is compiled again.
  ["unlinked", EXISTING, SMALL_MODULES],
])("case 360: a peer (%s) that was shut down stays down until --repair", async (kind, existing, modules) => {
  const [edge, other] = [`edge-${kind}`, `other-${kind}`];
  const [router, dead] = await site.imported([edge, other], {
    modules,
    initialConfigXml: bgpXml(GLOBAL, existing),
  });
  const lab = new DirectoryLab(site, kind);
  const [first, second] = [`acme-${kind}`, `transit-${kind}`];
  const peer = (name: string, description: string, more: object = {}): object => ({
    ...{ kind: "BGPPeer", name, targets: [edge, other], allRoutes: true, ...more },
    spec: { address: "192.0.2.1", peerAs: 64501, enabled: true, description },
  });
  const port = (mtu: number): object => ({
    kind: "Interface",
    name: `port-${kind}`,
    targets: [edge],
    spec: { name: "eth1", mtu },
  });
  await lab.write("peer.yaml", peer(first, "transit", { adopt: existing !== undefined }));
  await lab.write("port.yaml", port(1500));
  await lab.put();

  router.edit(bgpXml("", "<enabled>false</enabled>"));
  await lab.accept(edge, "leaked routes");
  await dead.setNetwork("unreachable");
  const saysSo =
    /Not corrected\n.*enabled is "false", but its file says "true", since revision \d+ \(accepted drift\) by anna: "leaked routes"/u;

  await lab.write("port.yaml", port(9000));
  const unrelated = await lab.put();
  expect(unrelated.operations).toBe(1);

  await lab.delete("peer.yaml");
  await lab.write("bgp/peer.yaml", peer(second, "transit", { renamedFrom: first }));
  const renamed = await lab.put();
  expect([renamed.operations, renamed.header.sections]).toEqual([0, {}]);
  expect(renamed.text).toContain(`name ${first} -> ${second}`);
  if (modules === WITH_DEFAULT) for (const plan of [unrelated, renamed]) expect(plan.text).toMatch(saysSo);

  await dead.setNetwork("reachable");
  await lab.write("bgp/peer.yaml", peer(second, "upstream", { renamedFrom: first }));
  const changed = await lab.put();
  expect(changed.operations).toBe(2);
  expect(changed.text).toMatch(saysSo);
  expect(changed.text).not.toContain("breaks service");
  expect(router.configXml("running")).toContain("upstream");
  expect(isDown(router)).toBe(true);
  expect(await lab.tenure(0, "service", "show", second)).toMatch(/inconsistent.*leaked routes/su);

  await dead.setNetwork("unreachable");
  const repaired = await lab.put("--repair");
  expect(repaired.text).toMatch(new RegExp(`${edge} +repair of service ${second}`, "u"));
  expect(repaired.text).toMatch(/undoes an earlier decision: .*by anna: "leaked routes"/u);
  expect(isDown(router)).toBe(false);
  expect((await site.service(second)).status.kind).toBe("consistent");
  await lab.tenure(0, "check");
});
