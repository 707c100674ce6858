/**
 * Finds the edits that make a service's document agree with its overrides. An edit counts only if the edited document,
 * compiled on all targets, requires less that is unmet, nothing else that is unmet, and drops no existing node.
 */
import { parse, parseDocument } from "yaml";
import { entryIn, foreignEntries } from "../../model/exclusive-list.ts";
import { isConfigured } from "../../model/item.ts";
import { listPathText, subtreeRoots } from "../../model/path.ts";
import type { Value } from "../../model/value.ts";
import type { FileEdit, FileEdits } from "../../plan/documents/file-edits.ts";
import type { Yield } from "../compile/yield.ts";
import type { DeviceId, Inconsistency } from "../desired-state.ts";
import { foreignNodes } from "../exclusive/foreign-entries.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { waitingDevices } from "../resources/conditions.ts";
import { unmetRequirement } from "../status.ts";
import {
  type Candidate,
  type FieldPath,
  readCandidates,
  removalCandidates,
  valueCandidates,
} from "./edit-candidates.ts";

export interface EditSearch {
  /** The service's document. */
  readonly text: string;
  /** Its parameters with their defaults, and `null` for those that are not set. Absent for a resource document. */
  readonly parameters?: unknown;
  /** For a resource document: the specs that the family reads at the overridden nodes. */
  readonly readSpecs: readonly unknown[];
  readonly overrides: readonly Inconsistency[];
  /** Of all targets. */
  readonly drafts: ReadonlyMap<DeviceId, DeviceDraft>;
  /** Names of members that may hold secrets. `params` means all. */
  readonly hidden: readonly string[];
  /** Undefined for an invalid document. Equal secrets, and only those, must get equal values. */
  readonly compile: (text: string) => Promise<PutInstance | undefined>;
  readonly maxTrials: number;
}

export async function agreeingEdits(search: EditSearch): Promise<FileEdits | undefined> {
  const original = await search.compile(search.text);
  const before = original && unmetNodes(original, original, search);
  if (original === undefined || before === undefined) return undefined;
  const overridden = new Set(search.overrides.map(({ device, path, required }) => nodeKey(device, path, required)));
  let unmet: ReadonlySet<string> = new Set([...before].filter((each) => overridden.has(each)));
  let { text } = search;
  const accepted: Candidate[] = [];
  for (const candidate of candidatesOf(search).slice(0, search.maxTrials)) {
    if (unmet.size === 0) break;
    if (accepted.some(({ path }) => path.every((key, index) => key === candidate.path[index]))) continue;
    const next = edited(text, candidate);
    const put = next === undefined ? undefined : await search.compile(next);
    const left = put && unmetNodes(put, original, search);
    if (next === undefined || left === undefined || left.size >= unmet.size) continue;
    if ([...left].some((each) => !unmet.has(each))) continue;
    [text, unmet] = [next, left];
    accepted.push(candidate);
  }
  return accepted.length === 0 ? undefined : { edits: accepted.map(fileEdit), remaining: unmet.size };
}

function candidatesOf({ text, parameters, readSpecs, overrides, hidden }: EditSearch): readonly Candidate[] {
  const member = parameters === undefined ? "spec" : "parameters";
  const written = { path: [member], value: (parse(text) as Readonly<Record<string, unknown>>)[member] };
  const all = [
    ...readSpecs.flatMap((spec) => readCandidates(written.value, spec, written.path)),
    ...valueCandidates({ ...written, value: parameters ?? written.value }, overrides),
    ...removalCandidates(written, overrides),
  ];
  const shown = all.filter(({ path }) => !["params", ...path].some((key) => hidden.includes(String(key))));
  return [...new Map(shown.map((each) => [JSON.stringify(each), each])).values()];
}

/** The failsafe schema keeps the spelling of all other values. */
function edited(text: string, { path, value }: Candidate): string | undefined {
  const document = parseDocument(text, { schema: "failsafe" });
  if (value !== undefined) document.setIn(path, parseDocument(value, { schema: "failsafe" }).contents);
  else if (document.hasIn(path)) document.deleteIn(path);
  else return undefined;
  return document.toString();
}

function fileEdit({ path, value }: Candidate): FileEdit {
  const step = (key: FieldPath[number]): string =>
    typeof key === "string" && /^[\w-]+$/u.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  return { field: path.map(step).join("").slice(1), ...(value !== undefined && { value }) };
}

/** The value of a secret is not known here. */
function nodeKey(device: DeviceId, path: string, value: Value | undefined): string {
  return JSON.stringify(value?.kind === "sealed" ? [device, listPathText(path)] : [device, path, value?.text]);
}

/** Undefined if the put would wait, delete a node or change a secret. */
function unmetNodes(
  put: PutInstance,
  original: PutInstance,
  { drafts, overrides }: EditSearch,
): ReadonlySet<string> | undefined {
  if (waitingDevices(put).length > 0 || put.yields.size !== drafts.size) return undefined;
  const unmet = new Set<string>();
  for (const [device, draft] of drafts) {
    const yields = put.yields.get(device);
    if (yields === undefined || dropsNode(draft, put.name, yields)) return undefined;
    if (secretsOf(draft, yields) !== secretsOf(draft, original.yields.get(device) ?? [])) return undefined;
    for (const each of yields) {
      const paths =
        each.value?.kind === "sealed"
          ? overrides.flatMap((one) => (one.device === device && isSameLeaf(one.path, each.text) ? one.path : []))
          : unmetPaths(draft, each, yields);
      for (const path of paths) unmet.add(nodeKey(device, path, each.value));
    }
  }
  return unmet;
}

function isSameLeaf(a: string, b: string): boolean {
  return listPathText(a) === listPathText(b);
}

function dropsNode(draft: DeviceDraft, service: string, yields: readonly Yield[]): boolean {
  const stated = new Set(yields.flatMap(({ text, absent }) => (absent ? [] : subtreeRoots(text))));
  return draft.linksOf(service).some(({ path, relation, absent, value }) => {
    const isStated = stated.has(value?.kind === "sealed" ? listPathText(path) : path);
    return relation === "owns" && absent !== true && !isStated && isConfigured(draft.item(path)?.item);
  });
}

/** Those whose nodes exist. */
function secretsOf(draft: DeviceDraft, yields: readonly Yield[]): string {
  const kept = yields.filter(
    ({ text, value }) => value?.kind === "sealed" && draft.subtree(listPathText(text)).length > 0,
  );
  return JSON.stringify(kept.map(({ text, value }) => [text, value]));
}

function unmetPaths(draft: DeviceDraft, own: Yield, all: readonly Yield[]): readonly string[] {
  const { text: path, exclusive } = own;
  if (exclusive !== undefined) {
    const items = draft.startingWith(`${path}[`).flatMap((each) => draft.item(each)?.item ?? []);
    const allowed = all.flatMap(({ text }) => entryIn(path, text) ?? []);
    const stated = all.flatMap(({ text, absent }) => (absent ? [] : text));
    return [
      ...foreignEntries(items, { path, allowed, ...exclusive }),
      ...foreignNodes(draft, { service: own.service, path }, stated),
    ];
  }
  return unmetRequirement(draft, { ...own, path }) !== undefined ? [path] : [];
}
