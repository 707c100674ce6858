/** The stored form of a plan's header. An optional list is absent if it is empty. */
import * as z from "zod/mini";
import { complianceFindings } from "./compliance-findings.ts";
import { putNotes } from "./difference.ts";
import { anyJson, byName, count, described, digest, flag, marker, optional, text, texts } from "./fields.ts";
import { fileEdits } from "./file-edits.ts";
import { subjects } from "./health-check-schema.ts";
import { procedureTerms } from "./procedure-terms.ts";
import { sourceChange } from "./source-change.ts";
import { teamConsent } from "./team-consent.ts";

/** `change`: what a proposal needs. `enforce`: graph to device. `accept`: device to graph. `export`: a goal file to its host. */
export const PLAN_DIRECTIONS = ["change", "enforce", "accept", "export"] as const;

const scope = z.discriminatedUnion("kind", [
  /** The devices and paths of the proposal. */
  z.strictObject({ kind: z.literal("proposal") }),
  /**
   * Whole devices, or the paths below which the plan looks; findings say what came along with these. A device without a
   * section could not be read. Sorted.
   */
  z.strictObject({ kind: z.literal("devices"), devices: texts, paths: texts }),
  /** A host, and the goal file that it may fetch until then; absent: none. */
  z.strictObject({ kind: z.literal("host"), host: text, exported: optional(digest, "The host's previous goal file.") }),
]);

/** What the approval policy asks for at this plan. */
export const approvalRequirement = z.strictObject({
  /** Name of the policy that decided. */
  policy: text,
  /** How many people have to approve. */
  approvals: count,
  author: z.enum(["may-approve", "may-not-approve"]),
  /** How many of them have to be of each of these groups; absent: anybody counts. */
  groups: optional(byName(count)),
  /** How many have to be of each of these teams. A person counts for all their teams, and for a group besides. */
  teams: optional(byName(count)),
});

/** One difference between two goal files of a host. */
export const goalChange = z.strictObject({
  op: z.enum(["create", "replace", "delete"]),
  /** JSON Pointer (RFC 6901). */
  path: text,
  before: optional(anyJson),
  after: optional(anyJson),
});

export const unmetRequirement = z.strictObject({
  /** Name of the device. */
  device: text,
  path: text,
  reason: z.enum(["overridden", "missing", "contradicted"]),
  /** Absent where the item only has to be there. */
  required: optional(anyJson),
  /** Absent where there is no value. */
  found: optional(anyJson),
  /** The path is a foreign entry of an exclusive list. */
  exclusive: optional(marker),
});

/** A service whose status is another one once desired state is what the plan makes of it. */
export const affectedService = z.strictObject({
  service: text,
  status: z.enum(["consistent", "inconsistent"]),
  /** All that it requires and would not find, by device and path; the first of them. */
  because: z.array(unmetRequirement),
  /** How many more there are. */
  more: optional(count),
  /** Of an inconsistent service that the plan does not put. */
  file: optional(text),
  fileEdits: optional(
    fileEdits,
    "The edits that make the service's document agree. An edit without a value removes its field.",
  ),
});

export const instanceText = z.strictObject({
  /** Name and version. */
  definition: text,
  parameters: anyJson,
  /** Names of devices. */
  targets: texts,
});

export const plannedField = z.strictObject({ name: text, before: optional(text), after: optional(text) });

export const plannedAllocation = z.strictObject({
  pool: text,
  key: text,
  value: text,
  effect: z.enum(["taken", "freed"]),
});

/** Without `before` it is new, without `after` it goes. */
export const plannedInstance = z.strictObject({
  service: text,
  /** `before` is that service, which the plan does not list as removed. */
  renamedFrom: optional(text),
  before: optional(instanceText),
  after: optional(instanceText),
  /** The failed preconditions of its resources, each with the devices on which the instance therefore changes nothing. */
  waiting: optional(texts),
  fields: optional(z.array(plannedField), "Other changes, such as selector, pinning and health checks."),
  allocations: optional(z.array(plannedAllocation)),
});

const diff = described(texts, "Lines of YAML without secrets, each after `+`, `-` or a space.");

export const plannedDefinition = z.strictObject({
  name: text,
  version: text,
  effect: z.enum(["put", "removed"]),
  replaces: optional(text, "The version that was stored before."),
  /** Absent in plans of earlier releases. */
  diff: optional(diff),
  /** They use it directly or nested. */
  behind: optional(texts, "Instances that keep another text."),
  pinned: optional(texts, "Instances that name another version."),
  unrecorded: optional(texts, "Instances of an earlier release that may use it."),
  weakened: optional(texts, "Changes that may make a compliance rule weaker."),
});

