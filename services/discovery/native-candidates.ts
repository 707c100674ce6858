/** Native documents for the objects that got no document of their own kind. */
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import type { Candidate } from "./trials.ts";
import { KINDS } from "../../resources/families.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { type NativeReading, nativeSubtree } from "../../resources/mapping/native-subtrees.ts";
import { ON_REMOVE, type PresentObject, type ResourceSource, escapedSpec } from "./resource-candidates.ts";
import { fieldText } from "./document-text.ts";
import { grouped } from "../../model/grouped.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { featureName } from "../../resources/effects/feature-effects.ts";

export interface Leftovers {
  /** Of all kinds, whether or not they could be read. */
  readonly objects: readonly PresentObject[];
  /** Those that need a document, with the reasons. */
  readonly wanted: ReadonlyMap<PresentObject, readonly string[]>;
  /** The nodes that other documents own. */
  readonly owned: ReadonlySet<string>;
  readonly isWithheld: (path: string) => boolean;
}

/** Such as MPLS. */
export function featureObjects({ family, config }: ResourceSource): PresentObject[] {
  const root = new ConfigNode(newMapping(config, true));
  const below = (nodes: readonly ConfigNode[], step: string): ConfigNode[] =>
    nodes.flatMap((node) =>
      node.at(step).schema?.kind === "list" ? node.entries(step) : node.exists(step) ? node.at(step) : [],
    );
  return Object.entries(family.nativeFeatures ?? {}).flatMap(([kind, paths]) =>
    paths
      .flatMap((path) => path.split("/").reduce(below, [root]))
      .map((node) => ({ kind, name: featureName(node.path), nodes: [node] })),
  );
}

export function nativeCandidates(
  { objects, wanted, owned, isWithheld }: Leftovers,
  device: Omit<NativeReading, "isOmitted">,
): Candidate[] {
  const entries = new Set(objects.map(({ nodes }) => nodes[0]?.text));
  const users = grouped(
    objects.flatMap(({ nodes }) => nodes),
    ({ text }) => text,
  );
  const taken = new Set(owned);
  const reading = { ...device, isOmitted: (path: string) => entries.has(path) || taken.has(path) || isWithheld(path) };
  return [...wanted].flatMap(
    ([
      {
        kind,
        name,
        nodes: [entry, ...others],
      },
      obstacles,
    ]): Candidate | [] => {
      if (entry === undefined || taken.has(entry.text) || isWithheld(entry.text)) return [];
      // A peer also lists the nodes that it inherits.
      const isOwn = ({ key, text }: ConfigNode): boolean =>
        !taken.has(text) &&
        !isWithheld(text) &&
        users.get(text)?.length === 1 &&
        (kind !== "BGPPeer" || key === entry.key);
      const nodes = [entry, ...others.filter(isOwn)];
      const subtrees = nodes.flatMap((node) => nativeSubtree(node, reading) ?? []);
      if (subtrees.length === 0) return [];
      for (const { text } of nodes) taken.add(text);
      const spec = fieldText("spec", escapedSpec({ subtrees }));
      const isWhole = KINDS.get(kind)?.isFilter === true;
      return {
        kind,
        name,
        nodes: nodes.map(({ text }) => text),
        obstacles,
        head: fieldText("kind", NATIVE),
        ...(isWhole
          ? { body: ON_REMOVE + fieldText("exclusive", true) + spec, fallback: ON_REMOVE + spec }
          : { body: ON_REMOVE + spec }),
      };
    },
  );
}
