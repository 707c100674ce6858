/** One story of a stack and its namesake, through the CLI. It uses NetBox while `scripts/start-netbox` runs. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Simulator } from "../../simulator/simulator.ts";
import { type Campus, newCampus } from "../support/netbox/campus.ts";
import { type NetboxLab, realNetbox, startNetboxLab } from "../support/netbox/lab.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let lab: NetboxLab;
let at: Campus;
let other: Campus;
let site: Site;
let device: Simulator;
let stack: Awaited<ReturnType<Campus["stack"]>>;
let trunk: number;
let office: number;

beforeAll(async () => {
  lab = await startNetboxLab(realNetbox);
  [at, other] = [await newCampus(lab), await newCampus(lab)];
  stack = await at.stack("sw1");
  await at.manage(stack.first, "127.0.0.9/8");
  office = await at.vlan(10);
  await at.port(stack.first, "eth0", { mode: "access", untagged_vlan: office });
  trunk = await at.port(stack.second, "eth1", { mode: "tagged", tagged_vlans: [office, await at.vlan(20)] });
  site = await startSite({ config: { sources: [{ ...lab.source, filters: { site: [at.slug, other.slug] } }] } });
  device = (await site.imported(["sw1"]))[0]!;
}, 240_000);

afterAll(async () => {
  await site.stop();
  await lab.close();
});

const tenure = (...words: string[]) => runInProcess(words, { TENURE_HOME: site.folder });
const sync = (...words: string[]) => tenure("source", "sync", ...words);
const trunkVlans = () => [...device.configXml("running").matchAll(/<trunk-vlan[^>]*>(\d+)/gu)].map(([, id]) => id);

test("case 332: a first match at another address waits for its code", async () => {
  const { out } = await sync();
  expect(out).toContain(`(site ${at.slug}, 127.0.0.9) is held`);
  expect((await site.show("sw1")).labels ?? {}).toEqual({});
  expect((await sync("--confirm", /--confirm (\w+)/u.exec(out)![1]!)).out).toContain("1 updated");
  await other.device("sw1");
  expect((await sync()).out).toContain(`(site ${other.slug}, no address) is skipped`);
});

test("case 330: a member's port is configured, and a new master changes nothing", async () => {
  await site.apply(await site.put(readFileSync("examples/netbox/switch-ports.yaml", "utf8")));
  expect(trunkVlans()).toEqual(["10", "20"]);
  await stack.setMaster(stack.second);
  const { out } = await sync();
  expect(out).toContain("0 added, 0 updated, 0 failed.\nNo service to plan.");
  expect(out).not.toContain("sw1-2");
});

test("case 331: a trunk that is opened to all VLANs loses none, and the plan links the member's port", async () => {
  await at.vlan(30);
  await lab.update("dcim/interfaces", trunk, { mode: "tagged-all", tagged_vlans: [] });
  const plan = /Opened plan (\S+)/u.exec((await sync()).out)![1]!;
  expect((await tenure("plan", "show", plan)).out).toContain(`/dcim/interfaces/${trunk}/`);
  await site.apply(await site.plan(plan));
  expect(trunkVlans()).toEqual(["10", "20", "30"]);
});

test("a VLAN that the token no longer sees is not deleted from the trunk", async () => {
  lab.tap.before = (url) => url.pathname.endsWith("/ipam/vlans/") && url.searchParams.set("id", String(office));
  expect(await sync()).toMatchObject({ code: 1, err: expect.stringContaining("(deleted or hidden: 20, 30)") });
  lab.tap.before = undefined;
});

test("a hidden port, a clash of port names and a native VLAN give no plan", async () => {
  const { variables } = await site.show("sw1");
  lab.tap.before = (url) => url.searchParams.delete("device_id", String(stack.second));
  expect(await sync()).toMatchObject({ code: 1, err: expect.stringContaining("hides 1 of the interfaces") });
  lab.tap.before = undefined;
  const clash = await at.port(stack.second, "eth0", { mtu: 9000 });
  expect(await sync()).toMatchObject({ code: 1, out: expect.stringMatching(/sw1: not updated.*No service/su) });
  expect((await site.show("sw1")).variables).toEqual(variables);
  await lab.remove("dcim/interfaces", clash);
  await lab.update("dcim/interfaces", trunk, { mode: "tagged-all", untagged_vlan: office });
  expect(await sync()).toMatchObject({ code: 1, out: expect.stringContaining("eth1 has an untagged VLAN") });
});
