/**
 * A change, as opposed to one of its plans. A plan's digest also covers whole configurations, the versions that it was
 * computed from and which devices answered. Fields are left out by name: a new one is covered.
 */
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import type { StateTerms } from "../../../../plan/documents/health-check.ts";
import {
  type AffectedService,
  type PlanHeader,
  type PlanSection,
  computedEffects,
} from "../../../../plan/documents/plan-document.ts";
import { withoutMarks } from "../../../../plan/review/services/inherited.ts";
import { FILTER_KINDS } from "../../../../resources/effects/find-effects.ts";
import type { DeviceWrites, RevisionBody } from "../../../../services/desired-state.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { readHeader, readSection } from "../../../base/stored/plan-document.ts";
import { changesDevice } from "../../../base/stored/plan-scope.ts";
import { requestNotices, shownForUnread } from "../../../base/stored/notices/stored-notices.ts";
import { planContents, revisionBody, unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { ChangeParts, DevicePart } from "./compare-changes.ts";
import { followsWrites, risksOf } from "./predicted-section.ts";
import type { ProcedureTerms } from "../../../../plan/documents/procedure-terms.ts";
import { previewDigests } from "../../../../plan/procedure/steps.ts";
import { withoutRevisions } from "../../../../plan/procedure/without-revisions.ts";

export type PartsContext = Pick<ServerContext, "store" | "caches" | "schemaOf">;

const PARTS: CacheKind<ChangeParts> = {
  name: "change-parts",
  bytes: ({ devices, affected }) => 2000 + 750 * devices.size + 200 * affected.size,
};

/** The digests of a plan's header and contents. The preview of a pull request by an earlier release has only the first. */
interface PlanDigests {
  readonly digest: string;
  readonly contents?: string | undefined;
}

interface PlanDocuments {
  readonly header: PlanHeader;
  readonly contents: PlanDigests["contents"];
}

/** Depends only on the documents of the plan. */
export function changeParts(context: PartsContext, { digest, contents }: PlanDigests): Promise<ChangeParts> {
  return context.caches.load(PARTS, `${digest} ${contents ?? ""}`, async () => {
    const header = await readHeader(context.store, digest);
    const parts = await partsOf(context, { header, contents }, (document) => document);
    return markPredating(context, contents, parts);
  });
}

/** Marks the devices if the plan with these contents is from a release that compared no filters. */
export async function markPredating(
  { store }: PartsContext,
  contents: PlanDigests["contents"],
  parts: ChangeParts,
): Promise<ChangeParts> {
  if (!(await predatesFilters(store, contents))) return parts;
  const marked = [...parts.devices].map(([id, part]) => [id, { ...part, predatesFilters: true }] as const);
  return { ...parts, devices: new Map(marked) };
}

/** False if the contents are pruned, because the exception must not be given in doubt. */
async function predatesFilters(store: PartsContext["store"], contents: PlanDigests["contents"]): Promise<boolean> {
  if (contents === undefined) return true;
  const stored = await unlessPruned(planContents(store, { contents }));
  return stored !== undefined && stored.comparesFilters !== true;
}

/** Of a step of a procedure. Its preview knew neither the revisions of the earlier steps nor the warnings about them. */
export function stepParts(context: PartsContext, headerDigest: string): Promise<ChangeParts> {
  return context.caches.load(PARTS, `step ${headerDigest}`, async () => {
    const { undone: _undone, ...stored } = await readHeader(context.store, headerDigest);
    const header = { ...withoutRevisions(stored), sections: stored.sections };
    // A step reads all its devices, so its contents add nothing.
    return partsOf(context, { header, contents: undefined }, withoutRevisions);
  });
}

/** Gives the part of a document that is compared. */
type Compared = <Document>(document: Document) => Document;

async function partsOf(context: PartsContext, plan: PlanDocuments, compared: Compared): Promise<ChangeParts> {
  const { header } = plan;
  const body = compared(await revisionBody(context.store, header.revisionBody));
  const notices = await requestNotices(context.store, header);
  const common = {
    ...reviewedTerms(header),
    notices: notices.length === 0 ? undefined : notices,
    documents: body && changedDocuments(body, header),
    procedure: header.procedure && (await reviewedSteps(context, header.procedure)),
  };
  const terms = Object.entries(common).filter(([, value]) => value !== undefined);
  return {
    common: new Map(terms.map(([name, value]) => [name, jsonDigest([value])])),
    ...(await deviceParts(context, plan, body, compared)),
    rollout: header.rollout,
    affected: new Map(header.affected?.map((each) => [each.service, jsonDigest(withoutAdvice(each))])),
  };
}

/** The terms, with the change of each preview in place of its digest. */
async function reviewedSteps(context: PartsContext, terms: ProcedureTerms): Promise<string> {
  const changes = new Map<unknown, string>();
  for (const digest of previewDigests(terms)) {
    const { common, devices } = await stepParts(context, digest);
    changes.set(digest, jsonDigest([Object.fromEntries(common), Object.fromEntries(devices)]));
  }
  return JSON.stringify(terms, (name, value: unknown) =>
    name === "countsOnly" ? undefined : (changes.get(value) ?? value),
  );
}

/** Without the members that other plans, drift or an outage can alter. */
function reviewedTerms(header: PlanHeader): object {
  const alterable = ["unchanged", "notCorrected", "withoutFile", "unread", "notices"] as const;
  return {
    ...without(header, ["proposal", "revisionBody", "sections", ...alterable]),
    instances: header.instances?.map(withoutMarks),
    affected: header.affected?.map(withoutAdvice),
  };
}

/** The edits that would make a service's file agree quote the rest of that file, which other changes alter. */
function withoutAdvice(affected: AffectedService): object {
  return without(affected, ["file", "fileEdits"]);
}

/** A body also repeats stored services. The header names those that change. */
function changedDocuments(body: RevisionBody, { instances = [], affected = [] }: PlanHeader): object {
  const changed = new Set([...instances, ...affected].map(({ service }) => service));
  return {
    ...without(body, ["basis", "devices"]),
    services: body.services.filter(({ kind, name }) => kind === "remove" || changed.has(name)),
    statuses: body.statuses.filter(({ service }) => changed.has(service)),
  };
}

async function deviceParts(
  context: PartsContext,
  plan: PlanDocuments,
  body: RevisionBody | undefined,
  compared: Compared,
): Promise<Pick<ChangeParts, "devices" | "sections">> {
  const written = body?.devices.filter(changesDevice) ?? [];
  const parts = new Map<string, DevicePart>();
  const sections = new Map<string, string>();
  for (const digest of Object.values(plan.header.sections)) {
    const section = compared(await readSection(context.store, digest));
    sections.set(section.device, digest);
    const [writes] = entriesFor(written, [section.device]);
    if (writes !== undefined || !isIdle(section)) parts.set(section.device, await readPart(context, section, writes));
  }
  for (const writes of written) {
    if (parts.has(writes.device)) continue;
    const name = (await context.store.device(writes.device))?.name ?? writes.device;
    const shown = await shownForUnread(context.store, plan, { id: writes.device, name });
    parts.set(writes.device, {
      name,
      desired: jsonDigest(writes),
      isPredicted: shown !== undefined,
      risks: shown ?? [],
    });
  }
  return { devices: parts, sections };
}

const ABOUT_FILTERS: ReadonlySet<string> = new Set(["filter", "policy", ...FILTER_KINDS]);

export async function readPart(
  { schemaOf }: PartsContext,
  section: PlanSection,
  writes: DeviceWrites | undefined,
): Promise<DevicePart> {
  const derived = ["goalBefore", "goalAfter", "observation", "expectedState", "profile", "deletedPrefixes"] as const;
  const state = section.state && withoutCountsOnly(section.state);
  const effects = computedEffects(section.effects);
  const change = { ...without(section, derived), state, effects: effects.length === 0 ? undefined : effects };
  const findings = section.findings.filter(concernsChange).map(withoutCause);
  const beside = effects.filter(({ kind }) => !ABOUT_FILTERS.has(kind));
  const impact = without(section.impact, ["disruptive"]);
  return {
    name: section.name,
    desired: writes && jsonDigest(writes),
    read: jsonDigest(isIdle(section) ? [] : { ...change, findings }),
    hasFilterEffects: effects.some(({ filter }) => filter !== undefined),
    readBesideFilters: jsonDigest({ ...change, findings, impact, effects: beside }),
    isPredicted: followsWrites(await schemaOf(section.moduleSet), section, writes),
    risks: risksOf(section),
  };
}

/** It describes the platform, and plans of format version 16 lack it. */
function withoutCountsOnly(state: StateTerms): object {
  return { ...without(state, ["countsOnly"]), witnesses: state.witnesses.map((each) => without(each, ["countsOnly"])) };
}

/** A put also reads devices whose state is unknown, and may find nothing to do there. */
export function isIdle({ operations, checks = [], services, findings }: PlanSection): boolean {
  const hasDrift = findings.some((each) => each.kind === "drift" && concernsChange(each));
  return operations.length + checks.length === 0 && !hasDrift && services.every(({ lines }) => lines.length === 0);
}

/** The others describe the rest of the device. */
function concernsChange(finding: PlanSection["findings"][number]): boolean {
  return finding.kind === "drift" ? finding.scope === "touched" : finding.kind !== "validation-standing";
}

/** An old value is the same, whoever wrote it. */
function withoutCause(finding: PlanSection["findings"][number]): object {
  return finding.kind === "drift" ? without(finding, ["undoes"]) : finding;
}

function without<T extends object>(value: T, names: readonly (keyof T)[]): object {
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name as keyof T)));
}
