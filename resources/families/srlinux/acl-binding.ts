/** Newer releases bind filters to subinterfaces in `/acl/interface`, older ones in the subinterface. */
import { appendTo } from "../../../model/grouped.ts";
import type { AclSpec } from "../../kinds/acl.ts";
import { IP_VERSIONS } from "../../kinds/fields.ts";
import { splitName } from "../../kinds/interface.ts";
import type { Attached } from "../../mapping/acl-entries.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { INTERFACE, referredName, subinterfaceName, subinterfaceOf } from "./network.ts";
import { nameIn } from "./switchport.ts";

export const ACL = "srl_nokia-acl:acl";

/** By `VERSION NAME`. */
export function bindingsByFilter(root: ConfigNode): Map<string, Attached[]> {
  const holders: [string, ConfigNode][] = root.supports(`${ACL}/interface`)
    ? root.entries(`${ACL}/interface`).map((entry) => [referredName(entry), entry])
    : root
        .entries(INTERFACE)
        .flatMap((port) =>
          port.entries("subinterface").map((each): [string, ConfigNode] => [nameIn(port, each), each.at("acl")]),
        );
  const bindings = new Map<string, Attached[]>();
  for (const [subinterface, holder] of holders)
    for (const direction of ["in", "out"] as const)
      for (const version of IP_VERSIONS)
        for (const node of filtersAt(holder.at(`${direction}put`), version)) {
          appendTo(bindings, `${version} ${node.key}`, {
            at: { interface: subinterface.replace(/\.0$/u, ""), direction },
            node,
          });
        }
  return bindings;
}

function filtersAt(side: ConfigNode, version: string): ConfigNode[] {
  return [
    ...side.entries("acl-filter").filter(({ keys }) => keys[1] === version),
    ...side.entries(`${version}-filter`),
  ];
}

export function attachFilter(root: ConfigNode, filter: ConfigNode, { name, version, attach = [] }: AclSpec): void {
  const holders = new Map(
    attach.length > 0 ? root.entries(`${ACL}/interface`).map((each) => [referredName(each), each]) : [],
  );
  for (const { interface: given, direction } of attach) {
    const id = subinterfaceName(given);
    const subinterface = subinterfaceOf(root, id).require(`subinterface ${id}`);
    const isCentral = root.supports(`${ACL}/interface`);
    const side = (isCentral ? holderOf(root, id, holders.get(id)) : subinterface.at("acl")).at(`${direction}put`);
    const present = filtersAt(side, version).map(({ key }) => key);
    const isNew = !present.includes(name);
    if (isNew && present.length > 0)
      root.refuse(
        "InvalidArgument",
        "attach",
        `${id} has the ${direction}put filter ${present.join()}; detach it first`,
      );
    if (isCentral) side.at("acl-filter", name, version).create().item();
    else side.set(`${version}-filter`, name);
    // Most platforms cannot share one instance of an egress filter between subinterfaces.
    const instances = filter.effective("subinterface-specific");
    if (direction === "out" && (instances === "output-only" || (isNew && instances === "disabled")))
      filter.share("subinterface-specific", "output-only");
  }
}

function holderOf(root: ConfigNode, id: string, present: ConfigNode | undefined): ConfigNode {
  const { port, unit } = splitName(id);
  const holder = (present ?? root.at(`${ACL}/interface`, id)).share();
  for (const [leaf, value] of Object.entries({ interface: port, subinterface: unit }))
    if (present?.exists(`interface-ref/${leaf}`) !== false) holder.share(`interface-ref/${leaf}`, value);
  return holder;
}
