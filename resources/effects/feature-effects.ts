/** Changes to the features that no kind covers, such as multihoming. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import { type InstancePath, localName } from "../../model/path.ts";
import { type Children, childrenIn, segmentOf } from "../../model/tree.ts";
import { listed } from "../spec-differences.ts";
import type { ConfigChange } from "./config-change.ts";

interface Changed {
  readonly path: InstancePath;
  readonly isRemoved: boolean;
}

export function featureEffects(change: ConfigChange): (CodedText & { paths: readonly InstancePath[] })[] {
  const { before, after } = change.trees;
  return Object.entries(change.side("before").family.nativeFeatures ?? {}).flatMap(([feature, subtrees]) =>
    subtrees
      .flatMap((subtree) => unshared(before.roots, after.roots, subtree.split("/").map(localName), []))
      .filter(({ path }) => change.changesAt(path))
      .map((each) => ({ ...featureText(change, feature, each), paths: [each.path] })),
  );
}

/** A change names its entries, as in ` at interface ae0.0`, but no other settings. */
function featureText(change: ConfigChange, feature: string, { path, isRemoved }: Changed): CodedText {
  const name = featureName(path);
  if (isRemoved) return coded("removed-feature", [name], `${name} (${feature}) is removed`);
  const entries = change.changedChildren(path).filter((child) => child.at(-1)?.kind === "entry");
  const names = entries.map((child) => featureName(child.slice(-1))).sort();
  const places = names.length === 0 ? "" : ` at ${listed(names)}`;
  return coded("changed-feature", [name, names], `${name} (${feature}) changes${places}`);
}

export function featureName(path: InstancePath): string {
  const keys = path.flatMap((step) => (step.kind === "entry" ? step.keys.map(({ value }) => value) : []));
  return [path.at(-1)?.name ?? "", ...keys].join(" ");
}

function unshared(
  before: Children,
  after: Children,
  [name, ...rest]: readonly string[],
  above: InstancePath,
): Changed[] {
  return [...before].flatMap(([key, node]) => {
    const other = after.get(key);
    if (node === other || node.schema.name !== name) return [];
    const path = [...above, segmentOf(node)];
    return rest.length === 0 ? { path, isRemoved: !other } : unshared(childrenIn(node), childrenIn(other), rest, path);
  });
}
