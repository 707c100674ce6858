/** Findings and ownership changes as sentences. */
import { grouped } from "../../model/grouped.ts";
import { warningText } from "../device/scope/scope-text.ts";
import type { SectionEffect, ServiceLine } from "../documents/plan-document.ts";
import { ANOTHER_PLAN, type Finding, type LeftAlone } from "../finding.ts";
import { counted, valueText, namesText } from "../text/value-text.ts";
import { type NodeText, pathWithValue } from "./node-text.ts";
import { unknownManagement } from "../text/device-limits.ts";

export interface Note {
  /** A `risk` is a warning about the device as a whole. */
  readonly level: "note" | "warning" | "risk";
  readonly text: string;
  /** A plural that names warnings of this kind. Many of one topic are folded under it. */
  readonly topic?: string;
  /** The requirement of a service that it reports as broken. */
  readonly unmet?: { readonly service: string; readonly path: string };
  /** Present: a brief review may count the note. */
  readonly node?: NodeFact;
  /** Present: the risk is true of every plan for the device, and a brief review has these words for it. */
  readonly limit?: string | undefined;
  /** Present: `text` names a filter. Devices with the same findings share the note, whatever uses the filter there. */
  readonly filter?: Pick<NonNullable<SectionEffect["filter"]>, "usedBy" | "findings">;
  /** A brief review omits it beside changes. */
  readonly isBookkeeping?: true;
}

export interface NodeFact {
  readonly path: string;
  /** The label of a count of such notes. */
  readonly topic: string;
  /** A narrower label, which names the service or the reason. */
  readonly subject?: string;
}

/** A note with all the devices that have it, if it concerns any. */
export interface SharedNote extends Omit<Note, "level"> {
  readonly names: readonly string[];
}

export const note = (text: string): Note => ({ level: "note", text });
export const warning = (text: string, topic?: string): Note => ({ level: "warning", text, ...(topic && { topic }) });
export const risk = (text: string): Note => ({ level: "risk", text });
export const nodeNote = (text: string, node: NodeFact): Note => ({ level: "note", text, node });
export const bookkeeping = (each: Note): Note => ({ ...each, isBookkeeping: true });

/** `TOPIC: DETAIL`. */
export function topicNote(topic: string, { path }: Pick<NodeFact, "path">, detail: string): Note {
  return nodeNote(`${topic}: ${detail}`, { path, topic });
}

type FindingOf<Kind> = Extract<Finding, { readonly kind: Kind }>;

const UNVERIFIABLE = {
  "secret-key": "the secret is encrypted with another key",
  "secret-text": "the device encodes the secret differently on each read",
  "opaque-encoding": "the anydata content has another encoding",
  "trimmed-default": "the device omits defaults, and this one selects a case",
} as const;

const STANDING_KINDS: ReadonlySet<Finding["kind"]> = new Set([
  "explicitness",
  "read-warning",
  "excluded-modules",
  "validation-standing",
]);

const SECRET_REASONS: ReadonlySet<string> = new Set(["secret-key", "secret-text"]);

/** It is true of the device with or without a change, and asks nothing of the change's reviewer. */
export function isStandingFact(finding: Finding, isWritten: (path: string) => boolean): boolean {
  if (finding.kind === "server-default") return !isWritten(finding.path);
  // The other reasons, like a reserved node, concern a desired value that is not sent.
  if (finding.kind === "unverifiable") return SECRET_REASONS.has(finding.reason) && !isWritten(finding.path);
  if (finding.kind === "unmanaged") return finding.effect === undefined;
  if (finding.kind === "left-alone") return finding.reason === "device-made";
  return STANDING_KINDS.has(finding.kind);
}

