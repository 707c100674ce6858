/** The leaf that a device test changes. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { CLI_MODULE } from "../../codec/cli/pattern.ts";
import { type InstancePath, formatInstancePath, isAncestorPath } from "../../model/path.ts";
import type { DataSchemaNode, LeafSchema } from "../../model/schema.ts";
import { type DataTree, findNode, hasChildren, walkTree } from "../../model/tree.ts";
import { hasSecretName } from "../device/secrets/possible-secrets.ts";

/** Best first. */
const HARMLESS_NAMES = ["contact", "location", "description"];
/** Elsewhere these names may have an effect: the location of an image, the contact of a call-home profile. */
const SYSTEM_PARENT = /^(?:system|snmp|snmp-server|information)$/u;
const INTERFACE = /interface|ethernet|loopback|port|vlan/iu;
const MANAGEMENT = /mgmt|management|fxp|\b(?:em|me|ma)\d/iu;

export interface LeafChoice {
  readonly tree: DataTree;
  /** Nothing at or below these is chosen. */
  readonly managementPaths: readonly InstancePath[];
  readonly isOwned: (path: string) => boolean;
}

/** A free-text leaf under a node that exists. Of equals the last, because management usually comes first. */
export function chooseTestLeaf({ tree, managementPaths, isOwned }: LeafChoice): InstancePath | undefined {
  let best: { readonly path: InstancePath; readonly rank: number } | undefined;
  for (const { path: parent, node } of walkTree(tree)) {
    if (!hasChildren(node)) continue;
    for (const leaf of node.schema.children.values()) {
      const rank = HARMLESS_NAMES.indexOf(leaf.name);
      if (rank < 0 || rank > (best?.rank ?? rank) || !isFreeText(leaf)) continue;
      const path: InstancePath = [...parent, { kind: "node", module: leaf.module, name: leaf.name }];
      const text = formatInstancePath(path);
      const isHarmless =
        leaf.name === "description"
          ? parent.some(({ name }) => INTERFACE.test(name))
          : SYSTEM_PARENT.test(node.schema.name);
      const isManagement = MANAGEMENT.test(text) || managementPaths.some((each) => isAncestorPath(each, path));
      if (isHarmless && !isManagement && !isOwned(text)) best = { path, rank };
    }
  }
  return best?.path;
}

/** For a new lab router on Linux, which prints an interface only once it has a setting. */
export function loopbackDescription({ schema }: DataTree): InstancePath | undefined {
  const port = dialectOf(schema)?.root.children.get("interface");
  const [key] = port?.keys ?? [];
  if (port?.has.vanishes === undefined || key === undefined || !port.children.has("description")) return undefined;
  return [
    { kind: "entry", module: CLI_MODULE, name: port.name, keys: [{ name: key.name, value: "lo" }] },
    { kind: "node", module: CLI_MODULE, name: "description" },
  ];
}

function isFreeText(node: DataSchemaNode): node is LeafSchema {
  if (node.kind !== "leaf" || node.isKey || !node.config || node.status !== "current") return false;
  return node.type.kind === "string" && node.whens.length + node.musts.length + node.cases.length === 0;
}

/** Why a path that the user gave cannot be tested; undefined if it can. */
export function leafRefusal(tree: DataTree, path: InstancePath, node: DataSchemaNode | undefined): string | undefined {
  const text = formatInstancePath(path);
  if (node?.kind !== "leaf" || node.isKey || !node.config)
    return `${text} is not a configuration leaf, or is a list key`;
  if (hasSecretName(node)) return `${text} looks like a secret`;
  const entry = path.slice(0, path.map(({ kind }) => kind).lastIndexOf("entry") + 1);
  if (entry.length === 0 || findNode(tree, entry) !== undefined) return undefined;
  return `${formatInstancePath(entry)} does not exist, and a test creates no list entry`;
}
