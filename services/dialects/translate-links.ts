/**
 * The links of services in another dialect. They equal what the services now compile to:
 *
 *     owns line[text='cost 5']           ->   owns cost = 5
 *     owns line[text='cost 10']          ->   owns the absence of cost           (10 is now a hidden default)
 *     owns line[text='peer a weight 3']  ->   owns peer[name='a']/weight = 3, and the group if it created the line
 *     absent line[text='cost 5']         ->   unchanged, because other values are allowed
 */
import { UNMATCHED } from "../../codec/cli/pattern.ts";
import type { LineMove, MovedLine } from "../../codec/cli/reread/move-line.ts";
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { formatInstancePath, listPathText, parentPathText } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { Value } from "../../model/value.ts";
import type { ExistedBefore, ServiceLink } from "../desired-state.ts";
import { linkText } from "../ownership/link-index.ts";
import { absencePath, enclosingList } from "./text-paths.ts";
import type { Translation } from "./translation.ts";

/** By each earlier link, those that take its place. */
export type MovedLinks = ReadonlyMap<ServiceLink, readonly ServiceLink[]>;

/** What one service requires of the leafs, by earlier path. It differs from desired state if it was overridden. */
type Required = ReadonlyMap<string, Value>;

export function translateLinks(translation: Translation, links: readonly ServiceLink[]): MovedLinks {
  const moved = new Map<ServiceLink, readonly ServiceLink[]>();
  for (const own of grouped(links, ({ service, relation }) => `${relation} ${service}`).values()) {
    const required = new Map(own.flatMap(({ path, value }) => (value === undefined ? [] : [[path, value] as const])));
    const byList = grouped(own, ({ path }) => listPathText(path));
    const blocks = new Set(own.map(({ path }) => parentPathText(path)));
    for (const link of own) {
      const entries = link.exclusive === undefined ? [] : (byList.get(link.path) ?? []);
      const isPlace = link.relation === "owns" && blocks.has(link.path) && becomesPlace(translation.move(link.path));
      const translated = translateLink(translation, isPlace ? { ...link, implied: true } : link, required);
      moved.set(link, [...translated, ...newClaims(translation, link, entries)]);
    }
  }
  return moved;
}

/** `lines` state a block only for its position or its value. Otherwise it is the implied place of the lines in it. */
function becomesPlace(move: LineMove | undefined): boolean {
  if (move?.source?.pattern.isOrdered !== true || move.rest.length > 0) return false;
  return move.targets.every(({ pattern, step }) => !pattern.isOrdered && step.value === undefined);
}

/** One link for each key. A stated link takes precedence over an implied one, and a value over a default. */
export function distinctLinks(moved: MovedLinks): readonly ServiceLink[] {
  const weakness = ({ implied, absent }: ServiceLink): number => Number(implied) + Number(absent === true);
  const distinct = new Map<string, ServiceLink>();
  for (const link of [...moved.values()].flat().sort((a, b) => weakness(a) - weakness(b)))
    getOrCreate(distinct, linkText(link), () => link);
  return [...distinct.values()];
}

function translateLink(translation: Translation, link: ServiceLink, required: Required): readonly ServiceLink[] {
  const move = translation.move(link.path, required);
  if (move?.source === undefined) return [link];
  const links = move.targets.flatMap((target): readonly ServiceLink[] => {
    if (target.isDefault === true) return defaultLinks(link, move, target);
    if (keepsNodes(move, target))
      return [sameNodeLink(translation, link, move, target), ...groupLinks(link, move, target)];
    if (link.absent !== true) return [...lineLinks(translation, link, move, target), ...groupLinks(link, move, target)];
    const path = move.rest.length > 0 ? [...target.path, ...move.rest] : absencePath(target);
    return [{ ...link, path: formatInstancePath(path) }];
  });
  return links.filter(
    ({ path }) => path === link.path || parseInstancePath(translation.change.to.schema, path).kind === "ok",
  );
}

/** Does the line have the same nodes as before, perhaps in another block? */
function keepsNodes({ source }: LineMove, { pattern }: MovedLine): boolean {
  const earlier = source?.pattern;
  return earlier?.name === pattern.name && earlier.kind === pattern.kind && earlier.value?.name === pattern.value?.name;
}

