/**
 * What is peculiar to one kind of device, as data: which texts mean the same there, how it returns secrets, what the device makes, keeps or
 * drops by itself, what refers to what although the schema does not say so. The planner reads these lists and knows no vendor.
 *
 * Paths are schema paths with the module at every step (`/module:name/module:name`); one that a device's modules do not have means nothing
 * there. Where a list takes node patterns, a step may name entries by some of their keys: `/module:name/module:name[id='1']`.
 */
import type { PolicyExemption } from "../../model/validation/policy.ts";
import type { SecretRule } from "./secrets/secret-rule.ts";
import type { SoftReference } from "../order/schema-references.ts";

export interface DeviceQuirks {
  /** Leafs that the device shows with another text than was written. It only decides whether there is a difference: what is sent is what is desired. */
  readonly sameValues: readonly SameValueRule[];
  /** What is a configuration secret; the first rule that names a leaf decides. */
  readonly secrets: readonly SecretRule[];
  /** Node patterns. What the device makes by itself (an id, a timestamp): not removed because desired state lacks it; once it has it, a change shows. */
  readonly deviceMade: readonly string[];
  /** Node patterns. What the device refuses to delete: shown as a finding, never planned. */
  readonly undeletable: readonly string[];
  /** Node patterns. What is the device's own business, with all below it: neither taken from it nor sent. */
  readonly reserved: readonly string[];
  /** List entries that are operational state although the device returns them as configuration: never read, compared or written. */
  readonly volatile?: readonly VolatileRule[];
  /** Node patterns. Lists and containers that vanish with their last child and cannot stand empty: removed as one node. */
  readonly prunedWhenEmpty: readonly string[];
  /** References that only convention knows. */
  readonly softReferences: readonly SoftReference[];
  /** Nodes whose change resets sessions: routing adjacencies, logins. */
  readonly sessionReset: readonly string[];
  /** Nodes whose change touches the whole device: its name, its forwarding mode. */
  readonly wholeDevice: readonly string[];
  /** Constraints of the vendor's modules that working configurations fail. */
  readonly exemptions?: readonly PolicyExemption[];
}

/** The entries of a list that meet every given condition. */
export interface VolatileRule {
  readonly path: string;
  /** The entry lacks this descendant: node names without modules, such as `config/link-layer-address`. */
  readonly without?: string;
  /** Patterns for the values of keys, by key name; `*` matches any text. */
  readonly keys?: Readonly<Record<string, string>>;
}

export interface SameValueRule {
  readonly path: string;
  /** Symbolic names and the texts they stand for: `{"www": "80"}`. */
  readonly names?: Readonly<Record<string, string>>;
  /** `ignore`: letters count alike in both cases. */
  readonly letterCase?: "ignore";
  /** `final-newline`: newlines at the end do not count; `ends`: no white space at either end does; `runs`: neither does the length of white space between words. */
  readonly whitespace?: "final-newline" | "ends" | "runs";
}

export const noQuirks: DeviceQuirks = {
  sameValues: [],
  secrets: [],
  deviceMade: [],
  undeletable: [],
  reserved: [],
  prunedWhenEmpty: [],
  softReferences: [],
  sessionReset: [],
  wholeDevice: [],
};

/** What a value means to such a device: texts with equal meanings are no difference. */
export function meaningBy({ names = {}, letterCase, whitespace }: SameValueRule): (text: string) => string {
  const plain = (text: string): string => {
    const trimmed = WITHOUT_BLANKS[whitespace ?? "none"](text);
    return letterCase === "ignore" ? trimmed.toLowerCase() : trimmed;
  };
  const meanings = new Map(Object.entries(names).map(([name, text]) => [plain(name), plain(text)]));
  return (text) => {
    const word = plain(text);
    return meanings.get(word) ?? word;
  };
}

const WITHOUT_BLANKS = {
  none: (text: string) => text,
  "final-newline": (text: string) => text.replace(/[\r\n]+$/u, ""),
  ends: (text: string) => text.trim(),
  runs: (text: string) => text.trim().replace(/\s+/gu, " "),
} as const;
