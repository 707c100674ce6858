/**
 * A plan as documents: a header and one section a device, each canonical JSON (RFC 8785). What a person approves is the digest of the header,
 * which names the digests of everything else; so two plans with the same inputs have the same bytes, and nothing that differs from run to run
 * (plan id, times, people, revision numbers) stands in them. Hashing is done by activities, never here.
 */
import type { GoalChange } from "../compare/goal-changes.ts";
import serialize from "canonicalize";
import { type Diagnostic, type Result, failure } from "../../model/diagnostic.ts";
import type { ServerDefaultsMode } from "../compare/compare.ts";
import {
  type Shape,
  anyJson,
  arrayOf,
  count,
  described,
  digest,
  flag,
  objectOf,
  oneOf,
  readShape,
  recordOf,
  text,
  unionOf,
} from "./document-shape.ts";
import { type Finding, sortFindings } from "../finding.ts";
import { countImpact } from "../impact.ts";
import { IMPACT_CLASSES, type Operation, POLICY_CLASSES, type PolicyClass } from "../operation.ts";
import { type OperationDocument, operationToDocument } from "./operation-json.ts";
import type { PlainJson } from "./plain-json.ts";
import { findingShape, insertShape } from "./finding-shape.ts";
import { type HealthCheck, healthChecksShape } from "./health-check.ts";
import { type SectionWrite, sectionWriteShape } from "./section-write.ts";
import { type SourceChange, sourceChangesShape } from "./source-change.ts";
import { type Rollout, rolloutShape } from "../rollout/rollout.ts";
import { type TestTerms, testTermsShape } from "../device-test/terms.ts";
import { type ComplianceFindings, complianceShape } from "./compliance-findings.ts";
import { compareText } from "../../model/compare-text.ts";
import { type PutNotes, putNotesShape } from "./difference.ts";
import { type TeamConsent, consentShape } from "./team-consent.ts";
import { type FileEdits, fileEditsShape } from "./file-edits.ts";

export const headerFormat = "tenure-plan/1";
export const sectionFormat = "tenure-plan-section/1";

/** SHA-256 in lower-case hex. */
export type Digest = string;

/** `change`: what a proposal needs. `enforce`: graph to device. `accept`: device to graph. `export`: a goal file to its host. */
export const PLAN_DIRECTIONS = ["change", "enforce", "accept", "export"] as const;
export type PlanDirection = (typeof PLAN_DIRECTIONS)[number];
/** Of plans that look at devices. */
export type DevicePlanDirection = Exclude<PlanDirection, "export">;
export type TransactionPolicy = "all-or-nothing" | "per-device";

export type PlanScope =
  /** The devices and paths of the proposal. */
  | { readonly kind: "proposal" }
  /**
   * Whole devices, or the paths below which the plan looks; findings say what came along with these. A device without a
   * section could not be read. Sorted.
   */
  | { readonly kind: "devices"; readonly devices: readonly string[]; readonly paths: readonly string[] }
  /** A host, and the goal file that it may fetch until then; absent: none. */
  | { readonly kind: "host"; readonly host: string; readonly exported?: Digest };

/** What the approval policy asks for at this plan. */
export interface ApprovalRequirement {
  /** Name of the policy that decided. */
  readonly policy: string;
  /** How many people have to approve. */
  readonly approvals: number;
  readonly author: "may-approve" | "may-not-approve";
  /** How many of them have to be of each of these groups; absent: anybody counts. */
  readonly groups?: Readonly<Record<string, number>>;
  /** How many have to be of each of these teams. A person counts for all their teams, and for a group besides. */
  readonly teams?: Readonly<Record<string, number>>;
}

/** A service whose status is another one once desired state is what the plan makes of it. */
export interface AffectedService {
  readonly service: string;
  readonly status: "consistent" | "inconsistent";
  /** All that it requires and would not find, by device and path; the first of them. */
  readonly because: readonly UnmetRequirement[];
  /** How many more there are. */
  readonly more?: number;
  /** Of an inconsistent service that the plan does not put. */
  readonly file?: string;
  readonly fileEdits?: FileEdits;
}

