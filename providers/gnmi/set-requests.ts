/** A change as the SetRequest that is sent. */
import { type JsonValue, formatJson, jsonObject } from "../../codec/json/json-value.ts";
import type { GnmiPath, GnmiPathElem } from "../../codec/path/gnmi-path-text.ts";
import { formatDiagnostic } from "../../model/diagnostic.ts";
import { type InstancePath, formatInstancePath, localName } from "../../model/path.ts";
import { findNode, hasChildren, segmentOf, walkNode } from "../../model/tree.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { secretReturnOf } from "../../plan/device/secrets/secret-rule.ts";
import { type GnmiChanges, type GnmiSet, type GnmiUpdate, renderGnmiSet } from "../../plan/render/render-gnmi-set.ts";
import type { SetRequest, Update } from "../../proto/gnmi.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import type { Change } from "../write.ts";
import { type GnmiSession, pathStyle, requestPath, writeEncoding } from "./gnmi-session.ts";

export interface SetRequests {
  /** One, unless the profile has `setFirst`, `deleteFirst` or `maxSetPaths`. They hold secrets in clear text. */
  readonly requests: readonly SetRequest[];
  /** How many of them write `setFirst` paths that the rest depends on. */
  readonly prerequisites: number;
  readonly secrets: readonly string[];
}

/** Throws UnsupportedField if gNMI cannot express the change. */
export function setRequests(session: GnmiSession, change: Change): SetRequests {
  const secrets: string[] = [];
  const { setFirst, deleteFirst, commitConfirmed, maxSetPaths = Infinity } = session.options;
  const render = (depth?: number): GnmiSet => {
    const rendered = renderGnmiSet(change.base.tree, change.operations, {
      ...pathStyle(session.options, change.base),
      joinDepth: (path) => (isBelowAny(setFirst, path) ? undefined : depth),
      reveal: (sealed, path) => {
        const text = change.reveal(sealed, path);
        secrets.push(text);
        return text;
      },
    });
    if (rendered.kind === "ok") return rendered.value;
    throw unsupported(session, rendered.diagnostics.slice(0, 3).map(formatDiagnostic).join("; "));
  };
  const fits = (stage: Stage): boolean => pathCount(stage) <= maxSetPaths;
  const allFit = ({ request }: GnmiSet): boolean => stages(request, setFirst).flat().every(fits);

  const narrowest = render();
  let set = narrowest;
  const deepest = change.operations.reduce((most, { path }) => Math.max(most, path.length), 0);
  for (let depth = deepest - 1; depth > 0 && !allFit(set); depth -= 1) set = render(depth);
  const { request, steps, wholeLists } = allFit(set) ? set : narrowest;
  const limited = (stage: Stage): readonly Stage[] =>
    fits(stage) ? [stage] : packSteps(stepsOf(stage, steps), maxSetPaths);
  const [early, late] = stages(request, setFirst);
  const split = (some: readonly Stage[]): readonly Stage[] =>
    some.flatMap(limited).flatMap((stage) => (deleteFirst ? deletesApart(stage) : [stage]));
  const sets = split([...early, ...late]);
  const limit = `more than ${String(maxSetPaths)} paths (options.maxSetPaths)`;
  if (!sets.every(fits)) throw unsupported(session, `it rewrites a list, which takes ${limit}`);
  if (commitConfirmed && sets.length > 1)
    throw unsupported(session, `a confirmed commit is one Set, and this one has ${limit}`);
  return {
    requests: sets.map((stage) => toWire(session, stage)),
    prerequisites: split(early).length,
    secrets: [...secrets, ...rewrittenSecrets(session, change, wholeLists)],
  };
}

/** Secrets that are sent back as they were read, because their list is rewritten. A hash or a mask must not be. */
function* rewrittenSecrets(session: GnmiSession, change: Change, lists: readonly InstancePath[]): Generator<string> {
  if (lists.length === 0) return;
  const after = applyOperations(change.base.tree, change.operations);
  for (const list of lists) {
    const above = list.slice(0, -1);
    const parent = findNode(after, above);
    const siblings = parent !== undefined && hasChildren(parent) ? parent.children : after.roots;
    const entries = [...siblings.values()].filter(({ schema }) => schema.name === list.at(-1)?.name);
    for (const { path, node } of entries.flatMap((entry) => [...walkNode([...above, segmentOf(entry)], entry)])) {
      const returned = secretReturnOf(session.profile.quirks.secrets, node.schema);
      if (returned === undefined || !("value" in node) || node.value.kind !== "plain") continue;
      if (returned !== "stable") {
        const secret = formatInstancePath(node.kind === "leaf" ? path : path.slice(0, -1));
        throw unsupported(
          session,
          `it rewrites all of ${formatInstancePath(list)}, and the device does not return the secret at ${secret} as it was written`,
        );
      }
      yield node.value.text;
    }
  }
}

