/** What is hidden of a tree whose secrets are fingerprints already. */
import { type HiddenTest, hiddenTest } from "../../../analysis/query/query-model.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { mayContain } from "../../../model/packed-entries.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { type Children, type DataNode, type DataTree, childrenOf, hasChildren } from "../../../model/tree.ts";
import { plainValue } from "../../../model/value.ts";
import { type DeviceProfile, isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { possibleSecrets } from "../../../plan/device/secrets/possible-secrets.ts";
import { secretReturnOf } from "../../../plan/device/secrets/secret-rule.ts";
import { REDACTED } from "../../../services/compile/secret-parameters.ts";

/**
 * People see every value that is stored in clear text. An exported file lacks those that look like secrets, because Git
 * never forgets. An agent also sees only those that a query would return.
 */
export type Audience = "person" | "file" | "agent";

export interface ShownTree {
  readonly tree: DataTree;
  /** The schema paths of the lists and anydata that it lacks. */
  readonly hidden: readonly string[];
}

export function shownTree(tree: DataTree, profile: DeviceProfile, audience: Audience): ShownTree {
  // An opaque secret has another fingerprint at each read, which says nothing.
  const isOpaque = (node: DataSchemaNode): boolean => secretReturnOf(profile.quirks.secrets, node) === "opaque";
  const isSecret = (node: DataSchemaNode): boolean => isSecretLeaf(profile, node);
  const isHidden = hiddenFrom(audience, tree, profile);
  const mayChange = mayContain((node) => isSecret(node) || isHidden(node));
  const hidden = new Set<string>();

  function shown(node: DataNode): readonly DataNode[] {
    if (node.kind === "leaf" || node.kind === "leaf-list-entry") {
      if (isOpaque(node.schema)) return [{ ...node, value: plainValue("string", "secret") }];
      const isClearSecret = node.value.kind === "plain" && isHidden(node.schema);
      return [isClearSecret ? { ...node, value: plainValue("string", REDACTED) } : node];
    }
    if (isHidden(node.schema)) {
      hidden.add(node.schema.schemaPath);
      return [];
    }
    return [hasChildren(node) && mayChange(node) ? { ...node, children: shownIn(node.children) } : node];
  }
  function shownIn(children: Children): Children {
    return childrenOf([...children.values()].flatMap(shown));
  }
  return { tree: { ...tree, roots: shownIn(tree.roots) }, hidden: [...hidden] };
}

function hiddenFrom(audience: Audience, tree: DataTree, profile: DeviceProfile): HiddenTest {
  // The dialect of a CLI device has made that guess already.
  const guesses = audience !== "person" && dialectOf(tree.schema) === undefined;
  const suspects = new Set(guesses ? possibleSecrets(tree, profile) : []);
  const isSuspect = ({ schemaPath }: DataSchemaNode): boolean => suspects.has(schemaPath);
  // A key has no fingerprint. It is in a version if a secret rule was added after the read.
  const hasSecretKey: HiddenTest = (node) =>
    node.kind === "list" && node.keys.some((key) => isSuspect(key) || isSecretLeaf(profile, key));
  const isUnqueried: HiddenTest = audience === "agent" ? hiddenTest({ schema: tree.schema, profile }) : () => false;
  return (node) => isSuspect(node) || hasSecretKey(node) || isUnqueried(node);
}