export interface UnmetRequirement {
  /** Name of the device. */
  readonly device: string;
  readonly path: string;
  readonly reason: "overridden" | "missing" | "contradicted";
  /** Absent where the item only has to be there. */
  readonly required?: PlainJson;
  /** Absent where there is no value. */
  readonly found?: PlainJson;
  /** The path is a foreign entry of an exclusive list. */
  readonly exclusive?: true;
}

export interface UnchangedServices {
  readonly services: number;
  /** The number of their devices, and of those that are not in the plan. */
  readonly devices: number;
  readonly unread: number;
}

export interface PlanHeader extends PutNotes {
  readonly format: typeof headerFormat;
  readonly direction: PlanDirection;
  readonly policy: TransactionPolicy;
  readonly scope: PlanScope;
  readonly allowUnrelated: boolean;
  readonly includeDrift: boolean;
  /** Change plans: the compiled proposal. Export plans: the goal file. */
  readonly proposal?: Digest;
  /** Export plans: how the goal file differs from the exported one. */
  readonly changes?: readonly GoalChange[];
  /** The revision that desired state takes; absent where it does not change. */
  readonly revisionBody?: Digest;
  readonly approval: ApprovalRequirement;
  /** The reasons for `approval.teams`, by team. Absent: none. */
  readonly consent?: readonly TeamConsent[];
  /** The services that become (in)consistent by it, by name. Absent: none. */
  readonly affected?: readonly AffectedService[];
  /** Service instances that come, change or go with it, by name. Absent: none. */
  readonly instances?: readonly PlannedInstance[];
  /** Definitions of services that come, change or go with it. Absent: none. */
  readonly definitions?: readonly PlannedDefinition[];
  /** Other texts that instances change to, where `definitions` does not show the difference. Absent: none. */
  readonly upgrades?: readonly PlannedUpgrade[];
  /** Devices of the plan that could not be read, by name: they have no section. Absent: none. */
  readonly unread?: readonly string[];
  /** Per-device plans. Absent: no batches and no failure limit. */
  readonly rollout?: Rollout;
  /** Puts: the submitted services that the plan leaves out. */
  readonly unchanged?: UnchangedServices;
  /** Rollbacks: the revision of the first import of each device that is newer than the target. */
  readonly importedLater?: Readonly<Record<string, number>>;
  /** Present: the plan has no operations, and was made by `service put --adopt` or `service remove --keep`. */
  readonly ownershipOnly?: "adopt" | "keep";
  /** Names of the devices that the plan removes from Tenure. It has no sections then. */
  readonly decommissioned?: readonly string[];
  /** Rollbacks: the devices that were decommissioned since, with the services that they had. */
  readonly notRestored?: Readonly<Record<string, readonly string[]>>;
  /** The changes in NetBox that its services follow. Absent: none. */
  readonly sources?: readonly SourceChange[];
  /** Present: the plan is a device test. */
  readonly test?: TestTerms;
  /** Absent: the plan adds no violation of a compliance rule. */
  readonly compliance?: ComplianceFindings;
  /** Section digests by device name. */
  readonly sections: Readonly<Record<string, Digest>>;
}

/** Without `before` it is new, without `after` it goes. */
export interface PlannedInstance {
  readonly service: string;
  /** `before` is that service, which the plan does not list as removed. */
  readonly renamedFrom?: string;
  readonly before?: InstanceText;
  readonly after?: InstanceText;
  /** The failed preconditions of its resources, each with the devices on which the instance therefore changes nothing. */
  readonly waiting?: readonly string[];
  /** Its other changes, such as selector, pinning, health checks and nested definitions. */
  readonly fields?: readonly PlannedField[];
  readonly allocations?: readonly PlannedAllocation[];
}

export interface PlannedField {
  readonly name: string;
  readonly before?: string;
  readonly after?: string;
}

export interface PlannedAllocation {
  readonly pool: string;
  readonly key: string;
  readonly value: string;
  readonly effect: "taken" | "freed";
}

