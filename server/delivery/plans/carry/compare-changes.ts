/**
 * Whether an approval of one plan covers another. The common parts must be equal, a rollout must keep its batches, and for
 * each device:
 *
 *     approved   now        the same if the desired configuration changes alike, and
 *     read       read       the sections are equal, apart from unrelated drift
 *     read       not read   the approved operations were those that desired state predicts
 *     not read   read       the operations are those that desired state predicts, with no risk that was not shown
 *     not read   not read   always
 */
import { type StoredText, furtherTexts, messagesOf } from "../../../../model/coded-text.ts";
import { appendTo } from "../../../../model/grouped.ts";
import type { Rollout } from "../../../../plan/rollout/rollout.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { keepsRollout } from "../../transactions/rollout/kept-batches.ts";

export interface ChangeParts {
  /** Digests of the documents, options and approval requirement, by the names of the header's members. */
  readonly common: ReadonlyMap<string, string>;
  /** By id. A device on which nothing changes has no part. */
  readonly devices: ReadonlyMap<string, DevicePart>;
  /** The stored sections, by device id. They are read only if their parts differ. */
  readonly sections: ReadonlyMap<string, string>;
  readonly rollout: Rollout | undefined;
  /** Of a procedure: a digest of its steps without their changes, and the headers of the previews of those. */
  readonly steps?: { readonly outline: string; readonly previews: readonly string[] } | undefined;
  /** Digests of the new status of each service whose status changes, by name. */
  readonly affected: ReadonlyMap<string, string>;
  /** The expected losses that follow from the network's links and sessions. Absent if the plan has no check that could have any. */
  readonly losses?: readonly string[] | undefined;
}

export interface DevicePart {
  readonly name: string;
  /** Digest of the writes to its desired configuration. */
  readonly desired: string | undefined;
  /** Digest of its section. Absent if it was not read. */
  readonly read?: string;
  /** The same without effects, warnings and impact classes. `same-effects.ts` compares those. */
  readonly writes?: string;
  /** The review showed the operations that follow from desired state, and no others. */
  readonly isPredicted: boolean;
  readonly risks: readonly StoredText[];
}

const SHOWN_EFFECTS = 2;
const OTHER_SERVICES = "it changes other services or definitions";
const OTHER_APPROVALS = "it needs other approvals";
const COMMON_TEXTS: Readonly<Record<string, string>> = {
  documents: OTHER_SERVICES,
  instances: OTHER_SERVICES,
  definitions: OTHER_SERVICES,
  approval: OTHER_APPROVALS,
  consent: OTHER_APPROVALS,
  compliance: "it violates other compliance rules",
  rollout: "it has other batches",
  procedure: "it has other steps",
  window: "it has another window",
  notices: "it has other warnings",
};

/** One sentence for each way in which `now` differs. `details` has more exact ones for some devices, by id. */
export function changeDifferences(
  approved: ChangeParts,
  now: ChangeParts,
  details: ReadonlyMap<string, string> = new Map(),
): readonly string[] {
  const terms = differingKeys(approved.common, now.common)
    .filter((name) => name !== "rollout" || !keepsRollout(approved.rollout, now.rollout))
    .map((name) => termDifference(name, approved, now));
  const devices = new Map<string, string[]>();
  for (const id of keysOf(approved.devices, now.devices)) {
    const before = approved.devices.get(id);
    const after = now.devices.get(id);
    const difference = partDifference(before, after);
    if (difference !== undefined) appendTo(devices, details.get(id) ?? difference, (after ?? before)?.name ?? id);
  }
  return [
    ...new Set(terms),
    ...furtherLosses(approved, now),
    ...[...devices].map(([text, names]) => `${namesText(names)}: ${text}`),
  ];
}

/** Each expected loss is an exemption from the check, so the approver must have seen it. */
export function furtherLosses({ losses: approved }: ChangeParts, { losses = [] }: ChangeParts): readonly string[] {
  const further = approved === undefined ? [] : [...new Set(losses).difference(new Set(approved))];
  return further.length === 0 ? [] : [`it expects further losses: ${namesText(further)}`];
}

function termDifference(name: string, approved: ChangeParts, now: ChangeParts): string {
  if (name !== "affected") return COMMON_TEXTS[name] ?? `its term ${name} differs`;
  return `it affects other services, or in another way: ${namesText(differingKeys(approved.affected, now.affected))}`;
}

export function partDifference(approved: DevicePart | undefined, now: DevicePart | undefined): string | undefined {
  if (approved === undefined) return now && "the approved plan had no change here";
  if (now === undefined) return "the approved change is no longer planned";
  if (approved.desired !== now.desired) return "the desired configuration changes in another way";
  if (approved.read === now.read) return undefined;
  if (approved.read !== undefined && now.read !== undefined) return "the operations or their effects have changed";
  if (now.read === undefined)
    return approved.isPredicted ? undefined : "not read, and the approved operations depended on a read";
  if (!approved.isPredicted || !now.isPredicted) return "the operations differ from those shown from desired state";
  const further = messagesOf(furtherTexts(now.risks, approved.risks));
  return further.length === 0 ? undefined : `the read shows further effects: ${namesText(further, SHOWN_EFFECTS)}`;
}

function differingKeys(a: ReadonlyMap<string, string>, b: ReadonlyMap<string, string>): readonly string[] {
  return keysOf(a, b).filter((name) => a.get(name) !== b.get(name));
}

function keysOf(a: ReadonlyMap<string, unknown>, b: ReadonlyMap<string, unknown>): readonly string[] {
  return [...new Set([...a.keys(), ...b.keys()])];
}