/** No link can require that a line has any value but its default. */
function defaultLinks(link: ServiceLink, { source }: LineMove, { pathText: path }: MovedLine): readonly ServiceLink[] {
  if (link.absent === true) return source?.pattern.name === UNMATCHED ? [] : [{ ...link, path }];
  const { insert: _insert, kept: _kept, ...terms } = link;
  return [{ ...terms, path, absent: true, value: undefined, scope: "node", existedBefore: undefined, implied: false }];
}

function sameNodeLink(translation: Translation, link: ServiceLink, move: LineMove, target: MovedLine): ServiceLink {
  const path = formatInstancePath([...target.path, ...move.rest]);
  const node = link.value && translation.nodesOf(target).find((each) => each.path === path);
  return {
    ...link,
    path,
    value: node?.value ?? link.value,
    insert: target.pattern.isOrdered ? link.insert : undefined,
    existedBefore: valueBefore(translation, link, path),
  };
}

function lineLinks(
  translation: Translation,
  link: ServiceLink,
  move: LineMove,
  target: MovedLine,
): readonly ServiceLink[] {
  const isAddition = target.pattern.kind === "numbers" && target.step.value?.startsWith("add ") === true;
  // An unmatched line has its value in its path. A dependency on a named one need not require a value.
  const takesAnyValue = link.relation === "depends" && link.value === undefined && !isWholeText(move);
  return translation.nodesOf(target).map(({ path, value }): ServiceLink => {
    const moved = { ...link, path, insert: undefined, existedBefore: valueBefore(translation, link, path) };
    if (value !== undefined) return { ...moved, value: takesAnyValue ? undefined : value, scope: "node" };
    // Other services add to the same set.
    if (isAddition) return { ...moved, value, relation: "depends", scope: "node", existedBefore: undefined };
    return { ...moved, value, scope: target.pattern.kind === "numbers" ? "node" : link.scope };
  });
}

function isWholeText({ source }: LineMove): boolean {
  return source?.pattern.name === UNMATCHED && source.step.value === undefined;
}

/** The value to restore at `path`. A line that was a default did not exist. */
function valueBefore(translation: Translation, link: ServiceLink, path: string): ExistedBefore | undefined {
  const { existedBefore } = link;
  if (existedBefore === undefined) return undefined;
  const { since, value } = existedBefore;
  const { targets = [] } = translation.move(link.path, value && new Map([[link.path, value]])) ?? {};
  if (targets.some(({ isDefault }) => isDefault === true)) return undefined;
  const node = targets.flatMap((each) => translation.nodesOf(each)).find((each) => each.path === path);
  return { since, value: node === undefined && path === link.path ? value : node?.value };
}

/** The scope `node` deletes a new group with the service's line only if no other line is in it. */
function groupLinks(link: ServiceLink, { source }: LineMove, { parent, path }: MovedLine): readonly ServiceLink[] {
  const isNewGroup = parent.pattern.has.inline !== undefined && path.length > (source?.path.length ?? 0);
  const hasCreated = link.relation === "owns" && link.absent !== true && link.existedBefore === undefined;
  if (!isNewGroup || !hasCreated) return [];
  const group = formatInstancePath(parent.path);
  return [{ ...link, path: group, value: undefined, insert: undefined, scope: "node", implied: true }];
}

/** An exclusive list also covers the lists to which the service's entries moved. */
function newClaims(
  translation: Translation,
  claim: ServiceLink,
  entries: readonly ServiceLink[],
): readonly ServiceLink[] {
  const blocks = translation.move(parentPathText(claim.path))?.targets;
  const depth = blocks?.[0]?.path.length ?? 0;
  return entries
    .filter(({ absent }) => absent !== true)
    .flatMap(({ path }) => translation.move(path)?.targets ?? [])
    .flatMap(({ path }) => {
      const list = enclosingList(path, depth);
      return list === undefined ? [] : { ...claim, path: formatInstancePath(list) };
    });
}
