/** What is hidden of a tree whose secrets are fingerprints already. */
import { type HiddenTest, hiddenTest } from "../../../analysis/query/query-model.ts";
import { mayContain, mayMatch } from "../../../model/packed-entries.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { type Children, type DataNode, type DataTree, childrenOf, hasChildren, pathText } from "../../../model/tree.ts";
import { plainValue } from "../../../model/value.ts";
import { REDACTED } from "../../../model/redacted.ts";
import { type DeviceProfile, isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { SECRET_VALUE_MARK } from "../../../plan/device/secrets/possible-secrets.ts";
import { secretReturnOf } from "../../../plan/device/secrets/secret-rule.ts";

/** An agent sees only the values that a query would return. */
export type Audience = "person" | "agent";

export interface ShownTree {
  readonly tree: DataTree;
  /** The schema paths of the lists and anydata that it lacks. */
  readonly hidden: readonly string[];
}

export function shownTree(tree: DataTree, profile: DeviceProfile, audience: Audience): ShownTree {
  // An opaque secret has another fingerprint at each read, which says nothing.
  const isOpaque = (node: DataSchemaNode): boolean => secretReturnOf(profile.quirks.secrets, node) === "opaque";
  const isSecret = (node: DataSchemaNode): boolean => isSecretLeaf(profile, node);
  const isHidden: HiddenTest = audience === "agent" ? hiddenTest({ schema: tree.schema, profile }) : () => false;
  const mayChange = mayContain((node) => isSecret(node) || isHidden(node));
  const hidden = new Set<string>();

  function shown(node: DataNode): readonly DataNode[] {
    if (node.kind === "leaf" || node.kind === "leaf-list-entry") {
      if (isOpaque(node.schema)) return [{ ...node, value: plainValue("string", "secret") }];
      const isClearSecret = node.value.kind === "plain" && isHidden(node.schema);
      return [isClearSecret ? { ...node, value: plainValue("string", REDACTED) } : node];
    }
    if (isHidden(node.schema) || hasSecretKey(node, profile)) {
      hidden.add(node.schema.schemaPath);
      return [];
    }
    return [
      hasChildren(node) && (mayChange(node) || mayMatch(node, SECRET_VALUE_MARK))
        ? { ...node, children: shownIn(node.children) }
        : node,
    ];
  }
  function shownIn(children: Children): Children {
    return childrenOf([...children.values()].flatMap(shown));
  }
  return { tree: { ...tree, roots: shownIn(tree.roots) }, hidden: [...hidden] };
}

/** A key has no fingerprint. It is in a version if a secret rule was added after the read. */
function hasSecretKey(node: DataNode, profile: DeviceProfile): boolean {
  if (node.kind !== "entry") return false;
  const texts = node.keys.map(pathText);
  return node.schema.keys.some((key, at) => isSecretLeaf(profile, key, texts[at]));
}
