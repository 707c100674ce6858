/** Merges the findings of many devices into named documents, and these into files that one `service put` accepts. */
import { compareText } from "../../model/compare-text.ts";
import type { SelectableDevice } from "../../model/device-selector.ts";
import { appendTo, getOrCreate, grouped } from "../../model/grouped.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { documentText } from "./document-text.ts";
import { type ExactSelector, exactSelector } from "./exact-selector.ts";
import type { Findings, Proved, Skipped, Subject, UnreadField, Draft } from "./findings.ts";
import { type OmittedNode, obstacleComment, omittedComment } from "./omitted-comment.ts";

export interface DeviceFindings extends Findings {
  readonly device: string;
}

export interface DiscoveredService extends Subject, Pick<Draft, "obstacles"> {
  readonly service: string;
  readonly targets: readonly string[];
  /** Selects exactly the targets of a shared service. */
  readonly selector?: string;
  /** The configuration in the object that no document states. Absent if there is none. */
  readonly omitted?: readonly OmittedNode[];
}

export interface DiscoveredFile {
  /** Relative, with `/`. */
  readonly path: string;
  readonly text: string;
  readonly services: readonly DiscoveredService[];
}

export interface Discovery {
  readonly files: readonly DiscoveredFile[];
  /** The subdirectories to put one by one. Empty if one submission takes all files. */
  readonly parts: readonly string[];
  readonly skipped: readonly OnDevices<Skipped>[];
  readonly unreadFields: readonly OnDevices<UnreadField>[];
}

type OnDevices<T> = T & { readonly devices: readonly string[] };

export interface SubmissionLimits {
  readonly characters: number;
  readonly documents: number;
  readonly nodes: number;
  readonly fileCharacters: number;
}

export interface Layout {
  /** All devices, also those that were not searched. Without it no selector is found. */
  readonly inventory?: readonly SelectableDevice[] | undefined;
  /** Use the selectors as targets. By default they are offered in comments. */
  readonly selectors?: boolean | undefined;
  readonly sharePorts?: boolean | undefined;
  /** A device gets a file for each kind, so that a search for other kinds can write to the same directory. */
  readonly byKind?: boolean;
  /** Such a file is continued in the next one. Its objects are owned, so they are not found again. */
  readonly isAdopted?: (path: string) => boolean;
  readonly limits?: SubmissionLimits;
}

/** Ports are changed one at a time, however alike they are today. */
const PORT_KINDS: ReadonlySet<string> = new Set(["Interface", "LAG"]);

/** The compiler also counts nodes that a resource yields twice. A file has fewer YAML tokens than characters. */
const LIMITS: SubmissionLimits = {
  characters: SERVICE_LIMITS.characters,
  documents: SERVICE_LIMITS.documents,
  nodes: SERVICE_LIMITS.submissionItems / 2,
  fileCharacters: 250_000,
};
const SEPARATOR = "---\n";
const NAME_LENGTH = 63;

interface Merged {
  readonly draft: Proved;
  readonly targets: string[];
  /** The devices, by path. */
  readonly omitted: Map<string, string[]>;
  nodes: number;
}

interface Named extends Merged {
  readonly service: string;
  readonly selector: ExactSelector | undefined;
}

interface Written {
  readonly summary: DiscoveredService;
  /** The path of its file, without the extension. */
  readonly stem: string;
  readonly text: string;
  readonly nodes: number;
}

/** The result does not depend on the order of `devices`. `taken` are the names of existing services. */
export function mergeFindings(
  devices: readonly DeviceFindings[],
  taken: Iterable<string>,
  layout: Layout = {},
): Discovery {
  const { limits = LIMITS, inventory = [] } = layout;
  const sorted = [...devices].sort((a, b) => compareText(a.device, b.device));
  const documents = named(merged(sorted, layout), taken, inventory)
    .map((each) => written(each, layout))
    .sort((a, b) => compareText(a.stem, b.stem));
  const parts = chunks(documents, [
    [() => 1, limits.documents],
    [sizeOf, limits.characters],
    [({ nodes }) => nodes, limits.nodes],
  ]);
  const folders = parts.length > 1 ? parts.map((_, index) => `part-${String(index + 1)}`) : [];
  const files = parts.flatMap((part, index) => filesOf(part, folders[index], layout));
  return {
    files,
    parts: folders,
    skipped: onDevices(sorted, ({ skipped }) => skipped),
    unreadFields: onDevices(sorted, ({ unreadFields = [] }) => unreadFields),
  };
}

/** Equal findings of several devices are listed once. */
function onDevices<T extends object>(
  devices: readonly DeviceFindings[],
  select: (findings: Findings) => readonly T[],
): OnDevices<T>[] {
  const all = new Map<string, T & { readonly devices: string[] }>();
  for (const findings of devices)
    for (const each of select(findings)) {
      const entry = getOrCreate(all, JSON.stringify(each), () => ({ ...each, devices: [] }));
      if (entry.devices.at(-1) !== findings.device) entry.devices.push(findings.device);
    }
  return [...all.values()];
}

