/** Divides the configuration that no kind covers into areas, each of which becomes one Native document. */
import { CLI_MODULE } from "../../codec/cli/pattern.ts";
import { listPathText, localName } from "../../model/path.ts";
import { pathSegments, stepOf } from "../../model/paths/path-text.ts";
import { isUserOrdered } from "../../model/tree.ts";
import type { ModelFamily } from "../../resources/family.ts";
import { isModelRoot } from "../ownership/coverage.ts";
import type { SchemaFinder } from "./schema-finder.ts";

export interface AreaRules {
  readonly family: ModelFamily;
  readonly schemaOf: SchemaFinder;
  /** Other documents hold the entry, or something in it. */
  readonly isShared: (entry: string) => boolean;
}

/** In steps below the scope. */
const ENTRY_DEPTH = 3;
const CONTAINER_DEPTH = 2;

const IDENTITY_MODULE = /^[a-z]\w*-[\w-]+:(?=[A-Za-z])/u;

/**
 * The root of the area in which a node lies. Depths count from the node's scope: the innermost shared list entry above
 * it, or else the root of the model. The area is the first list entry below the scope, if that is near and stands alone.
 * Otherwise it is a container near the scope, or the scope itself. An ordered list at the top has neither, and is its own area.
 *
 *     /configuration/system/host-name                         /configuration/system
 *     /configuration/system/services/ssh/root-login           /configuration/system/services
 *     /configuration/firewall/policer[name='p']/then/discard  /configuration/firewall/policer[name='p']
 *     /configuration/system/tacplus-server[name='a']/port     /configuration/system, which keeps the servers' order
 *     /network-instance[name='default']/ip-forwarding/x       /network-instance[name='default']/ip-forwarding
 */
export function areaOf(path: string, rules: AreaRules): string {
  const steps = pathsDownTo(path);
  const object = steps.find((step) => isTemplate(step, rules.family) || isEntryOf(step, rules.family.objectLists));
  if (object !== undefined) return object;
  const scope = steps.map((step) => isScope(step, rules)).lastIndexOf(true);
  const below = steps.slice(scope + 1);
  const entry = below.slice(0, ENTRY_DEPTH).find((step) => rules.schemaOf(step)?.kind === "list");
  if (entry !== undefined && standsAlone(entry, rules)) return entry;
  if (entry !== undefined && entry === steps[0] && hasOwnOrder(entry, rules)) return listPathText(entry);
  let area = steps[scope];
  for (const step of below.slice(0, CONTAINER_DEPTH)) {
    const node = rules.schemaOf(step);
    // OpenConfig's `config` belongs to its parent.
    if (node?.kind !== "container" || node.name === "config") break;
    area = step;
    if (node.presence) break;
  }
  return area ?? steps[0] ?? path;
}

/** The path's ancestors from the top, and then the path. */
export function pathsDownTo(path: string): readonly string[] {
  let text = "";
  return pathSegments(path).map((segment) => (text += `/${segment}`));
}

/** Such as `system services` or `firewall policer gold`. An object that lies deep is named by its first and last step. */
export function areaName(area: string, { objectLists }: ModelFamily): string {
  const steps = pathSegments(area).map(stepOf);
  const all = steps.length > 1 && isModelRoot(steps[0]?.name ?? "") ? steps.slice(1) : steps;
  const isDeep = all.length > ENTRY_DEPTH && isEntryOf(area, objectLists);
  const named = isDeep ? [...all.slice(0, 1), ...all.slice(-1)] : all;
  const words = named.flatMap(({ name, keys }, at) => {
    const isWrapper = localName(name) === `${localName(named[at + 1]?.name ?? "")}s`;
    return isWrapper ? [] : [localName(name), ...keys.map(([, value]) => value.replace(IDENTITY_MODULE, ""))];
  });
  return words.filter((word) => word !== "").join(" ");
}

/** The path is an entry of one of the family's lists of templates. */
export function isTemplate(path: string, { templates }: ModelFamily): boolean {
  return isEntryOf(path, templates);
}

/** `lists` are paths without modules and keys. */
function isEntryOf(path: string, lists: readonly string[] | undefined): boolean {
  if (lists === undefined || !path.endsWith("]")) return false;
  const names = pathSegments(path).map((segment) => localName(stepOf(segment).name));
  return lists.includes(names.join("/"));
}

function isScope(step: string, { schemaOf, isShared }: AreaRules): boolean {
  const node = schemaOf(step);
  if (node?.kind === "list") return isShared(step);
  return node !== undefined && node.parent === undefined && isModelRoot(node.id);
}

/** The lines of a CLI device are ordered only because the device prints them so. */
function hasOwnOrder(entry: string, { schemaOf }: AreaRules): boolean {
  const list = schemaOf(entry);
  return list !== undefined && list.module !== CLI_MODULE && isUserOrdered(list);
}

/** Ordered or numbered entries stay together, as the rules of a filter must. */
function standsAlone(entry: string, { family, schemaOf }: AreaRules): boolean {
  const list = schemaOf(entry);
  if (list === undefined) return false;
  if (family.unorderedLists?.includes(list.name) === true) return true;
  const { keys } = stepOf(pathSegments(entry).at(-1) ?? "");
  return !isUserOrdered(list) && !keys.every(([, value]) => /^\d+$/u.test(value));
}