export interface InstanceText {
  /** Name and version. */
  readonly definition: string;
  readonly parameters: PlainJson;
  /** Names of devices. */
  readonly targets: readonly string[];
}

export interface PlannedDefinition {
  readonly name: string;
  readonly version: string;
  readonly effect: "put" | "removed";
  /** The version that was stored before. */
  readonly replaces?: string;
  /** Lines of YAML without secrets, each after `+`, `-` or a space. Absent in plans of earlier releases. */
  readonly diff?: readonly string[];
  /** The instances that keep another text, directly or nested. */
  readonly behind?: readonly string[];
  /** The instances that name another version. */
  readonly pinned?: readonly string[];
  /** The instances that may use it; an earlier release did not record that. */
  readonly unrecorded?: readonly string[];
  /** Of a compliance rule: the changes that may let through what it did not before. */
  readonly weakened?: readonly string[];
}

export interface PlannedUpgrade extends Required<Pick<PlannedDefinition, "name" | "version" | "replaces" | "diff">> {
  readonly services: readonly string[];
}

/** Why an item goes or stays, as a reviewer reads it. */
export type ServiceLine =
  | {
      readonly kind: "removed";
      readonly path: string;
      /** Nobody owns it; it goes with the entry above it. */
      readonly unowned?: true;
      /** It existed before any service took it. */
      readonly existedSince?: number;
      readonly existedValue?: PlainJson;
    }
  | {
      readonly kind: "kept";
      readonly path: string;
      /** Surviving edges that keep it; `path` where one leads to something below it. None where a leafref keeps it. */
      readonly keptBy: readonly {
        readonly service: string;
        readonly relation: "owns" | "depends";
        readonly path?: string;
      }[];
      /** Items that keep it: leafrefs that point at it, or what stays in it, the first few of them. Absent where edges do. */
      readonly heldBy?: readonly string[];
      /** `holds-others`: something below it stays. `holds-unowned`: it has children that nobody owns (scope node). `released`: by `service remove --keep`. */
      readonly reason:
        | "owned"
        | "depended-on"
        | "referenced"
        | "on-remove-keep"
        | "holds-others"
        | "holds-unowned"
        | "released";
      readonly setBy: string;
      readonly value?: PlainJson;
    }
  /** The value of another service that owned or required it is replaced; that service becomes inconsistent (rule 2). */
  | {
      readonly kind: "overrides";
      readonly path: string;
      readonly overridden: string;
      /** Set if the broken requirement is not a value: `present`, `absent` or a position. */
      readonly requirement?: string;
      readonly before?: PlainJson;
      readonly after?: PlainJson;
    }
  /** The service owns from now on what is there as it is, since revision `since`: it goes with the service, unless that leaves it. */
  | { readonly kind: "taken"; readonly path: string; readonly since: number }
  /** The service depends on an item that is not there, or has another value (`found`) than it requires (rule 7). */
  | { readonly kind: "missing"; readonly path: string; readonly required?: PlainJson; readonly found?: PlainJson };

export interface SectionService {
  readonly service: string;
  /** `put` and `removed` by the proposal itself; `affected` by it, drift or acceptance. */
  readonly effect: "put" | "removed" | "affected";
  readonly lines: readonly ServiceLine[];
}

/** Something that the plan takes away or opens, in vendor-neutral words. */
export interface SectionEffect {
  /** A resource kind. */
  readonly kind: string;
  readonly message: string;
  /** The paths of the operations behind it, which are `disruptive`. None if it affects nothing that existed. */
  readonly operations: readonly string[];
}

