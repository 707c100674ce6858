/** What Tenure comes in through, found in configurations of the two shapes that public modules have. */
import { describe, expect, it } from "vitest";
import { formatInstancePath } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { type ManagementAccess, type ManagementHints, findManagementPath } from "../../../plan/management-path.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { valueOf } from "../../support/results.ts";

/** One list of interfaces; VRFs, ACLs and groups of users in lists of their own. */
const flat = `module flat {
  yang-version 1.1;
  namespace "urn:tenure:test:flat";
  prefix f;
  container top {
    container interfaces {
      list interface {
        key "name";
        leaf name { type string; }
        leaf vrf { type leafref { path "/top/vrf/name"; } default "default"; }
        leaf mtu { type uint16; }
        container ipv4 { list address { key "ip"; leaf ip { type string; } leaf prefix-length { type uint8; } } }
        leaf-list ipv6 { type string; }
      }
    }
    list vrf { key "name"; leaf name { type string; } leaf-list member { type leafref { path "../../interfaces/interface/name"; } } }
    list acl { key "name"; leaf name { type string; } }
    list attachment {
      key "interface";
      leaf interface { type leafref { path "../../interfaces/interface/name"; } }
      leaf ingress { type leafref { path "../../acl/name"; require-instance false; } }
    }
    list user { key "name"; leaf name { type string; } leaf role { type string; } }
    list role { key "name"; leaf name { type string; } }
    list group { key "name"; leaf name { type string; } leaf-list member { type string; } }
    leaf router-id { type string; }
    leaf trap-source { type leafref { path "../interfaces/interface/name"; } }
    container management-interface {
      leaf enabled { type boolean; }
      container ipv4 { list address { key "ip"; leaf ip { type string; } } }
    }
  }
}`;

/** Keys that refer to a leaf of their own entry, units numbered within their interface. */
const nested = `module nested {
  yang-version 1.1;
  namespace "urn:tenure:test:nested";
  prefix n;
  container top {
    list interface {
      key "name";
      leaf name { type leafref { path "../config/name"; } }
      container config { leaf name { type string; } leaf enabled { type boolean; } }
      list unit {
        key "index";
        leaf index { type leafref { path "../config/index"; } }
        container config { leaf index { type uint32; } leaf address { type string; } }
      }
    }
    list instance {
      key "name";
      leaf name { type string; }
      list interface {
        key "id";
        leaf id { type string; }
        leaf interface { type leafref { path "/top/interface/name"; } }
        leaf unit { type leafref { path "/top/interface[name = current()/../interface]/unit/index"; } }
      }
    }
  }
}`;

const schemas = new Map(
  Object.entries({ flat, nested }).map(([name, text]) => [
    name,
    valueOf(compileYang([{ name, text }], { implement: "all", features: "all" })),
  ]),
);

function treeOf(module: "flat" | "nested", content: object): DataTree {
  const schema = schemas.get(module);
  if (schema === undefined) throw new Error(module);
  return jsonTree(schema, { [`${module}:top`]: content });
}

const access: ManagementAccess = { address: "198.51.100.7", user: "netops" };
const hints: ManagementHints = {
  userLeafs: ["/flat:top/flat:user/flat:name", "/flat:top/flat:group/flat:member", "/other:system/other:user"],
  softReferences: [{ from: "/flat:top/flat:user/flat:role", to: "/flat:top/flat:role/flat:name" }],
};

