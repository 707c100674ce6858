/**
 * A change, as opposed to one of its plans. A plan's digest also covers whole configurations, the versions that it was
 * computed from and which devices answered. Fields are left out by name: a new one is covered.
 */
import { withMeanings } from "../../../../plan/documents/cli-notes.ts";
import { meaningOf } from "../../../../model/coded-text.ts";
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import {
  type AffectedService,
  type PlanHeader,
  type PlanSection,
  effectMeanings,
} from "../../../../plan/documents/plan-document.ts";
import { withoutMarks } from "../../../../plan/review/services/inherited.ts";
import type { DeviceWrites, RevisionBody } from "../../../../services/desired-state.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { readHeader, readSection } from "../../../base/stored/plan-document.ts";
import { changesDevice } from "../../../base/stored/plan-scope.ts";
import { requestNotices, shownForUnread } from "../../../base/stored/notices/stored-notices.ts";
import { keptContents, revisionBody } from "../../../base/stored/stored-plan.ts";
import type { ChangeParts, DevicePart } from "./compare-changes.ts";
import { type CheckedSection, expectedLosses, requestedCheck } from "./check-terms.ts";
import { followsWrites, risksOf } from "./predicted-section.ts";
import type { ProcedureTerms } from "../../../../plan/documents/procedure-terms.ts";
import { previewDigests } from "../../../../plan/procedure/steps.ts";
import { withoutRevisions } from "../../../../plan/procedure/without-revisions.ts";

export type PartsContext = Pick<ServerContext, "store" | "caches" | "schemaOf">;

const PARTS: CacheKind<ChangeParts> = {
  name: "change-parts",
  bytes: ({ devices, affected, steps }) =>
    2000 + 750 * devices.size + 200 * (affected.size + (steps?.previews.length ?? 0)),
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
    return partsOf(context, { header, contents }, (document) => document);
  });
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
  const { devices, sections, checked } = await deviceParts(context, plan, body, compared);
  return {
    common: new Map(terms.map(([name, value]) => [name, jsonDigest([value])])),
    devices,
    sections,
    losses: await lossesOf(context, plan, checked),
    rollout: header.rollout,
    steps: header.procedure && stepsOf(header.procedure),
    affected: new Map(header.affected?.map((each) => [each.service, jsonDigest(withoutAdvice(each))])),
  };
}

/** Undefined if the approver saw no list of them, because the plan has no check that could have any. */
async function lossesOf(
  context: PartsContext,
  { header, contents }: PlanDocuments,
  checked: readonly CheckedSection[],
): Promise<ChangeParts["losses"]> {
  const lists = checked.length === 0 ? [] : [expectedLosses(header, checked)];
  // A device that was not read gets its check later, and the review showed none of its losses.
  const stored = header.unread && (await keptContents(context.store, contents));
  if (stored?.options.stateCheck === "run") lists.push([]);
  for (const digest of header.procedure ? previewDigests(header.procedure) : []) {
    const { losses } = await stepParts(context, digest);
    if (losses !== undefined) lists.push(losses);
  }
  return lists.length === 0 ? undefined : lists.flat();
}

/** The terms, with the change of each preview in place of its digest. */
async function reviewedSteps(context: PartsContext, terms: ProcedureTerms): Promise<string> {
  const changes = new Map<unknown, string>();
  for (const digest of previewDigests(terms)) {
    const { common, devices } = await stepParts(context, digest);
    const parts = [...devices].map(([id, part]) => [id, { ...part, risks: part.risks.map(meaningOf) }] as const);
    changes.set(digest, jsonDigest([Object.fromEntries(common), Object.fromEntries(parts)]));
  }
  return stepsText(terms, changes);
}

function stepsOf(terms: ProcedureTerms): ChangeParts["steps"] {
  const previews = previewDigests(terms);
  const positions = new Map(previews.map((digest, index) => [digest, String(index)]));
  return { outline: jsonDigest([stepsText(terms, positions)]), previews };
}

function stepsText(terms: ProcedureTerms, inPlaceOfPreviews: ReadonlyMap<unknown, string>): string {
  return JSON.stringify(terms, (name, value: unknown) =>
    name === "countsOnly" ? undefined : (inPlaceOfPreviews.get(value) ?? value),
  );
}

/** Without the members that other plans, drift or an outage can alter. */
function reviewedTerms(header: PlanHeader): object {
  const alterable = ["unchanged", "notCorrected", "withoutFile", "unread", "notices", "neighbors"] as const;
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
): Promise<Pick<ChangeParts, "devices" | "sections"> & { readonly checked: readonly CheckedSection[] }> {
  const written = body?.devices.filter(changesDevice) ?? [];
  const parts = new Map<string, DevicePart>();
  const sections = new Map<string, string>();
  const checked: CheckedSection[] = [];
  for (const digest of Object.values(plan.header.sections)) {
    const section = compared(await readSection(context.store, digest));
    sections.set(section.device, digest);
    if (section.state?.reach) checked.push({ name: section.name, severs: section.state.reach.severs });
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
  return { devices: parts, sections, checked };
}

export async function readPart(
  { schemaOf }: PartsContext,
  section: PlanSection,
  writes: DeviceWrites | undefined,
): Promise<DevicePart> {
  const derived = [
    "hasCodes",
    "goalBefore",
    "goalAfter",
    "observation",
    "expectedState",
    "profile",
    "deletedPrefixes",
    "takesDown",
    // A carried approval does not cover further drift, so the save is then withheld.
    "savesDrift",
  ] as const;
  const state = requestedCheck(section);
  const effects = effectMeanings(section.effects);
  const cli = section.cli && withMeanings(section.cli);
  const change = { ...without(section, derived), state, cli, effects: effects.length === 0 ? undefined : effects };
  const findings = section.findings.filter(concernsChange).map(withoutCause);
  const written = {
    ...change,
    impact: undefined,
    findings,
    operations: section.operations.map((each) => without(each, ["impact"])),
    cli: cli && without(cli, ["unsure", "warnings"]),
    effects: undefined,
  };
  return {
    name: section.name,
    desired: writes && jsonDigest(writes),
    read: jsonDigest(isIdle(section) ? [] : { ...change, findings }),
    writes: jsonDigest(written),
    isPredicted: followsWrites(await schemaOf(section.moduleSet), section, writes),
    risks: risksOf(section),
  };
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
