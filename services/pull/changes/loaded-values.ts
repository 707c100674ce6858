/**
 * A field may own a node that the device has, and yet not create it. That is enough for a pull, but the put after
 * `load --into` must write each value of the load. Such a value becomes a native setting.
 *
 *     load                                   field          it writes      native setting
 *     hold-time 30, keepalive-interval 10    holdTime: 30   hold-time 30   timers/keepalive-interval: 10
 */
import { isWithin, parentPathText, subtreeRoots } from "../../../model/path.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import { NATIVE } from "../../../resources/kinds/native.ts";
import { nativeSteps, scalar } from "../../../resources/mapping/native-subtrees.ts";
import { escapedSpec } from "../../discovery/resource-candidates.ts";
import type { DiscoveryTarget, ProofOptions } from "../../discovery/trials.ts";
import { familyFor } from "../../resources/device-family.ts";
import { type Data, type DataMap, member, withField } from "../data/document-data.ts";
import { ownedBy } from "./document-output.ts";
import type { Wording } from "./read-device.ts";

type Wordings = ReadonlyMap<string, readonly Wording[]>;

/** One device, without and with the load. */
type Loaded = Readonly<Record<"before" | "after", DiscoveryTarget>>;

/** `all` is by service. */
export async function withLoadedValues(all: Wordings, device: Loaded, options: ProofOptions): Promise<Wordings> {
  const values = addedValues(device);
  const holders = new Set([...values.keys()].map(holderOf));
  const touched = new Set(
    device.before.desired.links.flatMap(({ service, path }) => (isWithin(path, holders) ? service : [])),
  );
  const unlinked = { before: withoutLinks(device.before), after: withoutLinks(device.after) };
  const result = new Map(all);
  for (const service of touched) {
    const [best, ...others] = all.get(service) ?? [];
    if (best === undefined || member(best, "kind") === NATIVE) continue;
    result.set(service, [await completed(best, values, unlinked, options), ...others]);
  }
  return result;
}

/** By path: the leaves that the load creates, without secrets. */
function addedValues({ before, after }: Loaded): ReadonlyMap<string, Data> {
  const values = new Map<string, Data>();
  for (const [path, { item }] of after.desired.items) {
    if (item.kind !== "leaf" || item.value.kind !== "plain" || before.desired.items.has(path)) continue;
    values.set(path, item.value.type === "empty" || (escapedSpec(scalar(item.value.text)) as Data));
  }
  return values;
}

/** The innermost list entry, or else the parent. */
function holderOf(path: string): string {
  return subtreeRoots(path).find((each) => each.endsWith("]")) ?? parentPathText(path);
}

function withoutLinks(target: DiscoveryTarget): DiscoveryTarget {
  return { ...target, desired: { ...target.desired, links: [] } };
}

async function completed(
  document: DataMap,
  values: ReadonlyMap<string, Data>,
  { before, after }: Loaded,
  options: ProofOptions,
): Promise<DataMap> {
  const owned = await ownedBy(document, after, options);
  const own = [...values].filter(([path]) => owned?.has(path) === true);
  const written = own.length === 0 ? undefined : await ownedBy(document, before, options);
  if (written === undefined) return document;
  let result = document;
  for (const [path, value] of own)
    if (!written.has(path)) result = await withSetting(result, { path, value }, before, options);
  return result;
}

/** With the shortest path that reaches the node. Unchanged if none does. */
async function withSetting(
  document: DataMap,
  { path, value }: { readonly path: string; readonly value: Data },
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<DataMap> {
  const family = familyFor(target.schema, target.readRules)?.name ?? "";
  for (const spelling of spellingsOf(path, target)) {
    const candidate = withField(document, ["native", family, spelling], value) as DataMap;
    if ((await ownedBy(candidate, target, options))?.has(path) === true) return candidate;
  }
  return document;
}

/** From each list entry above the node, the innermost first, and then from the root. */
function spellingsOf(text: string, { schema, isSecret }: DiscoveryTarget): readonly string[] {
  const parsed = parseInstancePath(schema, text);
  if (parsed.kind === "error") return [];
  const { path } = parsed.value;
  const steps = nativeSteps(path, { schema, isSecret, isOmitted: () => false });
  if (steps === undefined) return [];
  const relative = path.flatMap(({ kind }, at) => (kind === "entry" ? steps.slice(at + 1).join("/") : []));
  return [...relative.reverse(), `/${steps.join("/")}`].map((each) => String(escapedSpec(each)));
}