export interface PlanSection {
  readonly format: typeof sectionFormat;
  /** Immutable id and present name of the device. */
  readonly device: string;
  readonly name: string;
  readonly goalBefore: Digest;
  readonly goalAfter: Digest;
  /** Of the normalised observation. */
  readonly observation: Digest;
  /** Of observation + operations: what verification compares with. */
  readonly expectedState: Digest;
  readonly moduleSet: Digest;
  /** Of what was known of the device: its profile in full, and what it taught. */
  readonly profile: Digest;
  /** The validation policy that the findings were judged by; absent where none is configured. */
  readonly validationPolicy?: Digest;
  /** Absent in sections stored before commit classes existed: those were all two-phase over NETCONF. */
  readonly write?: SectionWrite;
  /** Absent: none. */
  readonly checks?: readonly HealthCheck[];
  readonly datastore: "running" | "candidate" | "startup";
  readonly defaultsMode: ServerDefaultsMode;
  readonly completeness: "complete" | "incomplete";
  readonly operations: readonly OperationDocument[];
  readonly services: readonly SectionService[];
  /** How many operations of each class; classes that do not occur are absent. */
  readonly impact: Readonly<Partial<Record<PolicyClass, number>>>;
  /** Absent: none. */
  readonly effects?: readonly SectionEffect[];
  readonly findings: readonly Finding[];
}