export function findingNote(finding: Finding, pathText: NodeText = pathWithValue): Note {
  if (finding.kind === "reference-cycle")
    return note(
      `Sent in one edit because they refer to each other: ${finding.paths.map((each) => pathText(each)).join(", ")}`,
    );
  const path = pathText(finding.path);
  switch (finding.kind) {
    case "explicitness": {
      const side = finding.desired === "set" ? "in the desired configuration" : "on the device";
      return topicNote(`Default value, set explicitly only ${side}`, finding, `${path} ${valueText(finding.value)}`);
    }
    case "server-default":
      return nodeNote(
        `Default of ${path}: the device reports ${valueText(finding.found)}, its model says ${valueText(finding.schemaDefault)}`,
        { path: finding.path, topic: "The device reports other defaults than its model" },
      );
    case "when-false":
      return warning(
        `${path} is not sent because its when condition is false: ${finding.when}`,
        "nodes are not sent because their when conditions are false",
      );
    case "leaf-list-defaults":
      return note(
        `Defaults of ${path} ${finding.use === "begins" ? "take effect" : "no longer apply"}: ${valueText(finding.value)}`,
      );
    case "unverifiable":
      return topicNote("Not compared", finding, `${path} (${UNVERIFIABLE[finding.reason]})`);
    case "left-alone":
      return unchangedNote(finding, pathText);
    case "unmanaged":
      return unmanagedNote(finding, path);
    case "read-warning":
      return note(warningText(finding));
    case "secret-literal":
      return warning(`${path}: ${finding.message}`, "secrets are stored in clear text in service documents");
    case "excluded-modules":
      return note(`Not compared: ${counted(finding.count, "module")} outside the managed model family`);
    case "drift":
      return driftNote(finding, path);
    case "taken-along":
      return note(`Also included: ${path} (${inclusionReason(finding, pathText(finding.for))})`);
    case "validation": {
      const tag = finding.errorAppTag === undefined ? "" : ` (${finding.errorAppTag})`;
      const policy = finding.severity === "error" ? " that the validation policy enforces" : "";
      return warning(
        `violates a YANG constraint${policy}: ${path}: ${finding.message}${tag}`,
        `violations of YANG constraints${policy}`,
      );
    }
    case "management-path-unknown": {
      const { label, text } = unknownManagement(finding.missing);
      return { ...risk(`${text}. Check that this plan keeps management access.`), limit: label };
    }
    case "validation-standing":
      return note(`The running configuration already violates ${counted(finding.count, "YANG constraint")}`);
  }
}

function driftNote(finding: FindingOf<"drift">, path: string): Note {
  const text = driftText(finding, path);
  const { scope, undoes } = finding;
  if (scope === "touched" && undoes === undefined)
    return warning(`overwrites an out-of-band change: ${text}`, "out-of-band changes are overwritten");
  if (undoes === undefined) return topicNote("Out-of-band change, not corrected by this plan", finding, text);
  if (scope === "unrelated" && undoes === ANOTHER_PLAN) return topicNote("Written by another plan", finding, text);
  if (scope === "unrelated") return topicNote("Earlier change of desired state, not sent by this plan", finding, text);
  return undoes === ANOTHER_PLAN
    ? warning(`overwrites the change of another plan: ${text}`, "changes of other plans are overwritten")
    : warning(`replaces an earlier change that the device has not got: ${text}`, "unsent changes are replaced");
}

function driftText({ op, expected, found, lines }: FindingOf<"drift">, path: string): string {
  if (op === "move") return `${path}: moved`;
  if (lines === undefined) return `${path}: desired ${valueText(expected)}, running ${valueText(found)}`;
  const side = (rows: readonly string[]): string =>
    namesText(rows.map((row) => JSON.stringify(row.trim()))) || "nothing";
  const place = lines.context.length === 0 ? "" : `${lines.context.join(" > ")}: `;
  return `${place}desired ${side(lines.after)}, running ${side(lines.before)}`;
}

function unmanagedNote(finding: FindingOf<"unmanaged">, path: string): Note {
  const { effect, message } = finding;
  if (effect === undefined) return topicNote("Unmanaged, not changed", finding, `${path}: ${message}`);
  switch (effect) {
    case "differs":
      return note(`Desired, but not active on the device: ${path}: ${message}`);
    case "changed":
      return note(
        `Unmanaged node ${message}: ${path}. Tenure cannot correct it; tenure import --overwrite-desired accepts it`,
      );
    case "unverified":
      return note(`Unmanaged, so not verified or sent: ${path}: ${message}`);
    case "deleted":
      return warning(
        `deletes the unmanaged node ${path}, which Tenure cannot restore: ${message}`,
        "unmanaged nodes are deleted, which Tenure cannot restore",
      );
  }
}

function unchangedNote(finding: LeftAlone, nodeText: NodeText): Note {
  const path = nodeText(finding.path);
  const value = finding.found === undefined ? "" : ` ${valueText(finding.found)}`;
  const reason = unchangedReason(finding, nodeText);
  return nodeNote(`Not changed: ${path}${value} (${reason})`, { path: finding.path, topic: `Not changed (${reason})` });
}