function unsupported({ client }: GnmiSession, reason: string): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.UnsupportedField,
    message: `cannot send this change to ${client.address} over gNMI: ${reason}`,
    remedy: "make this change over NETCONF or RESTCONF; see tenure device set --provider",
  });
}

type Stage = GnmiChanges;

type Starts = readonly (readonly GnmiPathElem[])[];

export function isBelowAny(starts: Starts, path: readonly { readonly name: string }[]): boolean {
  return starts.some((start) =>
    start.every(({ name }, depth) => localName(name) === localName(path[depth]?.name ?? "")),
  );
}

/** The parts of the steps that belong to a stage. */
function stepsOf(stage: Stage, steps: readonly Stage[]): readonly Stage[] {
  const own = new Set([...stage.delete, ...stage.replace, ...stage.update]);
  return steps
    .map((step) => ({
      delete: step.delete.filter((each) => own.has(each)),
      replace: step.replace.filter((each) => own.has(each)),
      update: step.update.filter((each) => own.has(each)),
    }))
    .filter((step) => pathCount(step) > 0);
}

/** For a device that cannot delete and add in one Set. A replace becomes a delete and an update. */
function deletesApart({ delete: deletes, replace, update }: Stage): readonly Stage[] {
  return [
    { delete: [...deletes, ...replace.map(({ path }) => path)], replace: [], update: [] },
    { delete: [], replace: [], update: [...replace, ...update] },
  ].filter((stage) => stage.delete.length + stage.update.length > 0);
}

/** Changes below a `setFirst` path get a Set of their own: an early one, or the last if they only delete. */
function stages(request: Stage, setFirst: Starts): readonly [early: readonly Stage[], late: readonly Stage[]] {
  const isFirst = ({ elem }: GnmiPath): boolean => isBelowAny(setFirst, elem);
  const select = (keep: (path: GnmiPath) => boolean): Stage => ({
    delete: request.delete.filter(keep),
    replace: request.replace.filter(({ path }) => keep(path)),
    update: request.update.filter(({ path }) => keep(path)),
  });
  const writes = ({ replace, update }: Stage): boolean => replace.length + update.length > 0;
  const [first, rest] = [select(isFirst), select((path) => !isFirst(path))];
  if ([first, rest].some((stage) => !writes(stage) && stage.delete.length === 0)) return [[], [request]];
  return writes(first) ? [[first], [rest]] : [[], [rest, first]];
}

function toWire(session: GnmiSession, stage: Stage): SetRequest {
  const isIetf = writeEncoding(session) === "JSON_IETF";
  const toUpdate = ({ path, value }: GnmiUpdate): Update => {
    const bytes = Buffer.from(formatJson(isIetf ? value : withoutModules(value), { layout: "compact" }));
    return { path: requestPath(session.options, path.elem), val: isIetf ? { jsonIetfVal: bytes } : { jsonVal: bytes } };
  };
  return {
    delete: stage.delete.map(({ elem }) => requestPath(session.options, elem)),
    replace: stage.replace.map(toUpdate),
    update: stage.update.map(toUpdate),
  };
}

/** In the JSON encoding, member names carry no module. */
function withoutModules(json: JsonValue): JsonValue {
  if (json.kind === "array") return { kind: "array", items: json.items.map(withoutModules) };
  if (json.kind !== "object") return json;
  return jsonObject(json.members.map(({ name, value }) => ({ name: localName(name), value: withoutModules(value) })));
}

/** Fits a change to a device that limits the number of paths in one Set. */
function pathCount(changes: GnmiChanges): number {
  return changes.delete.length + changes.replace.length + changes.update.length;
}

/** Keeps the order of the steps and divides none, so a step with more than `limit` paths exceeds it. */
function packSteps(steps: readonly GnmiChanges[], limit: number): readonly GnmiChanges[] {
  const sets: GnmiChanges[] = [];
  for (const step of steps) {
    const last = sets.at(-1);
    if (last === undefined || pathCount(last) + pathCount(step) > limit) sets.push(step);
    else
      sets[sets.length - 1] = {
        delete: [...last.delete, ...step.delete],
        replace: [...last.replace, ...step.replace],
        update: [...last.update, ...step.update],
      };
  }
  return sets;
}
