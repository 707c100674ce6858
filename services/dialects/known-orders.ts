/**
 * An earlier dialect did not store the order of some lists, so a return to it must not move their entries.
 * The guess `A B C` and the present order `C N A` give `C B A`.
 */
import type { DesiredDevice } from "../desired-state.ts";
import type { TranslatedDevice } from "./translate-device.ts";

export function withKnownOrders(
  { device, guessedOrders }: Pick<TranslatedDevice, "device" | "guessedOrders">,
  now: DesiredDevice,
): DesiredDevice {
  if (guessedOrders.length === 0) return device;
  const items = new Map(device.items);
  for (const { path, order: guess } of guessedOrders) {
    const earlier = items.get(path);
    const present = now.items.get(path)?.item;
    if (earlier?.item.kind !== "order" || present?.kind !== "order") continue;
    const stored = earlier.item.order;
    const shared = present.order.filter((key) => guess.includes(key) && stored.includes(key));
    const next = [...shared];
    const order = stored.map((key) => (shared.includes(key) ? (next.shift() ?? key) : key));
    items.set(path, { ...earlier, item: { ...present, order } });
  }
  return { ...device, items };
}