function unchangedReason({ reason, message = "", by = "" }: LeftAlone, nodeText: NodeText): string {
  switch (reason) {
    case "device-made":
      return "created by the device";
    case "undeletable":
      return "this device type cannot delete it";
    case "delete-refused":
      return `the device refused to delete it: ${message}`;
    case "needed":
      return `referenced by ${nodeText(by)}, which the device keeps`;
    case "reserved":
      return "reserved by the device";
    case "secret-changed":
      return "the encoded secret changed on the device; plan with only this --path to enforce or accept it";
  }
}

function inclusionReason(finding: FindingOf<"taken-along">, other: string): string {
  return {
    ancestor: `parent of ${other}, with its mandatory nodes`,
    case: `in the same choice as ${other}`,
    "user-order": `order of the list that contains ${other}`,
    referenced: `referenced by ${other}`,
    referrer: `refers to the deleted ${other}`,
    demanding: `invalid without ${other}`,
  }[finding.reason];
}

/** Undefined for a removal, which `removalNotes` states. Revision numbers are left out, so that devices can share the note. */
export function ownershipNote(
  service: string,
  line: ServiceLine,
  nodeText: NodeText = pathWithValue,
): Note | undefined {
  const path = nodeText(line.path);
  switch (line.kind) {
    case "removed":
      return undefined;
    case "kept": {
      const text = `Kept: ${nodeText(line.path, line.value)} (${keptReason(line, nodeText)})`;
      return nodeNote(text, { path: line.path, ...keptLabels(line) });
    }
    case "overrides": {
      const text =
        line.requirement === undefined
          ? `overrides ${nodeText(line.path, line.before)} of service ${line.overridden}.`
          : `overrides service ${line.overridden}, which requires ${path} to be ${line.requirement}.`;
      return {
        ...warning(text, "requirements of services are overridden"),
        unmet: { service: line.overridden, path: line.path },
      };
    }
    case "taken":
      return bookkeeping(
        nodeNote(`Service ${service} takes ownership of the existing ${path}`, {
          path: line.path,
          topic: "Services take ownership",
          subject: `Service ${service} takes ownership`,
        }),
      );
    case "missing": {
      const text =
        line.found === undefined
          ? `service ${service} depends on ${path}, which does not exist.`
          : `service ${service} depends on ${nodeText(line.path, line.required)}, but it is ${valueText(line.found)}.`;
      return { ...warning(text, "dependencies of services are not met"), unmet: { service, path: line.path } };
    }
  }
}

type KeptLine = Extract<ServiceLine, { readonly kind: "kept" }>;

export const FIXED_REASONS: Partial<Record<KeptLine["reason"], string>> = {
  "on-remove-keep": "onRemove: keep",
  released: "released by service remove --keep",
  existed: "existed before the service; tenure delete removes it",
  replaced: "replaced a setting that existed before the service",
};

function keptLabels(line: KeptLine): Omit<NodeFact, "path"> {
  if (FIXED_REASONS[line.reason] !== undefined) return { topic: `Kept (${keptReason(line, pathWithValue)})` };
  const services = [...new Set(line.keptBy.map(({ service }) => service))];
  return services.length === 0
    ? { topic: "Kept for other configuration" }
    : { topic: "Kept for other services", subject: `Kept for service ${namesText(services)}` };
}

/** One for each service and relation. A claim on the node itself wins over those on its descendants. */
function distinctKeepers(keepers: KeptLine["keptBy"]): KeptLine["keptBy"] {
  const claims = grouped(keepers, ({ service, relation }) => `${relation} ${service}`);
  return [...claims.values()].flatMap((same) => same.find(({ path }) => path === undefined) ?? same.slice(0, 1));
}

function keptReason({ reason, keptBy, heldBy = [] }: KeptLine, nodeText: NodeText): string {
  const holders = heldBy.map((path) => nodeText(path)).join(", ");
  if (FIXED_REASONS[reason] !== undefined) return FIXED_REASONS[reason];
  if (reason === "holds-others") return `contains ${holders}, which is kept`;
  if (reason === "holds-unowned") return `contains ${holders}, which no service owns; tenure delete removes it`;
  return [
    ...distinctKeepers(keptBy).map(
      ({ service, relation, path }) =>
        `${path === undefined ? "" : `${nodeText(path)} is `}${relation === "owns" ? "also owned" : "required"} by service ${service}`,
    ),
    ...(holders === "" ? [] : [`referenced by ${holders}`]),
  ].join("; ");
}
