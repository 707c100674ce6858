/** The values that devices have at the `inUse` paths of a pool. Matching needs no schema, so the commit guard can repeat it. */
import { withSlashes } from "../../codec/path/short-path.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { type Diagnostic, type SourcePosition, sourceError } from "../../model/diagnostic.ts";
import { type Item, isConfigured } from "../../model/item.ts";
import { parentPathText } from "../../model/path.ts";
import { scanPath } from "../../model/paths/spelled-path.ts";
import type { DesiredDevice } from "../desired-state.ts";
import {
  type Prefix,
  formatAddress,
  formatPrefix,
  networkOf,
  parseAddress,
  parsePrefix,
  sizeOf,
} from "../addresses/address.ts";
import type { Extent } from "./extent.ts";
import { type Span, overlaps, spanOf, spansIn } from "./span.ts";
import { type PathPattern, ANY_MODULE, keysOf, selects } from "../../model/paths/path-pattern.ts";
import { segmentsOf } from "../../model/paths/path-text.ts";

export type UsingDevice = Pick<DesiredDevice, "name" | "items" | "links">;

export interface Use {
  readonly span: Span;
  /** Set if `span` is the subnet of this host address. */
  readonly host?: Span | undefined;
  readonly device: string;
  readonly path: string;
  /** The service that owns the node, if exactly one does. */
  readonly owner: string | undefined;
}

function scanPattern(path: string): ReturnType<typeof scanPath> {
  return scanPath(withSlashes(path), "short");
}

export function patternOf(path: string): PathPattern {
  const scanned = scanPattern(path);
  return (scanned.kind === "ok" ? scanned.value.segments : []).map(({ qualifier = ANY_MODULE, name, predicate }) => {
    const node = { module: qualifier, name };
    if (predicate?.kind === "value") return { ...node, kind: "leaf-list-entry", value: predicate.value };
    return predicate?.kind === "keys" ? { ...node, kind: "entry", keys: predicate.keys } : { ...node, kind: "node" };
  });
}

export function pathSyntaxErrors(written: {
  readonly path: string;
  readonly position: SourcePosition;
}): readonly Diagnostic[] {
  const scanned = scanPattern(written.path);
  return (scanned.kind === "ok" ? [] : scanned.diagnostics).map(({ message, expected }) =>
    sourceError("pool-path", `inUse path ${written.path}: ${message}`, written.position, expected),
  );
}

const found = new WeakMap<DesiredDevice["items"], Map<string, readonly Omit<Use, "device" | "owner">[]>>();
const owners = new WeakMap<DesiredDevice["links"], ReadonlyMap<string, string | undefined>>();

/** Needs items and links that do not change any more. */
export function usesOn(device: UsingDevice, paths: readonly string[]): readonly Use[] {
  const { name, items } = device;
  const byPath = getOrCreate(found, items, () => new Map());
  return paths
    .flatMap((path) => getOrCreate(byPath, path, () => matches(items, patternOf(path))))
    .map((use) => ({ ...use, device: name, owner: ownerOf(device, use.path) }));
}

export function ownerOf({ links }: UsingDevice, path: string): Use["owner"] {
  return getOrCreate(owners, links, () => soleOwners(links)).get(path);
}

/** Those that concern the pool. A pool of single addresses inside a subnet numbers its hosts, so there only the address counts. */
export function usesIn(extent: Extent, uses: readonly Use[]): readonly Use[] {
  return uses.flatMap((use) => {
    const { first, last } = use.span;
    const numbersHosts = extent.step === 1n && first <= extent.first && extent.last <= last;
    const span = (numbersHosts ? use.host : undefined) ?? use.span;
    return overlaps(span, extent) ? [{ ...use, span }] : [];
  });
}

function soleOwners(links: DesiredDevice["links"]): ReadonlyMap<string, string | undefined> {
  const byPath = new Map<string, string | undefined>();
  for (const { path, service, relation, absent } of links)
    if (relation === "owns" && absent !== true) byPath.set(path, byPath.has(path) ? undefined : service);
  return byPath;
}

