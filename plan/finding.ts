import type { Stored } from "./documents/fields.ts";
import type { finding } from "./documents/finding-schema.ts";
import { compareText } from "../model/compare-text.ts";

/**
 * What a reviewer has to know but no operation expresses. Findings are plain data, stand in plan documents as they are and carry values in
 * the form of documents (RFC 7951, secrets sealed), so nothing here can leak a clear text.
 */
export type Finding = Stored<typeof finding>;
export type LeftAlone = Extract<Finding, { kind: "left-alone" }>;

/** A difference that is no operation until somebody says which side is right. */
export function isUndecided(finding: Finding): boolean {
  if (finding.kind === "unmanaged") return finding.effect === "differs" || finding.effect === "changed";
  return finding.kind === "left-alone" && (finding.reason === "secret-changed" || finding.reason === "needed");
}

/** A desired secret whose key is missing or lost. The device may have any other. */
export function isUncompared(finding: Finding): boolean {
  return finding.kind === "unverifiable" && finding.reason === "secret-key";
}

export function uncomparedText(device: string): string {
  return `a secret was not compared, because it is encrypted with another key. If that key is lost, run: tenure import ${device} --overwrite-desired`;
}

/** No plan corrects or accepts it; an import accepts it. */
export function isUnmanagedChange(finding: Finding): boolean {
  return finding.kind === "unmanaged" && finding.effect === "changed";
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

/** Drift that the plan does not correct. */
export function isUnrelatedDrift(
  finding: Finding,
): finding is Extract<Finding, { readonly kind: "drift" }> & { readonly scope: "unrelated" } {
  return finding.kind === "drift" && finding.scope === "unrelated";
}

/** An out-of-band change that the device still has after the plan. */
export function isKeptDrift(finding: Finding): boolean {
  return (isUnrelatedDrift(finding) && finding.undoes === undefined) || isUndecided(finding);
}

/** An out-of-band change at a path of the requested change. Unless an operation overwrites it, it becomes desired. */
export function isAdoptedDrift(finding: Finding): boolean {
  return finding.kind === "drift" && finding.scope === "touched" && finding.undoes === undefined;
}

/** Of a change's section: there is nothing to write, because the change was made out of band. */
export function isAlreadyOnDevice(section: {
  readonly operations: readonly unknown[];
  readonly findings: readonly Finding[];
}): boolean {
  return section.operations.length === 0 && section.findings.some(isAdoptedDrift);
}

/** As `undoes` of drift: the device has the value of another plan, which the goal that it is compared with lacks. */
export const ANOTHER_PLAN = 0;
