/** SR Linux before release 23 has a container for each address family, and a list for the local AS. */
import { expect, test } from "vitest";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { complianceOf } from "../../support/resources/laws/bgp-laws.ts";
import { valueOf } from "../../support/results.ts";

const FAMILIES = ["ipv4-unicast", "ipv6-unicast", "evpn"];
const BGP = "/network-instance[name='default']/protocols/bgp";
const NEIGHBOR = `${BGP}/neighbor[peer-address='192.0.2.1']`;
const POLICIES = `module srl_nokia-routing-policy {
  namespace "urn:example:policy"; prefix p;
  container routing-policy { list policy {
    key name; leaf name { type string; }
    container default-action { container accept { presence "accept"; } }
  } }
}`;

async function labWith(families: readonly string[], values: Record<string, unknown> = {}) {
  const containers = (defaultOf: (name: string) => string): string =>
    families.map((name) => `container ${name} { leaf admin-state { type string; ${defaultOf(name)} } }`).join(" ");
  const text = `module srl_nokia-network-instance {
    namespace "urn:example:instance"; prefix i;
    grouping session {
      leaf peer-as { type uint32; }
      leaf admin-state { type string; default enable; }
      leaf import-policy { type string; }
      leaf export-policy { type string; }
      list local-as { key as-number; leaf as-number { type uint32; } }
      ${containers(() => "")}
    }
    list network-instance {
      key name; leaf name { type string; }
      container protocols { container bgp {
        presence "BGP";
        leaf autonomous-system { type uint32; }
        ${containers((name) => `default ${name === "ipv4-unicast" ? "enable" : "disable"};`)}
        list group { key group-name; leaf group-name { type string; } uses session; }
        list neighbor {
          key peer-address; leaf peer-address { type string; } leaf peer-group { type string; } uses session;
        }
      } }
    }
  }`;
  const schema = valueOf(
    compileYang(
      [
        { name: "srl_nokia-network-instance.yang", text },
        { name: "srl_nokia-routing-policy.yang", text: POLICIES },
      ],
      { implement: "all", features: "all" },
    ),
  );
  const lab = new ResourceLab(schema);
  await lab.configure({
    [`${BGP}/autonomous-system`]: 65001,
    [`${BGP}/group[group-name='up']/peer-as`]: 65002,
    [`${NEIGHBOR}/peer-group`]: "up",
    ...values,
  });
  return { lab, result: complianceOf(lab, schema) };
}

test("case 348: a peer has the family that is active by default, and its adoption sends nothing", async () => {
  const { lab, result } = await labWith(FAMILIES);
  expect(result).toBe("fail");
  const [spec, before] = [[...lab.read("BGPPeer").found.values()][0]?.spec as object, lab.text()];
  expect(spec).toMatchObject({ addressFamilies: ["ipv4"] });
  await lab.put([resource("BGPPeer", "peer", spec)]);
  expect([lab.status("peer"), lab.text()]).toEqual(["consistent", before]);
});

test("case 348: an EVPN peer needs policies too, unless its group's local AS makes it internal", async () => {
  const evpn = { [`${NEIGHBOR}/ipv4-unicast/admin-state`]: "disable", [`${NEIGHBOR}/evpn/admin-state`]: "enable" };
  expect((await labWith(FAMILIES, evpn)).result).toBe("fail");
  const internal = { ...evpn, [`${BGP}/group[group-name='up']/local-as[as-number='65002']`]: undefined };
  expect((await labWith(FAMILIES, internal)).result).toBe("not-applicable");
});

test("case 348: families of an unknown form leave the peer unread", async () => {
  expect((await labWith(["inet"])).result).toBe("unknown");
});

test("a policy with a container for its result is unread", async () => {
  const { lab } = await labWith(FAMILIES, { "/routing-policy/policy[name='all']/default-action/accept": undefined });
  expect(lab.read("RoutingPolicy").unread).toMatchObject([{ name: "all" }]);
});
