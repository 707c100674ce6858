/** Whether a change needs the held changes that it would leave out, although it is valid without them. */
import type { DataTree } from "../../../../model/tree.ts";
import { breathe } from "../../../../runtime/in-turns.ts";
import type { DesiredDevice, DeviceWrites } from "../../../../services/desired-state.ts";
import { sameValue } from "../../../../services/ownership/revert.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import type { CompiledSubmission } from "../../../inventory/compile-context.ts";
import { unlessInvalid } from "../../changes/unsent-nodes.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { type JudgedDevice, findingsOf } from "../../../intent/validation-policy.ts";

export interface JudgedSubmission extends CompiledSubmission {
  readonly judged: readonly JudgedDevice[];
}

/** `whole` has the held changes, and `own` lacks them. */
export async function needsHeld(
  context: ServerContext,
  whole: JudgedSubmission,
  own: JudgedSubmission,
): Promise<boolean> {
  const known = new Set(findings(whole));
  if (findings(own).some((finding) => !known.has(finding))) return true;
  const withHeld = new Map(whole.proposal.body.devices.map((writes) => [writes.device, writes]));
  for (const writes of own.proposal.body.devices) {
    await breathe();
    const together = withHeld.get(writes.device);
    if (dropsKeptNode(own.state.devices.get(writes.device), writes, together)) return true;
    if (await breaksReference(context, writes, together)) return true;
  }
  return false;
}

/** These include the conditions for which a service waits. */
function findings({ warnings = [], judged }: JudgedSubmission): readonly string[] {
  const all = [...warnings, ...(findingsOf(judged)?.findings ?? [])];
  return all.map(({ device, path, code }) => JSON.stringify([device, path, code]));
}

/**
 * A held service may take over a node from one that the change removes. Every commit then has the node,
 * but the change alone would delete or reset it until the held one is applied.
 */
function dropsKeptNode(
  desired: DesiredDevice | undefined,
  own: DeviceWrites,
  whole: DeviceWrites | undefined,
): boolean {
  const removed = new Set(whole?.remove);
  if (own.remove.some((path) => !removed.has(path))) return true;
  const written = new Map(whole?.put.map(({ item }) => [item.path, item]));
  return own.put.some(({ item }) => {
    const present = desired?.items.get(item.path)?.item;
    if (present === undefined || removed.has(item.path) || sameValue(present, item)) return false;
    return sameValue(present, written.get(item.path) ?? present);
  });
}

/** The change may use a VLAN that a held one creates, or delete one that a held one stops using. */
async function breaksReference(
  context: ServerContext,
  own: DeviceWrites,
  whole: DeviceWrites | undefined,
): Promise<boolean> {
  if (whole === undefined || own.put.length + own.remove.length === 0) return false;
  const desired = await context.store.desiredDevice(own.device);
  const alone = desired && (await context.goals.trees(desired, own).catch(unlessInvalid));
  const together = desired && (await context.goals.trees(desired, whole).catch(unlessInvalid));
  if (alone === undefined || together === undefined) return true;
  const read = changeReader(context.profileOf(await context.device(own.device)));
  const broken = (before: DataTree, after: DataTree): readonly string[] =>
    read(before, after).effects.flatMap(({ isBrokenReference, message }) => (isBrokenReference ? message : []));
  const known = new Set(broken(together.before, together.after));
  return [...broken(alone.before, alone.after), ...broken(together.after, alone.after)].some(
    (each) => !known.has(each),
  );
}
