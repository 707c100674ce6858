/**
 * A new dialect guesses the order of some lists, and revisions keep that guess until the order is taken from the device.
 * A return to one of those revisions uses the order that was learned then.
 *
 *   revision 5   new dialect   A B      a guess
 *   revision 6   edit          A B C    a rollback to it gives B A C
 *   revision 7   import        B A C
 */
import type { GraphStore } from "../../../graph/store.ts";
import { itemsEqual } from "../../../model/item.ts";
import type { GuessedOrder } from "../../../plan/device/device-memory.ts";
import { type DesiredDevice, type DesiredState, isFromDevice } from "../../../services/desired-state.ts";
import { withKnownOrders } from "../../../services/dialects/known-orders.ts";
import { type DialectRevision, dialectRevisions } from "./dialect-revisions.ts";
import { type DialectContext, cliDevice } from "./present-modules.ts";
import { moveBetween, translateDesired } from "./translate.ts";

export async function withLearnedOrders(
  context: DialectContext,
  earlier: DesiredState,
  now: DesiredState,
): Promise<DesiredState> {
  const devices = new Map(earlier.devices);
  for (const [id, device] of earlier.devices) {
    const present = now.devices.get(id);
    if (present === undefined || (await cliDevice(context, id)) === undefined) continue;
    if (hasOtherOrder(device, present)) devices.set(id, await corrected(context, device, earlier.revision, present));
  }
  return { ...earlier, devices };
}

function hasOtherOrder(earlier: DesiredDevice, now: DesiredDevice): boolean {
  return [...earlier.items.values()].some(
    ({ item }) => item.kind === "order" && !itemsEqual(item, now.items.get(item.path)?.item ?? item),
  );
}

async function corrected(
  context: DialectContext,
  earlier: DesiredDevice,
  revision: number,
  now: DesiredDevice,
): Promise<DesiredDevice> {
  let device = earlier;
  for (const change of await dialectRevisions(context.store, now.device)) {
    if (change.revision > revision) continue;
    for (const guess of await guessesOf(context, now.device, change)) {
      const reordered = await firstReordering(context.store, now, guess, change.revision);
      const order = reordered?.items.get(guess.path);
      if (reordered && order && order.since > revision && isFromDevice(order.setBy))
        device = withKnownOrders({ device, guessedOrders: [guess] }, reordered);
    }
  }
  return device;
}

async function guessesOf(
  context: DialectContext,
  id: string,
  { revision, to }: DialectRevision,
): Promise<readonly GuessedOrder[]> {
  const before = await context.store.desiredDevice(id, { revision: revision - 1 });
  const move = before && (await moveBetween(context, before, to));
  return before && move ? (await translateDesired(context, move, before)).guessedOrders : [];
}

/** The device with the oldest version of the list that contradicts the guess. */
async function firstReordering(
  store: GraphStore,
  now: DesiredDevice,
  guess: GuessedOrder,
  guessedAt: number,
): Promise<DesiredDevice | undefined> {
  let first: DesiredDevice | undefined;
  let device: DesiredDevice | undefined = now;
  while (device !== undefined) {
    const list = device.items.get(guess.path);
    if (list?.item.kind !== "order" || list.since <= guessedAt) break;
    if (contradicts(list.item.order, guess.order)) first = device;
    device = await store.desiredDevice(now.device, { revision: list.since - 1 });
  }
  return first;
}

function contradicts(order: readonly string[], guess: readonly string[]): boolean {
  const guessed = guess.filter((key) => order.includes(key));
  return order.filter((key) => guess.includes(key)).some((key, at) => key !== guessed[at]);
}
