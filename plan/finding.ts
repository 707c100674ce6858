import type { ReadWarning, UnmanagedNode } from "../model/unmanaged.ts";
import type { InsertJson } from "./documents/operation-json.ts";
import type { PlainJson } from "./documents/plain-json.ts";
import { compareText } from "../model/compare-text.ts";

export const UNMANAGED_EFFECTS = ["differs", "unverified", "deleted"] as const;

export const TAKEN_ALONG = ["ancestor", "case", "user-order", "referenced", "referrer", "demanding"] as const;

/**
 * What a reviewer has to know but no operation expresses. Findings are plain data, stand in plan documents as they are and carry values in
 * the form of documents (RFC 7951, secrets sealed), so nothing here can leak a clear text.
 */
export type Finding =
  /**
   * Both sides have the same value in effect, but only one has it written (RFC 6243). No drift; an operation only under `pin`.
   * `desired` and `observed` say whether the node is written there.
   */
  | {
      readonly kind: "explicitness";
      readonly path: string;
      readonly value: PlainJson;
      readonly desired: "set" | "unset";
      readonly observed: "set" | "unset";
    }
  /** The server reports another value as its default than the schema promises; removing a leaf cannot change that. */
  | {
      readonly kind: "server-default";
      readonly path: string;
      readonly schemaDefault: PlainJson;
      readonly found: PlainJson;
    }
  /** Desired state has a node whose `when` is false there, so that no device takes it (RFC 7950, 8.3.1): what it has at that place is left alone. */
  | { readonly kind: "when-false"; readonly path: string; readonly when: string }
  /**
   * The leaf-list has values on one side only: its default values go out of use as the first value comes, or come into use as the last one goes.
   */
  | {
      readonly kind: "leaf-list-defaults";
      readonly path: string;
      readonly value: PlainJson;
      readonly use: "begins" | "ends";
    }
  /**
   * The two sides cannot be told apart or together: secrets sealed under different keys, a secret that the device shows with another text at
   * each read, opaque content in two encodings, a default that selects its case by being written on a device that never shows defaults.
   */
  | {
      readonly kind: "unverifiable";
      readonly path: string;
      readonly reason: "secret-key" | "secret-text" | "opaque-encoding" | "trimmed-default";
    }
  | LeftAlone
  /**
   * A node outside the managed scope. `differs`: it is desired, but deactivated on the device. `unverified`: it is
   * desired, but cannot be compared. `deleted`: the operations delete it.
   */
  | (UnmanagedNode & { readonly kind: "unmanaged"; readonly effect?: (typeof UNMANAGED_EFFECTS)[number] })
  | (ReadWarning & { readonly kind: "read-warning" })
  /** A service gives this secret as a literal, which its stored document keeps. */
  | { readonly kind: "secret-literal"; readonly path: string; readonly message: string }
  /** The number of modules outside the profile's model family. */
  | { readonly kind: "excluded-modules"; readonly path: string; readonly count: number }
  /** The operations on these paths need each other in a circle: only one atomic edit can carry them. */
  | { readonly kind: "reference-cycle"; readonly paths: readonly string[] }
  /**
   * The device differs from the goal that the change starts from. `touched`: on or below a path that the change itself writes, so its
   * operation overwrites the found value; `unrelated`: elsewhere, left alone. `expected` and `found` are absent where the node is.
   */
  | {
      readonly kind: "drift";
      readonly scope: "touched" | "unrelated";
      readonly op: "create" | "replace" | "delete" | "move";
      readonly path: string;
      readonly expected?: PlainJson;
      readonly found?: PlainJson;
      /** Where desired state puts it, once it takes over the order of the device. */
      readonly insert?: InsertJson;
      /** The device is as it was wanted at this revision: what desired state got since, and nobody sent, goes when it takes over. */
      readonly undoes?: number;
    }
  /**
   * Outside of the paths that a drift plan was narrowed to, and in it all the same, because `for` cannot do without:
   * - `ancestor`: the entry or container that it stands in, with its keys and what is mandatory there;
   * - `case`: part of a choice that takes another case, as a whole (RFC 7950, 7.9);
   * - `user-order`: the order of the list that it stands in, one value for all entries;
   * - `referenced`: it refers to this;
   * - `referrer`: this refers to it, and it goes;
   * - `demanding`: this cannot stand without it, and it goes.
   */
  | {
      readonly kind: "taken-along";
      readonly path: string;
      readonly reason: (typeof TAKEN_ALONG)[number];
      readonly for: string;
    }
  /**
   * After this plan the device's configuration breaks a rule of its own modules that it keeps today: a `must`, a missing leafref target, ...
   * `code` is the validator's word for the rule, `message` its sentence; `errorAppTag` is what a server would answer with. `severity`
   * stands where a validation policy calls it an error; a change is refused for those.
   */
  | {
      readonly kind: "validation";
      readonly code: string;
      readonly path: string;
      readonly message: string;
      readonly errorAppTag?: string;
      readonly severity?: "error";
    }
  /**
   * The configuration does not show by which address or as which user Tenure comes in: one that is translated on the way, one that a directory
   * knows. So an operation that cuts it off may stand there without the class `management-path`.
   */
  | {
      readonly kind: "management-path-unknown";
      readonly path: string;
      readonly missing: readonly ("address" | "user")[];
    }
  /** So many rules are broken already and stay broken: public models contain constraints that real configurations fail. */
  | { readonly kind: "validation-standing"; readonly path: string; readonly count: number };

/**
 * The device differs from the goal here, and nothing is sent about it. `found` is what it has, where that is no secret.
 * - `device-made`: it makes such a node by itself; desired state can take it.
 * - `undeletable`: its kind never lets go of such a node. `delete-refused`: this device refused to, in the words of `message`.
 * - `needed`: desired state lacks it, but `by` refers to it, and the device keeps that. Desired state can take it.
 * - `reserved`: desired state names what is the device's own business.
 * - `secret-changed`: the secret is the desired one, and the device shows another text than it did when it was given that.
 */
export interface LeftAlone {
  readonly kind: "left-alone";
  readonly path: string;
  readonly reason: "device-made" | "undeletable" | "delete-refused" | "needed" | "reserved" | "secret-changed";
  readonly found?: PlainJson;
  readonly message?: string;
  readonly by?: string;
}

/** A difference that is no operation until somebody says which side is right. */
export function isUndecided(finding: Finding): boolean {
  if (finding.kind === "unmanaged") return finding.effect === "differs";
  return finding.kind === "left-alone" && (finding.reason === "secret-changed" || finding.reason === "needed");
}

/** The paths a finding is about, for sorting and for the text form. */
export function findingPaths(finding: Finding): readonly string[] {
  return finding.kind === "reference-cycle" ? finding.paths : [finding.path];
}

function sortKeyOf(finding: Finding): string {
  const paths = findingPaths(finding).join(" ");
  // One node can break several rules.
  const rule = "code" in finding ? ` ${finding.code} ${finding.message}` : "";
  return `${finding.kind} ${paths}${rule}`;
}

/** Findings in the order of documents: by kind, then by path, so that the order of reading a device leaves no trace. */
export function sortFindings(findings: readonly Finding[]): readonly Finding[] {
  const keyed = findings.map((finding) => ({ key: sortKeyOf(finding), finding }));
  return keyed.sort((a, b) => compareText(a.key, b.key)).map(({ finding }) => finding);
}
