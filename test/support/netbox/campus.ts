/** Fills a new site with stacks, panels and circuits. Where versions differ, a body has the fields of both. */
import type { End } from "./cables.ts";
import { type NetboxLab, unique } from "./lab.ts";

export type Campus = Awaited<ReturnType<typeof newCampus>>;

const end = (type: string, id: number): End => ({ object_type: type, object_id: id });

export async function newCampus(lab: NetboxLab) {
  const slug = unique("campus");
  const site = await lab.create("dcim/sites", { name: slug, slug });
  const vrf = await lab.create("ipam/vrfs", { name: slug, enforce_unique: false });
  const device = (name: string | null, more: object = {}) =>
    lab.create("dcim/devices", { ...lab.ids.common, site, name, ...more });
  const port = (owner: number, name: string, more: object = {}) =>
    lab.create("dcim/interfaces", { device: owner, name, type: "1000base-t", ...more });
  const address = (on: number, text: string) =>
    lab.create("ipam/ip-addresses", {
      address: text,
      vrf,
      assigned_object_type: "dcim.interface",
      assigned_object_id: on,
    });
  return {
    slug,
    device,
    port,
    address,
    vlan: (vid: number) => lab.create("ipam/vlans", { site, vid, name: `v${vid}` }),
    /** Adds the management port me0 with the primary address. */
    async manage(owner: number, text: string): Promise<void> {
      const id = await address(await port(owner, "me0", { mgmt_only: true }), text);
      await lab.update("dcim/devices", owner, { primary_ip4: id });
    },
    /** The master NAME and the member NAME-2. */
    async stack(name: string) {
      const chassis = await lab.create("dcim/virtual-chassis", { name: `${name}-vc` });
      const first = await device(name, { virtual_chassis: chassis, vc_position: 1 });
      const second = await device(`${name}-2`, { virtual_chassis: chassis, vc_position: 2 });
      const setMaster = (master: number | null) => lab.update("dcim/virtual-chassis", chassis, { master });
      await setMaster(first);
      return { first, second, setMaster };
    },
    /** A number is an interface. */
    cable(a: End | number, b: End | number, status = "connected") {
      const [from, to] = [a, b].map((each) => [typeof each === "number" ? end("dcim.interface", each) : each]);
      return lab.create("dcim/cables", { a_terminations: from, b_terminations: to, status });
    },
    async panel(name: string): Promise<readonly [front: End, rear: End]> {
      const common = { device: await device(name), type: "8p8c" };
      const rear = await lab.create("dcim/rear-ports", { ...common, name: "R1" });
      const mapping = { rear_port: rear, rear_ports: [{ position: 1, rear_port: rear, rear_port_position: 1 }] };
      const front = await lab.create("dcim/front-ports", { ...common, name: "F1", ...mapping });
      return [end("dcim.frontport", front), end("dcim.rearport", rear)];
    },
    async circuit(cid: string, network?: string): Promise<readonly [End, End]> {
      const name = unique("carrier");
      const provider = await lab.create("circuits/providers", { name, slug: name });
      const type = await lab.create("circuits/circuit-types", { name, slug: name });
      const circuit = await lab.create("circuits/circuits", { cid, provider, type });
      const cloud = network && (await lab.create("circuits/provider-networks", { name: network, provider }));
      const here = { site, termination_type: "dcim.site", termination_id: site };
      const there = { provider_network: cloud, termination_type: "circuits.providernetwork", termination_id: cloud };
      const side = async (letter: string, at: object) =>
        end(
          "circuits.circuittermination",
          await lab.create("circuits/circuit-terminations", { circuit, term_side: letter, ...at }),
        );
      return [await side("A", here), await side("Z", cloud ? there : here)];
    },
    /** A token that may view only these types: all their rows, or those with the given ids. */
    async token(views: Readonly<Record<string, readonly number[] | "all">>): Promise<string> {
      const login = { username: unique("reader"), password: unique("Password1") };
      const users = [await lab.create("users/users", login)];
      for (const [type, ids] of Object.entries(views)) {
        const constraints = ids === "all" ? null : { id__in: ids };
        await lab.create("users/permissions", {
          name: unique(type),
          object_types: [type],
          actions: ["view"],
          constraints,
          users,
        });
      }
      const { key, token } = await lab.post("users/tokens/provision/", login);
      return lab.secretFile(login.username, token === undefined ? String(key) : `nbt_${key}.${token}`);
    },
  };
}