export const plannedUpgrade = z.strictObject({ name: text, version: text, replaces: text, diff, services: texts });

export const rollout = z.strictObject({
  batches: described(z.array(texts), "Names of the devices with changes. A batch starts after the one before."),
  canary: described(flag, "Any failure in the first batch stops the rollout."),
  waitSeconds: described(count, "The wait between batches."),
  maxFailures: described(count, "The rollout stops when more devices than this have failed."),
});

export const testTerms = z.strictObject({
  /** The rollback timer of the test's confirmed commits. */
  timerSeconds: count,
  port: optional(text, "The spare port on which the test runs the tickets of the profile."),
  walk: optional(
    z.strictObject({ files: texts, lines: count, document: digest }),
    "The configurations that a lab device is first walked through, and the digest of their encrypted text.",
  ),
});

export const headerSchema = z.strictObject({
  format: z.literal("tenure-plan/1"),
  direction: described(
    z.enum(PLAN_DIRECTIONS),
    "The kind of plan: change desired state, enforce it on devices, accept drift, or export a host's goal file.",
  ),
  policy: z.enum(["all-or-nothing", "per-device"]),
  scope,
  allowUnrelated: described(flag, "Configuration elsewhere may change between plan and apply."),
  includeDrift: described(flag, "The plan also corrects other drift on its devices."),
  approval: approvalRequirement,
  expectLoss: optional(texts, "The prefixes, peers, ports, VLANs, VRFs and filters whose loss is intended."),
  expectGain: optional(
    texts,
    "The prefixes that may be newly advertised, and the external peers that may be sent any.",
  ),
  noCheck: optional(marker, "The default state check is turned off."),
  neighbors: optional(
    z.strictObject({
      names: described(texts, "The devices that the state check reads besides the changed ones."),
      unchecked: optional(texts, "The neighbors that a transaction does not read, because it has too many."),
      farEnds: described(z.array(z.extend(subjects, { name: text })), "The ends of the links that may go down."),
      prefixes: described(texts, "The subnets of those links, and of links that are renumbered."),
    }),
  ),
  agent: optional(text, "The agent that proposed the change."),
  window: optional(
    z.strictObject({ at: optional(text), until: text }),
    "The requested window, in UTC. No approval applies the plan outside it.",
  ),
  sections: described(byName(digest), "Digests of the sections, by the names of the devices."),
  proposal: optional(digest, "The compiled proposal of a change, or the new goal file of a host."),
  /** Export plans. */
  changes: optional(z.array(goalChange), "How that goal file differs from the one before, by JSON Pointers."),
  revisionBody: optional(digest, "The new revision of desired state; absent if it does not change."),
  /** By name. */
  instances: optional(z.array(plannedInstance), "Service instances that are created, updated or deleted."),
  definitions: optional(
    z.array(plannedDefinition),
    "Service definitions, vendor documents (config.NAME), pools (pool.NAME) and compliance rules (compliance.NAME) that are created, updated or deleted.",
  ),
  upgrades: optional(
    z.array(plannedUpgrade),
    "Other texts that instances change to, where `definitions` does not show the difference.",
  ),
  unchanged: optional(
    z.strictObject({ services: count, devices: count, unread: count }),
    "Submitted services that the plan leaves out, their devices, and how many of these were not read.",
  ),
  /** The values are revisions. */
  importedLater: optional(byName(count), "Rollbacks: first import of each device that is newer than the target."),
  /** Present: the plan has no operations. */
  ownershipOnly: optional(z.enum(["adopt", "keep"]), "Made by `service put --adopt` or `service remove --keep`."),
  /** By name. The plan has no sections then. */
  decommissioned: optional(texts, "Devices that are removed from Tenure without being contacted."),
  notRestored: optional(byName(texts), "Rollbacks: decommissioned devices, with their former services."),
  ...putNotes.shape,
  sources: optional(z.array(sourceChange), "The changed NetBox objects that each service reads for each device."),
  /** Per-device plans. Absent: no batches and no failure limit. */
  rollout: optional(rollout),
  test: optional(
    testTerms,
    "A device test: the change is written up to twice and undone each time. Desired state does not change.",
  ),
  procedure: optional(procedureTerms, "The steps of a procedure. The plan has no sections of its own then."),
  compliance: optional(complianceFindings, "The violations of compliance rules that the plan adds."),
  /** The reasons for `approval.teams`. */
  consent: optional(
    z.array(teamConsent),
    "The teams that must approve, each with its first affected services and an example node.",
  ),
  /** By name. They have no section. */
  unread: optional(texts, "Devices that could not be read when the plan was made: nothing is sent to them."),
  /** The services that become (in)consistent by it, by name. */
  affected: optional(z.array(affectedService)),
});
