import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { DeviceSlots } from "../../../worker/roles/device-slots.ts";

test("a worker at its limit takes the next task only when a call has ended, even by failure", async () => {
  const slots = new DeviceSlots(2);
  const failures: ((error: Error) => void)[] = [];
  const { read } = slots.counted({ read: () => new Promise((_, reject) => failures.push(reject)) });
  const [first] = [read(), read()];
  const granted = vi.fn();
  const reserved = slots.reserveSlot(undefined, new AbortController().signal).then(granted);
  await setImmediate();
  expect(granted).not.toHaveBeenCalled();
  await expect(slots.reserveSlot(undefined, AbortSignal.abort())).rejects.toMatchObject({ name: "AbortError" });

  failures[0]!(new Error("unreachable"));
  await expect(first).rejects.toThrow("unreachable");
  await reserved;
});
