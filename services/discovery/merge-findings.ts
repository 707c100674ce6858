/** Merges the findings of many devices into named documents, and these into files that one `service put` accepts. */
import { compareText } from "../../model/compare-text.ts";
import { appendTo, getOrCreate, grouped } from "../../model/grouped.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { documentText } from "./document-text.ts";
import type { Findings, Proved, Skipped, Subject, UnreadField } from "./findings.ts";
import { type OmittedNode, omittedComment } from "./omitted-comment.ts";

export interface DeviceFindings extends Findings {
  readonly device: string;
}

export interface DiscoveredService extends Subject {
  readonly service: string;
  readonly targets: readonly string[];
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

interface Written extends Required<DiscoveredService> {
  readonly text: string;
  readonly nodes: number;
}

/** The result does not depend on the order of `devices`. `taken` are the names of existing services. */
export function mergeFindings(
  devices: readonly DeviceFindings[],
  taken: Iterable<string>,
  limits: SubmissionLimits = LIMITS,
): Discovery {
  const sorted = [...devices].sort((a, b) => compareText(a.device, b.device));
  const documents = named(merged(sorted, limits), taken);
  const parts = chunks(documents, [
    [() => 1, limits.documents],
    [sizeOf, limits.characters],
    [({ nodes }) => nodes, limits.nodes],
  ]);
  const folders = parts.length > 1 ? parts.map((_, index) => `part-${String(index + 1)}`) : [];
  const files = parts.flatMap((part, index) => filesOf(part, folders[index], limits));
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

function merged(devices: readonly DeviceFindings[], limits: SubmissionLimits): readonly Merged[] {
  const all: Merged[] = [];
  const open = new Map<string, Merged>();
  for (const { device, proved } of devices)
    for (const draft of proved) {
      const key = draft.head + draft.body;
      let group = open.get(key);
      if (!group || group.nodes + draft.nodes > limits.nodes || group.targets.length === SERVICE_LIMITS.targets) {
        group = { draft, targets: [], omitted: new Map(), nodes: 0 };
        open.set(key, group);
        all.push(group);
      }
      group.targets.push(device);
      group.nodes += draft.nodes;
      for (const path of draft.omitted ?? []) appendTo(group.omitted, path, device);
    }
  return all;
}

/** `KIND-OBJECT`, with the first target if it is the only one or the object has variants, then with a number. */
function named(groups: readonly Merged[], taken: Iterable<string>): readonly Written[] {
  const used = new Set(taken);
  const numbers = new Map<string, number>();
  const byBase = grouped(groups, ({ draft }) => slug(`${draft.kind} ${draft.name}`));
  return [...byBase].flatMap(([base, variants]) =>
    variants.map(({ draft, targets, nodes, omitted: byPath }) => {
      const device = variants.length > 1 || targets.length === 1 ? `-${slug(targets[0] ?? "").slice(0, 30)}` : "";
      const withEnd = (end: string): string => slug(base.slice(0, NAME_LENGTH - end.length) + end);
      const first = withEnd(device);
      let [service, number] = [first, numbers.get(first) ?? 1];
      while (used.has(service)) service = withEnd(`${device}-${String(++number)}`);
      numbers.set(first, number);
      used.add(service);
      const { kind, name } = draft;
      const omitted = [...byPath].map(([path, devices]) => ({ path, devices }));
      const text = omittedComment(omitted, targets) + documentText(draft, service, targets);
      return { kind, name, service, targets, omitted, nodes, text };
    }),
  );
}

function filesOf(part: readonly Written[], folder: string | undefined, limits: SubmissionLimits): DiscoveredFile[] {
  return [...grouped(part, ({ kind }) => slug(kind))].flatMap(([stem, documents]) =>
    chunks(documents, [[sizeOf, limits.fileCharacters]]).map((chunk, index) => ({
      path: `${folder === undefined ? "" : `${folder}/`}${stem}${index === 0 ? "" : `.${String(index + 1)}`}.yaml`,
      text: chunk.map(({ text }) => text).join(SEPARATOR),
      services: chunk.map(({ kind, name, service, targets, omitted }) => ({
        service,
        kind,
        name,
        targets,
        ...(omitted.length > 0 && { omitted }),
      })),
    })),
  );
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
    .replace(/^BGPPeer/u, "bgp-peer")
    .replace(/^(Static|Prefix|Routing)(?=[A-Z])/u, "$1-")
    .toLowerCase()
    .replace(/[^a-z0-9]+/gu, "-")
    .replace(/^-|-$/gu, "");
}