function merged(
  devices: readonly DeviceFindings[],
  { limits = LIMITS, sharePorts = false }: Layout,
): readonly Merged[] {
  const all: Merged[] = [];
  const open = new Map<string, Merged>();
  for (const { device, proved } of devices)
    for (const draft of proved) {
      const key = draft.head + draft.body;
      let group = open.get(key);
      if (!group || group.nodes + draft.nodes > limits.nodes || group.targets.length === SERVICE_LIMITS.targets) {
        group = { draft, targets: [], omitted: new Map(), nodes: 0 };
        if (sharePorts || !PORT_KINDS.has(draft.kind)) open.set(key, group);
        all.push(group);
      }
      group.targets.push(device);
      group.nodes += draft.nodes;
      for (const path of draft.omitted ?? []) appendTo(group.omitted, path, device);
    }
  return all;
}

/**
 * `KIND-OBJECT`, then the device if there is only one. A shared object with variants gets its selector's label values instead.
 * A number follows if the name is still taken; the service with the most devices chooses first.
 */
function named(
  groups: readonly Merged[],
  taken: Iterable<string>,
  inventory: readonly SelectableDevice[],
): readonly Named[] {
  const used = new Set(taken);
  const numbers = new Map<string, number>();
  const selectors = new Map<string, { readonly selector: ExactSelector | undefined }>();
  const baseOf = ({ draft }: Merged): string => slug(`${draft.kind} ${draft.name}`);
  const byBase = grouped(groups, baseOf);
  return [...groups]
    .sort((a, b) => b.targets.length - a.targets.length)
    .map((group) => {
      const { targets } = group;
      const base = baseOf(group);
      const { selector } = getOrCreate(selectors, targets.join(" "), () => ({
        selector: targets.length > 1 ? exactSelector(targets, inventory) : undefined,
      }));
      const hasVariants = byBase.get(base)?.length !== 1 || used.has(base);
      const labels = hasVariants ? (selector?.values ?? []).filter((value) => !targets.includes(value)) : [];
      const scope = slug((targets.length === 1 ? targets : labels).join(" ")).slice(0, 30);
      const withEnd = (end: string): string => slug(base.slice(0, NAME_LENGTH - end.length) + end);
      const first = withEnd(`-${scope}`);
      let [service, number] = [first, numbers.get(first) ?? 1];
      while (used.has(service)) service = withEnd(`-${scope}-${String(++number)}`);
      numbers.set(first, number);
      used.add(service);
      return { ...group, service, selector };
    });
}

function written({ draft, service, targets, selector, nodes, omitted: byPath }: Named, layout: Layout): Written {
  const { kind, name, obstacles } = draft;
  const omitted = [...byPath].map(([path, devices]) => ({ path, devices }));
  const document =
    selector !== undefined && layout.selectors === true
      ? documentText(draft, service, [selector.text])
      : documentText(draft, service, targets, selector?.text);
  // Some file systems ignore case, and a dot could make it the continuation of another file.
  const device = (targets[0] ?? "").toLowerCase().replace(/[^\w-]/gu, "_");
  return {
    summary: {
      service,
      kind,
      name,
      targets,
      ...(selector && { selector: selector.text }),
      ...(obstacles && { obstacles }),
      ...(omitted.length > 0 && { omitted }),
    },
    stem:
      targets.length > 1
        ? `shared/${slug(kind)}`
        : `devices/${device}${layout.byKind === true ? `-${slug(kind)}` : ""}`,
    text: obstacleComment(draft) + omittedComment(omitted, targets) + document,
    nodes,
  };
}

function filesOf(
  part: readonly Written[],
  folder: string | undefined,
  { limits = LIMITS, isAdopted }: Layout,
): DiscoveredFile[] {
  return [...grouped(part, ({ stem }) => stem)].flatMap(([stem, documents]) => {
    let number = 0;
    const nextPath = (): string => {
      number += 1;
      const path = `${folder === undefined ? "" : `${folder}/`}${stem}${number === 1 ? "" : `.${String(number)}`}.yaml`;
      return isAdopted?.(path) === true ? nextPath() : path;
    };
    return chunks(documents, [[sizeOf, limits.fileCharacters]]).map((chunk) => ({
      path: nextPath(),
      text: chunk.map(({ text }) => text).join(SEPARATOR),
      services: chunk.map(({ summary }) => summary),
    }));
  });
}

function sizeOf({ text }: Written): number {
  return text.length + SEPARATOR.length;
}

/** Consecutive runs in which the sum of each measure stays within its limit. */
function chunks<T>(all: readonly T[], measures: readonly (readonly [(each: T) => number, number])[]): T[][] {
  const runs: T[][] = [];
  let sums: number[] = [];
  for (const each of all) {
    sums = measures.map(([measure], index) => (sums[index] ?? Infinity) + measure(each));
    if (measures.some(([, limit], index) => (sums[index] ?? 0) > limit)) {
      runs.push([]);
      sums = measures.map(([measure]) => measure(each));
    }
    runs.at(-1)?.push(each);
  }
  return runs;
}

function slug(text: string): string {
  return text
    .replace(/^(?:BGP|EVPN|ASPath|Static|Prefix|Routing|Community)\w+/u, (kind) =>
      kind.replace(/(?=[A-Z][a-z])/gu, "-"),
    )
    .toLowerCase()
    .replace(/[^a-z0-9]+/gu, "-")
    .replace(/^-|-$/gu, "");
}
