/** The stored form of a plan's section: what the plan does on one device. */
import * as z from "zod/mini";
import { IMPACT_CLASSES, COUNTED_CLASSES, type CountedClass } from "../operation.ts";
import { anyJson, codeValues, count, described, digest, marker, optional, text, texts } from "./fields.ts";
import { finding } from "./finding-schema.ts";
import { healthCheck, stateTerms, subjects } from "./health-check-schema.ts";
import { cause, insert } from "./operation-parts.ts";
import { credentialsSwitch, operationLines, sectionCli, sectionWrite } from "./section-write.ts";

const path = text;

const common = {
  path,
  causes: z.array(cause),
  impact: z.enum(IMPACT_CLASSES),
  lines: optional(operationLines, "On a CLI device, the same as configuration lines."),
  /** Nodes that go by themselves: those of another case, and those whose `when` becomes false. */
  implied: optional(z.array(z.strictObject({ path, before: anyJson }))),
};

/**
 * `before` and `after` hold RFC 7951 values: a leaf's value, an entry with its keys and all below it, a secret as
 * `{"keyId","hmac"}`. `default` is the value in use while the leaf is absent: before a create, after a delete.
 */
export const operation = z.discriminatedUnion("op", [
  z.strictObject({
    op: z.literal("create"),
    ...common,
    after: anyJson,
    insert: optional(insert),
    default: optional(anyJson),
  }),
  z.strictObject({ op: z.literal("replace"), ...common, before: anyJson, after: anyJson }),
  z.strictObject({ op: z.literal("delete"), ...common, before: anyJson, default: optional(anyJson) }),
  z.strictObject({ op: z.literal("move"), ...common, insert }),
]);

/** Why an item goes or stays, as a reviewer reads it. */
export const serviceLine = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("removed"),
    path,
    /** Nobody owns it; it goes with the entry above it. */
    unowned: optional(marker),
    /** It existed before any service took it. */
    existedSince: optional(count),
    existedValue: optional(anyJson),
  }),
  z.strictObject({
    kind: z.literal("kept"),
    path,
    /** Surviving edges that keep it; `path` where one leads to something below it. None where a leafref keeps it. */
    keptBy: z.array(z.strictObject({ service: text, relation: z.enum(["owns", "depends"]), path: optional(path) })),
    /** Items that keep it: leafrefs that point at it, or what stays in it, the first few of them. Absent where edges do. */
    heldBy: optional(texts),
    /** `holds-others`: something below it stays. `holds-unowned`: it has children that nobody owns (scope node). `released`: by `service remove --keep`. `existed`: before the service. `replaced`: it took the place of such a node. */
    reason: z.enum([
      "owned",
      "depended-on",
      "referenced",
      "on-remove-keep",
      "holds-others",
      "holds-unowned",
      "released",
      "existed",
      "replaced",
    ]),
    setBy: text,
    value: optional(anyJson),
  }),
  /** The value of another service that owned or required it is replaced; that service becomes inconsistent (rule 2). */
  z.strictObject({
    kind: z.literal("overrides"),
    path,
    overridden: text,
    /** Set if the broken requirement is not a value: `present`, `absent` or a position. */
    requirement: optional(text),
    before: optional(anyJson),
    after: optional(anyJson),
  }),
  /** The service owns from now on what is there as it is, since revision `since`: it goes with the service, unless that leaves it. */
  z.strictObject({ kind: z.literal("taken"), path, since: count }),
  /** The service depends on an item that is not there, or has another value (`found`) than it requires (rule 7). */
  z.strictObject({ kind: z.literal("missing"), path, required: optional(anyJson), found: optional(anyJson) }),
]);

export const sectionService = z.strictObject({
  service: text,
  /** `put` and `removed` by the proposal itself; `affected` by it, drift or acceptance. */
  effect: z.enum(["put", "removed", "affected"]),
  lines: z.array(serviceLine),
});

/** The comparison of an access list or routing policy before and after the plan. */
export const sectionFilter = z.strictObject({
  subject: described(text, "Its kind and name."),
  usedBy: described(texts, "The interfaces, peers and other lines at which the findings apply."),
  verdict: described(z.enum(["same", "changed", "unknown"]), "A filter that nothing uses may count as same."),
  findings: described(texts, "What it newly permits, denies or modifies, each with an example."),
  mayOpen: optional(marker, "It permits something new, or may. The device then has the class opens-filter."),
});

/** Something that the plan takes away or opens, in vendor-neutral words. */
export const sectionEffect = z.strictObject({
  /**
   * A resource kind, or `reference` for another node that is still referred to. On a CLI device also `gap` between its
   * commands, `policy` for the peers of a changed filter, `session` for Tenure's own. On any device, `login` for
   * Tenure's credentials, `filter` for the comparison of a filter, `outage` for a drain or shutdown, `unsaved` for accepted drift, and `unknown` for changes whose effect is not computed.
   */
  kind: text,
  code: optional(text, "With the values, what an approval covers. The wording of the message can change."),
  values: optional(codeValues),
  message: text,
  /** The paths of the operations behind it, which are `disruptive`. None if it affects nothing that existed. */
  operations: texts,
  filter: optional(sectionFilter),
});

const classCounts = Object.fromEntries(COUNTED_CLASSES.map((impact) => [impact, optional(count)]));

export const sectionSchema = z.strictObject({
  format: z.literal("tenure-plan-section/1"),
  hasCodes: optional(marker, "Effects and the warnings about commands have codes. Absent up to release 0.30."),
  device: described(text, "The immutable device id."),
  /** The present name of the device. */
  name: text,
  goalBefore: described(digest, "The device goal file that the plan starts from."),
  goalAfter: described(digest, "The device goal file after the plan."),
  observation: described(digest, "The running configuration when the plan was created."),
  /** Of observation + operations: what verification compares with. */
  expectedState: described(digest, "The expected running configuration after the plan."),
  moduleSet: described(digest, "The device's YANG module set."),
  profile: described(digest, "The device profile and learned device behaviour."),
  datastore: z.enum(["running", "candidate", "startup"]),
  defaultsMode: z.enum(["explicit", "trim", "report-all"]),
  completeness: z.enum(["complete", "incomplete"]),
  operations: z.array(operation),
  services: z.array(sectionService),
  /** How many operations of each class; classes that do not occur are absent. */
  impact: z.strictObject(classCounts) as z.ZodMiniType<Partial<Record<CountedClass, number>>>,
  findings: z.array(finding),
  /** Absent where none is configured. */
  validationPolicy: optional(digest, "The validation policy applied to the findings."),
  /** Absent in sections stored before commit classes existed: those were all two-phase over NETCONF. */
  write: optional(sectionWrite),
  savesDrift: optional(marker, "The save after the change also makes the drift in the findings permanent."),
  cli: optional(sectionCli, "The commands for a CLI device."),
  credentials: optional(credentialsSwitch, "The references to Tenure's credentials before and after the plan."),
  effects: optional(
    z.array(sectionEffect),
    "What the plan takes away or opens. The operations at the listed paths also have the impact class disruptive.",
  ),
  checks: optional(z.array(healthCheck), "Health checks that must pass before the change is confirmed."),
  state: optional(stateTerms, "The comparison of operational state before and after the change."),
  takesDown: optional(subjects, "The ports and sessions that it shuts down or removes. No state check requires them."),
  deletedPrefixes: optional(texts, "Of the static routes and addresses that it deletes. No state check requires them."),
});
