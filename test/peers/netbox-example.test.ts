/** examples/netbox/interfaces.yaml on each model family that has switch ports. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { ResourceLab } from "../support/resources/lab.ts";
import { compileSet } from "../support/resources/module-set.ts";
import { NAMING } from "../support/resources/samples.ts";

const EXAMPLE = readFileSync("examples/netbox/interfaces.yaml", "utf8").replace("role=access-switch", "r1");
const vlans = (...ids: number[]) => ids.map((vid) => ({ vid, name: `floor ${vid}` }));

for (const family of ["iosxe", "junos", "openconfig", "srlinux"] as const) {
  describePeer(family, missingSet(ciSet(family)), () => {
    test("case 331: each mode is mapped or refused", async () => {
      const { port: prefix, lag } = NAMING[family];
      const port = (number: number, more: object) => ({
        name: `${prefix}${number}`,
        type: "1000base-t",
        mode: "",
        tagged_vlans: [],
        ...more,
      });
      const nativeVlan = family === "iosxe" ? 1 : undefined;
      const metadata = { variables: {} };
      const lab = new ResourceLab(await compileSet(ciSet(family)), metadata);
      const withUplink = (uplink: object, used = vlans(10, 20)): string => {
        const ports = [
          port(1, uplink),
          port(2, { mode: "access", untagged_vlan: 10 }),
          port(3, { lag, mode: "tagged" }),
          port(0, { name: lag, type: "lag", mode: "tagged", tagged_vlans: [10] }),
        ];
        metadata.variables = { netbox_interfaces: ports, netbox_vlans: used, netbox_all_vlans: vlans(10, 20) };
        return EXAMPLE;
      };
      const specs = (kind: string) =>
        [...lab.read(kind).found.values()].map(({ spec }) => spec as Record<string, unknown>);
      const switchport = (name: string) => specs("Interface").find((each) => each.name === name)?.switchport;

      await lab.put(withUplink({ mode: "tagged", tagged_vlans: [20], untagged_vlan: 10 }));
      expect(switchport(`${prefix}1`)).toMatchObject({
        mode: "trunk",
        vlans: expect.arrayContaining([20]),
        nativeVlan: 10,
      });
      expect(switchport(`${prefix}2`)).toEqual({ mode: "access", vlan: 10 });
      expect(switchport(lag)).toEqual({ mode: "trunk", vlans: [10], nativeVlan });
      expect(specs("LAG")).toMatchObject([{ members: [`${prefix}3`] }]);
      for (const [mode, text] of [
        ["q-in-q", "has mode q-in-q"],
        ["tagged", "is tagged in NetBox, but has no VLANs"],
      ])
        expect((await lab.refusals(withUplink({ mode })))[0]?.message).toContain(`${prefix}1 ${text}`);

      const open = withUplink({ mode: "tagged-all", untagged_vlan: 10 }, vlans(10));
      if (family === "srlinux") expect((await lab.refusals(open))[0]?.message).toContain("all");
      else {
        await lab.put(open);
        expect(switchport(`${prefix}1`)).toEqual({ mode: "trunk", vlans: "all", nativeVlan: 10 });
        expect(specs("VLAN")).toMatchObject([{ id: 10 }, { id: 20 }]);
      }
      await lab.put(withUplink({ mode: "tagged", tagged_vlans: [20] }));
      expect(switchport(`${prefix}1`)).toEqual({ mode: "trunk", vlans: [20], nativeVlan });
      await lab.put(withUplink({ mode: "access", untagged_vlan: 20 }));
      expect(switchport(`${prefix}1`)).toEqual({ mode: "access", vlan: 20 });
    });
  });
}