function matches(items: DesiredDevice["items"], pattern: PathPattern): readonly Omit<Use, "device" | "owner">[] {
  return valuesAt(items, pattern).flatMap(({ text, item }) => spansOf(text, item, items));
}

export function valuesAt(
  items: DesiredDevice["items"],
  pattern: PathPattern,
): readonly { readonly text: string; readonly item: Item }[] {
  // Few items pass this test, which costs far less than reading their paths. The last name may be that of a key.
  const names = pattern.map(({ name }) => name).reverse();
  return [...items.values()].flatMap(({ item }) => {
    const text = isConfigured(item) && names.every((name) => item.path.includes(name)) ? valueIn(item, pattern) : "";
    return text === undefined || text === "" ? [] : { text, item };
  });
}

export function spansOf(
  text: string,
  item: Item,
  items: DesiredDevice["items"],
): readonly Omit<Use, "device" | "owner">[] {
  const { path } = item;
  const keys = "value" in item ? undefined : keysOf(segmentsOf(path).at(-1));
  const isAddress = parseAddress(text.replace(/%.*/u, "")) !== undefined;
  const subnet = isAddress ? subnetOf(text, { path, keys }, items) : parsePrefix(text);
  if (subnet === undefined) return spansIn(text).map((span) => ({ span, path }));
  const address = spanOf(formatAddress(subnet));
  // A default route uses no address.
  const span = subnet.length === 0 ? address : spanOf(formatPrefix(subnet));
  const host = networkOf(subnet).value === subnet.value ? undefined : address;
  return span === undefined ? [] : [{ span, host, path }];
}

/** The value of a leaf, leaf-list entry or list key that the pattern selects. */
function valueIn(item: Item, pattern: PathPattern): string | undefined {
  const segments = segmentsOf(item.path);
  const fits = segments.every((segment, index) => selects(pattern[index], segment, keyFits));
  const [key, below] = pattern.slice(segments.length);
  if (!fits || below !== undefined) return undefined;
  if ("value" in item) return key === undefined && item.value.kind === "plain" ? item.value.text : undefined;
  const keys = keysOf(segments.at(-1));
  return (key === undefined && keys.length === 1 ? keys[0] : keys.find(({ name }) => name === key?.name))?.value;
}

/** An identity may be written without its module. */
function keyFits(wanted: string, found: string | undefined): boolean {
  return wanted === "*" || found?.toLowerCase() === wanted.toLowerCase() || found?.endsWith(`:${wanted}`) === true;
}

const LENGTH_NAMES = ["prefix-length", "prefix-len", "mask-length", "masklen", "netmask", "subnet-mask", "mask"];

interface AddressPlace {
  /** Of the leaf or list entry that has the address. */
  readonly path: string;
  /** Those of the entry. Undefined for a leaf. */
  readonly keys: readonly { readonly name: string; readonly value: string }[] | undefined;
}

/**
 * Most models keep the length of an address in a node of its own, which is recognised by its name.
 * Looks at the other keys, the leaves beside the address, and those in `config` beside it.
 */
function subnetOf(address: string, { path, keys }: AddressPlace, items: DesiredDevice["items"]): Prefix | undefined {
  const parent = keys === undefined ? parentPathText(path) : path;
  const leafAt = (at: string): string | undefined => {
    const item = items.get(at)?.item;
    return item?.kind === "leaf" && item.value.kind === "plain" ? item.value.text : undefined;
  };
  for (const name of LENGTH_NAMES) {
    const length =
      keys?.find((key) => key.name === name)?.value ??
      leafAt(`${parent}/${name}`) ??
      leafAt(`${parent}/config/${name}`);
    if (length !== undefined) return parsePrefix(`${address.replace(/%.*/u, "")}/${lengthOfNetmask(length) ?? length}`);
  }
  return undefined;
}

function lengthOfNetmask(text: string): string | undefined {
  const mask = parseAddress(text);
  if (mask === undefined) return undefined;
  const length = mask.value.toString(2).replaceAll("0", "").length;
  return mask.value + sizeOf({ ...mask, length }) === sizeOf({ ...mask, length: 0 }) ? String(length) : undefined;
}
