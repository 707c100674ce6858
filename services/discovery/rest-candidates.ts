/** Native documents for the configuration that lies in no object and that no other document holds. */
import { grouped } from "../../model/grouped.ts";
import { isWithin, pathsAndAncestors } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import { NATIVE, type NativeSpec } from "../../resources/kinds/native.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { nativeSubtree } from "../../resources/mapping/native-subtrees.ts";
import { entryPath } from "../ownership/draft/list-order.ts";
import type { Survey } from "./survey.ts";
import { fieldText } from "./document-text.ts";
import { ON_REMOVE, escapedSpec } from "./resource-candidates.ts";
import { type AreaRules, areaName, areaOf, pathsDownTo } from "./rest-areas.ts";
import type { Candidate } from "./trials.ts";

export interface Claims {
  /** The subtrees of objects. */
  readonly subtrees: ReadonlySet<string>;
  /** The node lies in such a subtree, but is no part of the object. */
  readonly isStray?: (path: string) => boolean;
  /** The nodes that other discovered documents write. */
  readonly written: ReadonlySet<string>;
  /** The nodes that services own. */
  readonly owned: ReadonlySet<string>;
}

/** One for each area that has an unclaimed value. */
export function restCandidates(survey: Survey, { subtrees, isStray, written, owned }: Claims): Candidate[] {
  const { target, source, values, schemaOf, withheld } = survey;
  const outside = [...target.desired.items.values()]
    .flatMap(({ item }) => (item.kind === "order" ? [] : item.path))
    .filter((path) => (!isWithin(path, subtrees) || isStray?.(path) === true) && withheld(path) === undefined);
  const isFree = (path: string): boolean => !written.has(path) && !owned.has(path);
  if (!outside.some((path) => values.has(path) && isFree(path))) return [];

  const shared = pathsAndAncestors([...subtrees, ...written]);
  const rules: AreaRules = { family: source.family, schemaOf, isShared: (entry) => shared.has(entry) };
  const areas = grouped(outside, (path) => areaOf(path, rules));
  const occupied = pathsAndAncestors([...shared, ...owned, ...areas.keys()]);
  return [...areas].flatMap(([area, paths]) => {
    const free = paths.filter(isFree);
    if (!free.some((path) => values.has(path))) return [];
    // A Native resource is identified by its first path, which a service may have taken.
    const isTaken = paths.some((path) => owned.has(path));
    const roots = isTaken ? new Set(free.flatMap((path) => highestOutside(path, occupied))) : rootsOf(area, survey);
    const stated = subtreesOf([...roots], pathsAndAncestors(free), survey);
    return stated.length === 0 ? [] : restCandidate(area, areaName(area, source.family), stated);
  });
}

/** A subtree cannot be a whole list, so each entry is one, in the list's order. */
function rootsOf(area: string, { target }: Survey): readonly string[] {
  const item = target.desired.items.get(area)?.item;
  return item?.kind === "order" ? item.order.map((key) => entryPath(area, key)) : [area];
}

function highestOutside(path: string, occupied: ReadonlySet<string>): string | [] {
  return pathsDownTo(path).find((step) => !occupied.has(step)) ?? [];
}

function subtreesOf(roots: readonly string[], nodes: ReadonlySet<string>, survey: Survey): NativeSpec["subtrees"] {
  const { schema, isSecret } = survey.target;
  const mapping = newMapping(survey.source.config, true);
  const reading = { schema, isSecret, isOmitted: (path: string) => !nodes.has(path) };
  return roots.flatMap((text) => {
    const parsed = parseInstancePath(schema, text);
    if (parsed.kind === "error" || !nodes.has(text)) return [];
    const node = new ConfigNode(mapping, { path: parsed.value.path, text, schema: survey.schemaOf(text) });
    return nativeSubtree(node, reading) ?? [];
  });
}

function restCandidate(area: string, name: string, subtrees: NativeSpec["subtrees"]): Candidate {
  return {
    kind: NATIVE,
    name,
    nodes: [],
    area,
    obstacles: ["no kind covers it"],
    head: fieldText("kind", NATIVE),
    body: ON_REMOVE + fieldText("spec", escapedSpec({ subtrees })),
  };
}
