/** The anchors and aliases of a YAML document. */
import { type Alias, type Node, type YAMLMap, isAlias, isMap, isNode, isPair, isScalar, isSeq, visit } from "yaml";
import type { FieldPath } from "../data/document-data.ts";

export interface AliasUse {
  /** The alias, or the map that merges it. */
  readonly node: Alias | YAMLMap;
  readonly path: FieldPath;
  /** A later alias has the same name. */
  readonly isFollowed: boolean;
}

/** The name of the first alias that no anchor precedes. */
export function lostAnchor(root: Node): string | undefined {
  const anchors = new Set<string | undefined>();
  let lost: string | undefined;
  visit(root, (_, node) => {
    if (isAlias(node) && !anchors.has(node.source)) lost ??= node.source;
    else if (isNode(node)) anchors.add(node.anchor);
  });
  return lost;
}

export function firstUse(root: Node, name: string): AliasUse | undefined {
  const uses = usesBelow(root, name, []);
  return uses[0] && { ...uses[0], isFollowed: uses.length > 1 };
}

function usesBelow(node: unknown, name: string, path: FieldPath): readonly Omit<AliasUse, "isFollowed">[] {
  if (isAlias(node)) return node.source === name ? [{ node, path }] : [];
  if (isSeq(node)) return node.items.flatMap((item, at) => usesBelow(item, name, [...path, at]));
  if (!isMap(node)) return [];
  return node.items.filter(isPair).flatMap(({ key, value }) => {
    const step = isScalar(key) ? (key.source ?? "") : "";
    const uses = usesBelow(value, name, [...path, step]);
    return step === "<<" && uses.length > 0 ? [{ node, path }] : uses;
  });
}
