/** Stacks, modes, cable paths and permissions, on the mock and, while `scripts/start-netbox` runs, on NetBox. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { Inventory } from "../../../server/integrations/sources/identify-devices.ts";
import { readNetbox } from "../../../server/integrations/sources/netbox/read-netbox.ts";
import { toSnapshot } from "../../../server/integrations/sources/netbox/to-snapshot.ts";
import { sourcesSchema } from "../../../server/integrations/sources/settings.ts";
import { type Snapshot, newlyHidden } from "../../../server/integrations/sources/snapshot.ts";
import { type Campus, newCampus } from "../../support/netbox/campus.ts";
import { type NetboxLab, realNetbox, startNetboxLab } from "../../support/netbox/lab.ts";

const VIEWS = { "dcim.device": "all", "dcim.interface": "all", "ipam.ipaddress": "all" } as const;

const portsOf = ({ devices }: Snapshot) => devices[0]?.variables["netbox_interfaces"];
const bound = (...ids: number[]) =>
  ({
    bindings: ids.map((id) => ({ id, device: `d-${id}` })),
    records: ids.map((id) => ({ id: `d-${id}`, name: `r${id}`, host: "192.0.2.1", state: "managed" })),
  }) as unknown as Inventory;

for (const [title, real] of [
  ["the mock", undefined],
  ["NetBox", realNetbox],
] as const) {
  describe.skipIf(title === "NetBox" && real === undefined)(title, () => {
    let lab: NetboxLab;
    let at: Campus;
    beforeAll(async () => {
      lab = await startNetboxLab(real);
    }, 240_000);
    beforeEach(async () => {
      at = await newCampus(lab);
    });
    afterAll(() => lab.close());

    async function read(name: string | string[], more: object = {}, inventory?: Inventory): Promise<Snapshot> {
      const settings = sourcesSchema.parse([{ ...lab.source, filters: { site: at.slug, name }, ...more }])[0]!;
      return toSnapshot(await readNetbox(settings), settings, [], inventory);
    }

    test("cases 314 and 330: a stack is one device, whatever the filters and the master", async () => {
      const { first, second, setMaster } = await at.stack("s");
      await at.manage(first, "192.0.2.1/24");
      const lag = await at.port(first, "ae0", { type: "lag" });
      await at.port(second, "ge-1/0/0", { lag });
      await at.port(second, "ge-1/0/1", { mode: "access", untagged_vlan: await at.vlan(40) });
      await at.address(await at.port(second, "ge-1/0/2"), "198.51.100.0/31");
      await at.port(second, "me1", { mgmt_only: true });
      const snapshot = await read("s");
      const { devices } = snapshot;
      expect(devices).toMatchObject([{ name: "s", hiddenRows: undefined, variables: { netbox_vlans: [{ vid: 40 }] } }]);
      expect(portsOf(snapshot)).toMatchObject([
        { name: "me0", member: "s" },
        { name: "ae0" },
        { name: "ge-1/0/0", member: "s-2", lag: "ae0" },
        { name: "ge-1/0/1", untagged_vlan: 40 },
        { name: "ge-1/0/2", addresses: [{ address: "198.51.100.0/31" }] },
      ]);
      expect(await read(["s", "s-2"])).toMatchObject({ devices, notes: [] });
      expect(await read("s-2")).toMatchObject({ devices: [], notes: [{ device: "s-2", kind: "skipped" }] });
      await setMaster(second);
      expect((await read("s-2", {}, bound(first))).devices).toEqual(devices);
      await setMaster(null);
      expect((await read("s")).devices).toEqual(devices);
    });

    test("the address may be on any member, and members that are managed one by one stay apart", async () => {
      const { first, second } = await at.stack("s");
      await at.port(first, "me0", { mgmt_only: true });
      await at.manage(second, "192.0.2.2/24");
      const snapshot = await read("s", { deviceName: "{site}-{name}" });
      expect(snapshot.devices).toMatchObject([{ name: `${at.slug}-s`, address: "192.0.2.2", problem: undefined }]);
      expect(portsOf(snapshot)).toMatchObject([{ name: "me0", member: "s-2" }]);
      const records = [{ id: "d", name: "s-2", host: "192.0.2.2" }] as unknown as Inventory["records"];
      expect((await read("s", {}, { bindings: [], records })).devices).toMatchObject([{ id: second }]);

      const devices = [{ name: "s", address: undefined }, { name: "s-2" }];
      expect(await read(["s", "s-2"], { mergeChassis: false })).toMatchObject({ devices, notes: [] });
      const notes = [{ kind: "conflict" }, { kind: "conflict" }];
      expect(await read(["s", "s-2"], {}, bound(first, second))).toMatchObject({ devices, notes });
    });

    test("a chassis is neither split nor merged on a guess", async () => {
      const { first, second } = await at.stack("s");
      await at.manage(first, "192.0.2.1/24");
      const problems = async (more: object, inventory: Inventory) =>
        (await read(["s", "s-2"], more, inventory)).devices.map(({ problem }) => problem);
      const { chassis } = (await read("s")).devices[0]!;
      const { records, bindings } = bound(first, second);
      const joined = { records, bindings: [{ ...bindings[0]!, chassis }, bindings[1]!] };
      const separate = expect.stringContaining("separate devices");
      expect(await problems({}, joined)).toEqual([separate, separate]);

      await at.manage(second, "192.0.2.2/24");
      expect(await problems({}, bound(first))).toEqual([expect.stringContaining("several addresses")]);
      expect(await problems({ mergeChassis: true }, bound(first))).toEqual([undefined]);
      const added = [records[0]!, { ...records[1]!, name: "s-2", host: "192.0.2.2" }];
      expect(await problems({}, { ...bound(first), records: added })).toEqual([undefined, undefined]);
    });

    test("a port name on two members is listed once, and its settings never go to the other port", async () => {
      const { first, second } = await at.stack("s");
      await at.port(first, "Gi1/0/1");
      await at.port(first, "Vlan1", { type: "virtual" });
      await at.port(second, "Vlan1", { type: "virtual", mtu: 9000 });
      const copy = await at.port(second, "Gi1/0/1");
      const snapshot = await read("s");
      expect(portsOf(snapshot)).toMatchObject([{ name: "Gi1/0/1", member: "s" }, { mtu: 9000 }]);
      expect(snapshot).toMatchObject({ devices: [{ problem: undefined }], leftOut: [{ devices: ["s"] }] });
      await lab.update("dcim/interfaces", copy, { mode: "access" });
      expect((await read("s")).devices[0]?.problem).toContain('"Gi1/0/1" (s, s-2)');
    });

    test("case 323: a peer is the far end of the cable path", async () => {
      const [edge, core, stack] = [await at.device("edge"), await at.device("core"), await at.stack("s")];
      const [front, rear] = await at.panel("panel1");
      await at.cable(await at.port(edge, "e1"), front);
      await at.cable(rear, await at.port(core, "c1"));
      await at.cable(await at.port(edge, "e2"), (await at.panel("panel2"))[0]);
      const [near, far] = await at.circuit("C-1");
      await at.cable(await at.port(edge, "e3"), near);
      await at.cable(far, await at.port(core, "c3"));
      await at.cable(await at.port(edge, "e4"), (await at.circuit("C-2", "mpls"))[0]);
      await at.cable(await at.port(edge, "e5"), (await at.circuit("C-3"))[0]);
      await at.cable(await at.port(edge, "e6"), await at.port(stack.second, "g2"), "planned");
      expect(portsOf(await read(["edge", "s"]))).toMatchObject([
        {
          peers: [{ device: "core", name: "c1" }],
          link_peers: [{ device: "panel1", name: "F1" }],
          cable_path: "connected",
        },
        { peers: [], link_peers: [{ device: "panel2" }], cable_path: "incomplete" },
        { peers: [{ device: "core", name: "c3" }], circuit: "C-1", cable_path: "connected" },
        { peers: [], circuit: "C-2", provider_network: "mpls", cable_path: "connected" },
        { peers: [], circuit: "C-3", cable_path: "incomplete" },
        { peers: [{ device: "s", member: "s-2", name: "g2" }], cable_path: "inactive" },
      ]);
      const alone = await read("edge");
      expect(portsOf(alone)).toHaveProperty("5.peers", [{ device: "s-vc", member: "s-2", name: "g2" }]);
      const token = await at.token({ ...VIEWS, "dcim.device": [edge] });
      expect(newlyHidden(alone, await read("edge", { token }))).toMatchObject([{ before: 1, hidden: true }]);
    });

    test("case 331: tagged-all stands for the available VLANs, which are unknown without the permission", async () => {
      await at.vlan(20);
      await at.port(await at.device("r"), "e1", { mode: "tagged-all", untagged_vlan: await at.vlan(10) });
      expect((await read("r")).devices[0]?.variables).toMatchObject({
        netbox_interfaces: [{ mode: "tagged-all", untagged_vlan: 10, tagged_vlans: [] }],
        netbox_vlans: [{ vid: 10 }],
        netbox_all_vlans: [{ vid: 10 }, { vid: 20 }],
      });
      const { devices, leftOut } = await read("r", { token: await at.token(VIEWS) });
      expect(devices[0]?.variables).not.toHaveProperty("netbox_all_vlans");
      expect(leftOut).toMatchObject([{ path: "netbox_all_vlans" }]);
    });

    test("a q-in-q port has its service VLAN", async ({ skip }) => {
      if (/^4\.[01]\./u.test(real ? String((await lab.get("status/"))["netbox-version"]) : ""))
        skip("needs NetBox 4.2");
      await at.port(await at.device("r"), "e1", { mode: "q-in-q", qinq_svlan: await at.vlan(900) });
      expect((await read("r")).devices[0]?.variables).toMatchObject({
        netbox_interfaces: [{ mode: "q-in-q", qinq_svlan: 900 }],
        netbox_vlans: [{ vid: 900 }],
      });
    });

    test("a member, interface or address that a permission hides is noticed at the first read", async () => {
      const { first, second } = await at.stack("s");
      const port = await at.port(first, "g1");
      await at.address(port, "198.51.100.0/31");
      await at.port(second, "g2");
      const limited = async (views: object) => read("s", { token: await at.token({ ...VIEWS, ...views }) });
      await expect(limited({ "dcim.device": [first] })).rejects.toThrow('virtual chassis "s-vc" (1 of 2)');
      const partial = await limited({ "dcim.interface": [port], "ipam.ipaddress": [lab.ids.address] });
      expect(newlyHidden(undefined, partial)).toMatchObject([{ kind: "interfaces or addresses of s", before: 2 }]);
      expect(newlyHidden(partial, partial)).toEqual([]);
    });
  });
}