export interface SectionInput extends Omit<PlanSection, "format" | "operations" | "impact"> {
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

/** The digest that was promised and the one that the bytes have, computed by the caller. */
export interface DigestCheck {
  readonly expected: Digest;
  readonly actual: Digest;
}

export type PlanDocumentCode = "document-digest" | "document-syntax" | "document-format" | "document-form";

/**
 * Reads a header's bytes. Refused, with a code: other bytes than promised (`document-digest`), no canonical JSON (`document-syntax`), a format
 * this version does not know (`document-format`), members missing, unknown or of another form (`document-form`, each with its place).
 */
export function parseHeaderDocument(bytes: string, check: DigestCheck): Result<PlanHeader> {
  return parseDocument<PlanHeader>(bytes, check, headerFormat, headerShape);
}

/** The same for a section. Operations are read against a schema by `operationsFromDocuments`. */
export function parseSectionDocument(bytes: string, check: DigestCheck): Result<PlanSection> {
  return parseDocument<PlanSection>(bytes, check, sectionFormat, sectionShape);
}

/**
 * Does the plan have to be approved? One without operations and without a change of desired state asks nobody; one that changes only
 * ownership still asks.
 */
export function needsApproval(header: PlanHeader, sections: readonly PlanSection[]): boolean {
  const { revisionBody, changes = [] } = header;
  return revisionBody !== undefined || changes.length > 0 || sections.some(({ operations }) => operations.length > 0);
}

function canonicalText(document: PlanHeader | PlanSection): string {
  const canonical = serialize(document);
  if (canonical === undefined) throw new RangeError("the plan document cannot be encoded as JSON");
  return canonical;
}

function parseDocument<T>(bytes: string, check: DigestCheck, format: string, shape: Shape): Result<T> {
  if (check.actual !== check.expected) {
    return refused("document-digest", "the document does not match its digest", check.expected);
  }
  let value: unknown;
  try {
    value = JSON.parse(bytes);
  } catch {
    return refused("document-syntax", "the document is not valid JSON", "canonical JSON (RFC 8785)");
  }
  const found = typeof value === "object" && value !== null && "format" in value ? value.format : undefined;
  if (found !== format) {
    const named = typeof found === "string" ? `format ${JSON.stringify(found)}` : "no format";
    return refused("document-format", `the document has ${named}, which this version cannot read`, format);
  }
  if (serialize(value) !== bytes) {
    return refused("document-syntax", "the document is not in canonical form", "canonical JSON (RFC 8785)");
  }
  return readShape<T>(shape, value);
}

function refused(code: PlanDocumentCode, message: string, expected: string): Result<never> {
  const diagnostic: Diagnostic<PlanDocumentCode> = { code, severity: "error", message, places: [], expected };
  return failure([diagnostic]);
}

function sortBy<T>(values: readonly T[], key: (value: T) => string = String): readonly T[] {
  return values
    .map((value) => ({ value, key: key(value) }))
    .sort((a, b) => compareText(a.key, b.key))
    .map(({ value }) => value);
}

const instanceShape = objectOf({ definition: text, parameters: anyJson, targets: arrayOf(text) });
const diffShape = described(arrayOf(text), "Lines of YAML without secrets, each after `+`, `-` or a space.");

export const headerShape = objectOf(
  {
    format: oneOf([headerFormat]),
    direction: described(
      oneOf(PLAN_DIRECTIONS),
      "The kind of plan: change desired state, enforce it on devices, accept drift, or export a host's goal file.",
    ),
    policy: oneOf(["all-or-nothing", "per-device"]),
    scope: unionOf("kind", {
      proposal: objectOf({ kind: text }),
      devices: objectOf({ kind: text, devices: arrayOf(text), paths: arrayOf(text) }),
      host: objectOf({ kind: text, host: text }, { exported: described(digest, "The host's previous goal file.") }),
    }),
    allowUnrelated: described(flag, "Configuration elsewhere may change between plan and apply."),
    includeDrift: described(flag, "The plan also corrects other drift on its devices."),
    approval: objectOf(
      { policy: text, approvals: count, author: oneOf(["may-approve", "may-not-approve"]) },
      { groups: recordOf(count), teams: recordOf(count) },
    ),
    sections: described(recordOf(digest), "Digests of the sections, by the names of the devices."),
  },
  {
    proposal: described(digest, "The compiled proposal of a change, or the new goal file of a host."),
    changes: described(
      arrayOf(
        objectOf({ op: oneOf(["create", "replace", "delete"]), path: text }, { before: anyJson, after: anyJson }),
      ),
      "How that goal file differs from the one before, by JSON Pointers.",
    ),
    revisionBody: described(digest, "The new revision of desired state; absent if it does not change."),
    instances: described(
      arrayOf(
        objectOf(
          { service: text },
          {
            renamedFrom: text,
            before: instanceShape,
            after: instanceShape,
            waiting: arrayOf(text),
            fields: described(
              arrayOf(objectOf({ name: text }, { before: text, after: text })),
              "Other changes, such as selector, pinning and health checks.",
            ),
            allocations: arrayOf(objectOf({ pool: text, key: text, value: text, effect: oneOf(["taken", "freed"]) })),
          },
        ),
      ),
      "Service instances that are created, updated or deleted.",
    ),
    definitions: described(
      arrayOf(
        objectOf(
          { name: text, version: text, effect: oneOf(["put", "removed"]) },
          {
            replaces: described(text, "The version that was stored before."),
            diff: diffShape,
            behind: described(arrayOf(text), "Instances that keep another text."),
            pinned: described(arrayOf(text), "Instances that name another version."),
            unrecorded: described(arrayOf(text), "Instances of an earlier release that may use it."),
            weakened: described(arrayOf(text), "Changes that may make a compliance rule weaker."),
          },
        ),
      ),
      "Service definitions, vendor documents (config.NAME), pools (pool.NAME) and compliance rules (compliance.NAME) that are created, updated or deleted.",
    ),
    upgrades: described(
      arrayOf(objectOf({ name: text, version: text, replaces: text, diff: diffShape, services: arrayOf(text) })),
      "Other texts that instances change to, where `definitions` does not show the difference.",
    ),
    unchanged: described(
      objectOf({ services: count, devices: count, unread: count }),
      "Submitted services that the plan leaves out, their devices, and how many of these were not read.",
    ),
    importedLater: described(recordOf(count), "Rollbacks: first import of each device that is newer than the target."),
    ownershipOnly: described(oneOf(["adopt", "keep"]), "Made by `service put --adopt` or `service remove --keep`."),
    decommissioned: described(arrayOf(text), "Devices that are removed from Tenure without being contacted."),
    notRestored: described(recordOf(arrayOf(text)), "Rollbacks: decommissioned devices, with their former services."),
    ...putNotesShape,
    sources: sourceChangesShape,
    rollout: rolloutShape,
    test: testTermsShape,
    compliance: complianceShape,
    consent: consentShape,
    unread: described(arrayOf(text), "Devices that could not be read when the plan was made: nothing is sent to them."),
    affected: arrayOf(
      objectOf(
        {
          service: text,
          status: oneOf(["consistent", "inconsistent"]),
          because: arrayOf(
            objectOf(
              { device: text, path: text, reason: oneOf(["overridden", "missing", "contradicted"]) },
              { required: anyJson, found: anyJson, exclusive: flag },
            ),
          ),
        },
        { more: count, file: text, fileEdits: fileEditsShape },
      ),
    ),
  },
);

const causeShape = unionOf("kind", {
  "service-put": objectOf({ kind: text, service: text }, { repair: oneOf(["override", "drift"]) }),
  implied: objectOf({ kind: text }),
  "service-remove": objectOf({ kind: text, service: text }),
  edit: objectOf({ kind: text }),
  rollback: objectOf({ kind: text, revision: count }),
  recorded: objectOf({ kind: text, since: count }, { services: arrayOf(text) }),
  drift: objectOf({ kind: text }, { services: arrayOf(text) }),
});

const operationCommon = { op: text, path: text, causes: arrayOf(causeShape), impact: oneOf(IMPACT_CLASSES) };
const implied = arrayOf(objectOf({ path: text, before: anyJson }));
const operationShape = unionOf("op", {
  create: objectOf({ ...operationCommon, after: anyJson }, { insert: insertShape, default: anyJson, implied }),
  replace: objectOf({ ...operationCommon, before: anyJson, after: anyJson }, { implied }),
  delete: objectOf({ ...operationCommon, before: anyJson }, { default: anyJson, implied }),
  move: objectOf({ ...operationCommon, insert: insertShape }, { implied }),
});

const lineShape = unionOf("kind", {
  removed: objectOf({ kind: text, path: text }, { unowned: flag, existedSince: count, existedValue: anyJson }),
  kept: objectOf(
    {
      kind: text,
      path: text,
      keptBy: arrayOf(objectOf({ service: text, relation: oneOf(["owns", "depends"]) }, { path: text })),
      reason: oneOf([
        "owned",
        "depended-on",
        "referenced",
        "on-remove-keep",
        "holds-others",
        "holds-unowned",
        "released",
      ]),
      setBy: text,
    },
    { heldBy: arrayOf(text), value: anyJson },
  ),
  overrides: objectOf(
    { kind: text, path: text, overridden: text },
    { requirement: text, before: anyJson, after: anyJson },
  ),
  taken: objectOf({ kind: text, path: text, since: count }),
  missing: objectOf({ kind: text, path: text }, { required: anyJson, found: anyJson }),
});

export const sectionShape = objectOf(
  {
    format: oneOf([sectionFormat]),
    device: described(text, "The immutable device id."),
    name: text,
    goalBefore: described(digest, "The device goal file that the plan starts from."),
    goalAfter: described(digest, "The device goal file after the plan."),
    observation: described(digest, "The running configuration when the plan was created."),
    expectedState: described(digest, "The expected running configuration after the plan."),
    moduleSet: described(digest, "The device's YANG module set."),
    profile: described(digest, "The device profile and learned device behaviour."),
    datastore: oneOf(["running", "candidate", "startup"]),
    defaultsMode: oneOf(["explicit", "trim", "report-all"]),
    completeness: oneOf(["complete", "incomplete"]),
    operations: arrayOf(operationShape),
    services: arrayOf(
      objectOf({ service: text, effect: oneOf(["put", "removed", "affected"]), lines: arrayOf(lineShape) }),
    ),
    impact: objectOf({}, Object.fromEntries(POLICY_CLASSES.map((impact) => [impact, count]))),
    findings: arrayOf(findingShape),
  },
  {
    validationPolicy: described(digest, "The validation policy applied to the findings."),
    write: sectionWriteShape,
    effects: described(
      arrayOf(objectOf({ kind: text, message: text, operations: arrayOf(text) })),
      "What the plan takes away or opens. The operations at the listed paths also have the impact class disruptive.",
    ),
    checks: healthChecksShape,
  },
);
