/** References to interfaces. */
import { IP_VERSIONS, ipVersionOf } from "../../kinds/fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";

export const INTERFACES = "ietf-interfaces:interfaces";

export function requireInterface(root: ConfigNode, name: string): void {
  root.at(`${INTERFACES}/interface`, name).require(`interface ${name}`, "type");
}

/** The address of the source interface that all these entries have, if it identifies that interface. */
export function commonSource(root: ConfigNode, entries: readonly ConfigNode[], leaf: string): string | undefined {
  const names = new Set(entries.map((each) => each.value(leaf)));
  const [name] = names;
  return names.size !== 1 || name === undefined ? undefined : sourceAddressOf(root, name);
}

export function sourceAddressOf(root: ConfigNode, name: string): string | undefined {
  const port = root.at(`${INTERFACES}/interface`, name);
  const address = IP_VERSIONS.flatMap((version) => port.entries(`${version}/address`))[0]?.key;
  return address !== undefined && holderOf(root, address)?.key === name ? address : undefined;
}

function holderOf(root: ConfigNode, address: string): ConfigNode | undefined {
  return root
    .entries(`${INTERFACES}/interface`)
    .find((each) => each.at(`${ipVersionOf(address)}/address`, address).exists());
}

/** The name of the interface that has this address. */
export function sourceInterface(root: ConfigNode, address: string | undefined): string | undefined {
  if (address === undefined) return undefined;
  const port = holderOf(root.for("sourceAddress"), address);
  if (port === undefined) root.for("sourceAddress").at(INTERFACES).waitFor(`an interface with address ${address}`);
  port?.dependOn("", "type");
  return port?.key;
}