/** Paths below `top`, sorted, then what is missing. */
function wayInto(tree: DataTree, by: Partial<ManagementAccess> = {}): readonly string[] {
  const { paths, missing } = findManagementPath(tree, { ...access, ...by }, hints);
  return [
    ...paths.map((path) => formatInstancePath(path).replace(/^\/\w+:top\//u, "")).sort(),
    ...missing.map((each) => `no ${each}`),
  ];
}

describe("the way in", () => {
  const interfaces = {
    interface: [
      { name: "e0", vrf: "mgmt", ipv4: { address: [{ ip: "198.51.100.7", "prefix-length": 24 }] } },
      { name: "e1", vrf: "blue", ipv4: { address: [{ ip: "198.51.100.70", "prefix-length": 24 }] } },
    ],
  };
  const vrf = [{ name: "blue" }, { name: "default" }, { name: "mgmt" }];

  it("is the interface with the address, its VRF, what is bound to it, and the ACL there", () => {
    const tree = treeOf("flat", {
      interfaces,
      vrf,
      acl: [{ name: "in" }, { name: "other" }],
      attachment: [
        { interface: "e0", ingress: "in" },
        { interface: "e1", ingress: "other" },
      ],
    });
    expect(wayInto(tree)).toEqual([
      "acl[name='in']",
      "attachment[interface='e0']",
      "interfaces/interface[name='e0']",
      "vrf[name='mgmt']",
      "no user",
    ]);
  });

  it("is the entry of the user, the role that a convention names, and the groups that list the name", () => {
    const tree = treeOf("flat", {
      user: [
        { name: "netops", role: "admin" },
        { name: "guest", role: "viewer" },
      ],
      role: [{ name: "admin" }, { name: "viewer" }, { name: "netops" }],
      group: [
        { name: "wheel", member: ["root", "netops"] },
        { name: "none", member: ["guest"] },
      ],
    });
    expect(wayInto(tree)).toEqual(["group[name='wheel']", "role[name='admin']", "user[name='netops']", "no address"]);
  });

  it("leads through a VRF that nobody wrote, and through one that lists its interfaces, but not to their neighbours", () => {
    const [e0, e1] = interfaces.interface;
    const tree = treeOf("flat", {
      interfaces: { interface: [{ ...e0, vrf: undefined }, e1] },
      vrf: [{ name: "blue" }, { name: "default" }, { name: "mgmt", member: ["e0", "e1"] }],
    });
    expect(wayInto(tree)).toEqual([
      "interfaces/interface[name='e0']",
      "vrf[name='default']",
      "vrf[name='mgmt']",
      "no user",
    ]);
  });

  it("takes an address with its prefix length, and an IPv6 address in any spelling", () => {
    const tree = treeOf("flat", { interfaces: { interface: [{ name: "e0", ipv6: ["2001:DB8:0::7/64"] }] } });
    const found = ["interfaces/interface[name='e0']", "no user"];
    expect(wayInto(tree, { address: "2001:db8::7" })).toEqual(found);
    expect(wayInto(tree, { address: "2001:db8::7%eth0" })).toEqual(found);
    expect(wayInto(tree, { address: "2001:db8::70" })).toEqual(["no address", "no user"]);
  });

  it("is a container where the device has but one such interface", () => {
    const address = [{ ip: "198.51.100.7" }, { ip: "203.0.113.7" }];
    const tree = treeOf("flat", { "management-interface": { enabled: true, ipv4: { address } } });
    expect(wayInto(tree)).toEqual(["management-interface", "no user"]);
  });

  it("does not lead where the address is only mentioned; a leaf that names the interface counts alone", () => {
    const tree = treeOf("flat", { interfaces, vrf, "router-id": "198.51.100.7", "trap-source": "e0" });
    expect(wayInto(tree)).toEqual(["interfaces/interface[name='e0']", "trap-source", "vrf[name='mgmt']", "no user"]);
    expect(wayInto(treeOf("flat", { "router-id": "198.51.100.7" }))).toEqual(["no address", "no user"]);
  });

  it("is the whole interface where the address stands in a unit of it, and no unit of the same number elsewhere", () => {
    const unit = (address: string): object => ({ index: 0, config: { index: 0, address } });
    const tree = treeOf("nested", {
      interface: [
        { name: "e0", config: { name: "e0" }, unit: [unit("198.51.100.7/24")] },
        { name: "e1", config: { name: "e1" }, unit: [unit("203.0.113.7/24")] },
      ],
      instance: [
        { name: "mgmt", interface: [{ id: "e0.0", interface: "e0", unit: 0 }] },
        { name: "blue", interface: [{ id: "e1.0", interface: "e1", unit: 0 }] },
      ],
    });
    expect(wayInto(tree)).toEqual(["instance[name='mgmt']/interface[id='e0.0']", "interface[name='e0']", "no user"]);
  });

  it("says what it does not find: a translated address, a name that nobody resolved, a user of a directory", () => {
    const tree = treeOf("flat", { interfaces, vrf, user: [{ name: "local" }] });
    expect(wayInto(tree, { address: "192.0.2.1" })).toEqual(["no address", "no user"]);
    expect(wayInto(tree, { address: undefined })).toEqual(["no address", "no user"]);
  });
});
