/** Compliance rules, their input and their results. */
import type { SourcePosition } from "../../../model/diagnostic.ts";
import type { StateValue } from "../../compile/condition.ts";

/** Rules are stored as definitions. A name that users give to a definition cannot have a dot. */
export const RULE_PREFIX = "compliance.";

export interface LinesSubject {
  readonly lines: string;
  readonly forbidden: boolean;
  /** Only the outermost blocks with these lines are checked. */
  readonly having?: string;
  /** Forbidden lines, except for those that `lines` requires. */
  readonly noOther?: string;
}

export type RuleSubject =
  { readonly path: string; readonly reads?: ExpressionReads } | { readonly kind: string } | LinesSubject;

export interface Waiver {
  /** Device names and selectors. */
  readonly devices: readonly string[];
  /** Absent: the whole device. */
  readonly path?: string;
  readonly reason: string;
  /** As written. */
  readonly expires: string;
  /** Epoch milliseconds from which it no longer holds. */
  readonly until: number;
}

const DAY_MS = 86_400_000;

/** A date without a time includes that day, in UTC. */
export function waiverEnd(expires: string): number {
  return Date.parse(expires) + (expires.includes("T") ? 0 : DAY_MS);
}

/** The service that corrects a violation. */
export interface RuleFix {
  readonly definition: string;
  /** JSON data. */
  readonly parameters?: unknown;
}

export interface ComplianceRule {
  readonly name: string;
  readonly description?: string;
  readonly severity: "error" | "warning";
  /** Device names and selectors. */
  readonly devices: readonly string[];
  readonly subject: RuleSubject;
  /** The rule ignores nodes for which this is false. */
  readonly where?: string;
  readonly condition?: string;
  /** A device without a node fails. */
  readonly required: boolean;
  readonly unique: boolean;
  /** The part of a value that must be unique. Absent: the whole value. */
  readonly uniqueBy?: string;
  /** Values that may repeat among the nodes that all give them here. */
  readonly shared?: string;
  readonly waivers: readonly Waiver[];
  readonly fix?: RuleFix;
  /** The location of a field in the document, such as `["waivers", 0, "path"]`. */
  readonly positionOf: (field: readonly (string | number)[]) => SourcePosition;
}

export interface RuleNode {
  /** The instance path. For a resource, its kind and id. */
  readonly path: string;
  readonly value: StateValue;
  /** Those of this node alone. */
  readonly unreadFields?: Readonly<Record<string, string>> | undefined;
  /** No document can make those fields known. */
  readonly staysUnread?: true | undefined;
}

export interface FoundNodes {
  readonly kind: "nodes";
  readonly nodes: readonly RuleNode[];
  readonly unreadFields?: Readonly<Record<string, string>> | undefined;
  /** Why nodes may be missing. Such a device cannot pass. */
  readonly incomplete?: string | undefined;
  /** Is a node's path at or below a waiver's? Default: the texts are compared. */
  readonly coverTest?: ((nodePath: string) => (waiverPath: string) => boolean) | undefined;
}

export type RuleAnswer = FoundNodes | { readonly kind: "not-applicable" | "unknown"; readonly reason: string };

export interface Violation {
  /** `unknown`: an expression failed on the node. `missing`: the path is the rule's subject. */
  readonly kind: "condition" | "duplicate" | "missing" | "unknown";
  readonly path: string;
  /** The part of the value that the rule reads, on one line. */
  readonly text: string;
  readonly message: string;
  /** Equal in two states of a device if it is the same violation: same path, and same values as far as the rule reads. */
  readonly identity: string;
  /** Of a duplicate: the whole value. */
  readonly key?: string;
  /** Present: it does not fail its device. */
  readonly waiver?: Waiver;
}

export interface DeviceResult {
  /** Its name. */
  readonly device: string;
  readonly result: "pass" | "fail" | "not-applicable" | "unknown";
  readonly reason?: string;
  /** Waived ones too. None has the kind `unknown`. */
  readonly violations: readonly Violation[];
  /** The nodes on which an expression failed. */
  readonly unknown: readonly Violation[];
}

/** What expressions may read of a node. `lines`: also its member `line`, the CLI lines without a pattern. */
export type ExpressionReads = "members" | "lines";
