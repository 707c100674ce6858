/** Tenure cannot write an unmanaged node, but a fingerprint of its content shows when it changes. */
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import type { UnmanagedText } from "../../../codec/unmanaged-content.ts";
import { compareText } from "../../../model/compare-text.ts";
import { grouped } from "../../../model/grouped.ts";
import { formatInstancePath, parentPathText, subtreeRoots } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { isUserOrdered } from "../../../model/tree.ts";
import { UnmanagedIndex, type UnmanagedReason } from "../../../model/unmanaged.ts";
import type { Finding } from "../../finding.ts";
import type { DeviceQuirks } from "../device-quirks.ts";
import { NodePatterns } from "../profile/node-patterns.ts";
import { withoutVolatile } from "../without-nodes.ts";
import type { ScopeReport, ScopedRead } from "./scope-report.ts";

export interface UnmanagedFingerprint {
  readonly path: string;
  readonly reason: UnmanagedReason;
  readonly fingerprint: string;
}

/** The fingerprint of a list that a new secret rule took out of desired state, until a read gives the real one. */
export const NOT_READ = "";

/** Leaves out the subtrees that the profile reserves, and the entries that are operational state. */
export function unmanagedFingerprints(
  { tree, unmanaged = [] }: ScopedRead,
  texts: readonly UnmanagedText[],
  quirks: Pick<DeviceQuirks, "reserved" | "volatile">,
  fingerprintOf: (content: string) => string,
): readonly UnmanagedFingerprint[] {
  const volatile = new Set<string>();
  withoutVolatile(tree, quirks, (path) => volatile.add(formatInstancePath(path)));
  const isReserved = reservedTest(tree.schema, quirks);
  const index = new UnmanagedIndex(unmanaged);
  return [...grouped(texts, ({ path }) => path)].flatMap(([path, parts]) => {
    const reason = index.covering(path)?.reason;
    if (reason === undefined || reason === "deactivated" || reason === "other-model") return [];
    if (isReserved(path) || subtreeRoots(path).some((each) => volatile.has(each))) return [];
    return { path, reason, fingerprint: fingerprintOf(JSON.stringify(inStableOrder(tree.schema, path, parts))) };
  });
}

function reservedTest(schema: Schema, { reserved }: Pick<DeviceQuirks, "reserved">): (path: string) => boolean {
  const patterns = new NodePatterns(reserved);
  const isNamed = (path: string): boolean => {
    const parsed = parseCanonicalPath(schema, path);
    return parsed.kind === "ok" && patterns.names(parsed.value.path);
  };
  return (path) => reserved.length > 0 && subtreeRoots(path).some(isNamed);
}

/** A device may return the entries of a list in any order, unless the user orders them. */
function inStableOrder(schema: Schema, path: string, parts: readonly UnmanagedText[]): readonly UnmanagedText[] {
  if (parts.length === 1) return parts;
  const parsed = parseCanonicalPath(schema, path);
  const node = parsed.kind === "ok" ? parsed.value.schema : undefined;
  return node !== undefined && isUserOrdered(node) ? parts : parts.toSorted((a, b) => compareText(a.text, b.text));
}

/** What decides which unmanaged nodes a read has fingerprints of. */
export interface FingerprintRules {
  readonly schema: Schema;
  readonly quirks: Pick<DeviceQuirks, "reserved">;
}

/** Leaves out the accepted nodes that the profile has since made reserved, volatile or part of another model. */
export function stillCompared(
  accepted: readonly UnmanagedFingerprint[],
  running: readonly UnmanagedFingerprint[],
  { unmanaged, excludedModules }: Pick<ScopeReport, "unmanaged" | "excludedModules">,
  { schema, quirks }: FingerprintRules,
): readonly UnmanagedFingerprint[] {
  const compared = new Set(running.map(({ path }) => path));
  const listed = new Set(unmanaged.flatMap(({ path, reason }) => (reason === "deactivated" ? [] : path)));
  const isReserved = reservedTest(schema, quirks);
  const isExempt = (path: string): boolean =>
    listed.has(path) || isReserved(path) || excludedModules.some((module) => path.startsWith(`/${module}:`));
  return accepted.filter(({ path }) => compared.has(path) || !isExempt(path));
}

export interface UnmanagedChange extends Omit<UnmanagedFingerprint, "fingerprint"> {
  readonly change: "added" | "changed" | "deleted";
}

export function unmanagedChanges(
  accepted: readonly UnmanagedFingerprint[],
  running: readonly UnmanagedFingerprint[],
): readonly UnmanagedChange[] {
  const unread = accepted.filter(({ fingerprint }) => fingerprint === NOT_READ).map(({ path }) => path);
  const isCompared = ({ path }: UnmanagedFingerprint): boolean =>
    !unread.some((list) => path === list || path.startsWith(`${list}[`));
  const left = new Map(accepted.filter(isCompared).map((each) => [each.path, each]));
  const changes: UnmanagedChange[] = [];
  for (const { path, reason, fingerprint } of running.filter(isCompared)) {
    const before = left.get(path)?.fingerprint;
    left.delete(path);
    if (before !== fingerprint) changes.push({ path, reason, change: before === undefined ? "added" : "changed" });
  }
  for (const { path, reason } of left.values()) changes.push({ path, reason, change: "deleted" });
  return changes;
}

export function changeFinding({ path, reason, change }: UnmanagedChange): Finding {
  return { kind: "unmanaged", path, reason, message: `${change} out of band`, effect: "changed" };
}

/** A desired list that became unmanaged through a new secret rule, not through the device. */
export function isNewSecretKey(findings: readonly Finding[], { path, reason, change }: UnmanagedChange): boolean {
  if (reason !== "secret-key" || change !== "added") return false;
  return findings.some((each) => each.kind === "unmanaged" && each.effect === "unverified" && each.path === path);
}

/**
 * Whether a write of these paths explains the change. A device may fill a new entry with nodes that its modules lack,
 * or show such a node beside a leaf while that is set. It does not add an entry with a secret key by itself.
 */
export function isCausedBy(written: ReadonlySet<string>, { path, reason, change }: UnmanagedChange): boolean {
  if (subtreeRoots(path).some((each) => written.has(each))) return true;
  if (reason === "secret-key") return false;
  const parent = parentPathText(path);
  return change !== "changed" && [...written].some((each) => !each.endsWith("]") && parentPathText(each) === parent);
}
