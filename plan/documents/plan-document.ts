/**
 * A plan as documents: a header and one section a device, each canonical JSON (RFC 8785). What a person approves is the digest of the header,
 * which names the digests of everything else; so two plans with the same inputs have the same bytes, and nothing that differs from run to run
 * (plan id, times, people, revision numbers) stands in them. Hashing is done by activities, never here.
 */
import serialize from "canonicalize";
import { type Coded, meaningOf } from "../../model/coded-text.ts";
import { compareText } from "../../model/compare-text.ts";
import { sortFindings } from "../finding.ts";
import { countImpact } from "../impact.ts";
import { EFFECT_CLASSES, type EffectClass, type Operation } from "../operation.ts";
import type { Stored } from "./fields.ts";
import type * as header from "./header-schema.ts";
import { type OperationDocument, operationToDocument } from "./operation-json.ts";
import type * as section from "./section-schema.ts";

export const headerFormat: PlanHeader["format"] = "tenure-plan/1";
export const sectionFormat: PlanSection["format"] = "tenure-plan-section/1";

/** SHA-256 in lower-case hex. */
export type Digest = string;

export type PlanHeader = Stored<typeof header.headerSchema>;
export type PlanDirection = PlanHeader["direction"];
/** Of plans that look at devices. */
export type DevicePlanDirection = Exclude<PlanDirection, "export">;
export type TransactionPolicy = PlanHeader["policy"];
export type UnchangedServices = NonNullable<PlanHeader["unchanged"]>;
export type ApprovalRequirement = Stored<typeof header.approvalRequirement>;
export type AffectedService = Stored<typeof header.affectedService>;
export type UnmetRequirement = Stored<typeof header.unmetRequirement>;
export type PlannedInstance = Stored<typeof header.plannedInstance>;
export type PlannedField = Stored<typeof header.plannedField>;
export type PlannedAllocation = Stored<typeof header.plannedAllocation>;
export type InstanceText = Stored<typeof header.instanceText>;
export type PlannedDefinition = Stored<typeof header.plannedDefinition>;
export type PlannedUpgrade = Stored<typeof header.plannedUpgrade>;

export interface PlanSection extends Omit<Stored<typeof section.sectionSchema>, "operations"> {
  readonly operations: readonly OperationDocument[];
}
export type ServiceLine = Stored<typeof section.serviceLine>;
export type SectionService = Stored<typeof section.sectionService>;
export type SectionEffect = Stored<typeof section.sectionEffect>;
/** Of a new plan. */
export type CodedEffect = SectionEffect & Coded;

export interface SectionInput extends Omit<PlanSection, "format" | "hasCodes" | "operations" | "impact" | "effects"> {
  readonly effects?: readonly CodedEffect[];
  /** Ordered, attributed, classified. */
  readonly operations: readonly Operation[];
}

/** The section with everything derivable derived and everything unordered sorted, so that equal inputs give equal bytes. */
export function planSection({ effects = [], ...input }: SectionInput): PlanSection {
  const impact = Object.fromEntries(countImpact(input.operations).map((each) => [each.impact, each.count]));
  const disruptive = disruptivePaths({ effects }).size;
  return {
    ...input,
    ...(effects.length === 0 ? {} : { effects }),
    format: sectionFormat,
    hasCodes: true,
    operations: input.operations.map(operationToDocument),
    services: sortBy(input.services, ({ service }) => service).map((each) => ({
      ...each,
      lines: sortBy(each.lines, ({ path, kind }) => `${path} ${kind}`),
    })),
    impact: disruptive === 0 ? impact : { ...impact, disruptive },
    findings: sortFindings(input.findings),
  };
}

export function disruptivePaths({ effects = [] }: Pick<PlanSection, "effects">): ReadonlySet<string> {
  return new Set(effects.flatMap(({ operations }) => operations));
}

/** Without the notes of what Tenure cannot compute. Those depend on its release, and not on the change. */
export function computedEffects<Effect extends Pick<SectionEffect, "kind">>(
  effects: readonly Effect[] = [],
): readonly Effect[] {
  return effects.filter(({ kind }) => kind !== "unknown");
}

/** What an approval covers of the effects. */
export function effectMeanings(effects?: readonly SectionEffect[]): readonly (readonly string[])[] {
  return computedEffects(effects).map((effect) => [effect.kind, meaningOf(effect), ...effect.operations]);
}

/** Without the notes that a filter's change has no effect. */
export function withoutHarmless<Effect extends Pick<SectionEffect, "filter">>(
  effects: readonly Effect[],
): readonly Effect[] {
  return effects.filter(({ filter }) => filter?.verdict !== "same");
}

/** The classes that a device has by its effects, beside those of its operations. */
export function effectClasses(effects: readonly Pick<SectionEffect, "kind" | "filter">[] = []): readonly EffectClass[] {
  const has: Readonly<Record<EffectClass, boolean>> = {
    "unknown-effects": effects.some(({ kind, filter }) => kind === "unknown" || filter?.verdict === "unknown"),
    "opens-filter": effects.some(({ filter }) => filter?.mayOpen === true),
  };
  return EFFECT_CLASSES.filter((each) => has[each]);
}

/** The header with devices and paths of its scope sorted. */
export function planHeader(input: Omit<PlanHeader, "format">): PlanHeader {
  const { scope, unread } = input;
  return {
    ...input,
    ...(unread === undefined ? {} : { unread: sortBy(unread) }),
    format: headerFormat,
    scope:
      scope.kind === "devices"
        ? { kind: "devices", devices: sortBy(scope.devices), paths: sortBy(scope.paths) }
        : scope,
  };
}

/** The bytes of a section: canonical JSON text, no trailing newline. */
export function sectionDocument(section: PlanSection): string {
  return canonicalText(section);
}

/** The bytes whose SHA-256 is the plan's digest. */
export function headerDocument(header: PlanHeader): string {
  return canonicalText(header);
}

/**
 * Does the plan have to be approved? One without operations and without a change of desired state asks nobody; one that changes only
 * ownership still asks.
 */
export function needsApproval(header: PlanHeader, sections: readonly PlanSection[]): boolean {
  const { revisionBody, procedure, changes = [] } = header;
  return (
    (revisionBody ?? procedure) !== undefined ||
    changes.length > 0 ||
    sections.some(({ operations }) => operations.length > 0)
  );
}

function canonicalText(document: PlanHeader | PlanSection): string {
  const canonical = serialize(document);
  if (canonical === undefined) throw new RangeError("the plan document cannot be encoded as JSON");
  return canonical;
}

function sortBy<T>(values: readonly T[], key: (value: T) => string = String): readonly T[] {
  return values
    .map((value) => ({ value, key: key(value) }))
    .sort((a, b) => compareText(a.key, b.key))
    .map(({ value }) => value);
}
