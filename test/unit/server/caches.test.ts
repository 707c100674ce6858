import { expect, test, vi } from "vitest";
import { type CacheKind, Caches } from "../../../server/base/caches.ts";

const kind = (name: string): CacheKind<{ size: number }> => ({ name, bytes: ({ size }) => size });
const [A, B] = [kind("a"), kind("b")];

test("kinds have their own keys and share one budget, which no single value can take", () => {
  const caches = new Caches(100_000);
  caches.set(A, "k", { size: 40_000 });
  caches.set(B, "k", { size: 30_000 });
  expect(caches.get(A, "k")).toEqual({ size: 40_000 });
  caches.set(A, "huge", { size: 1e9 });
  const kept = [caches.get(A, "k"), caches.get(B, "k"), caches.get(A, "huge")];
  expect(kept.map((each) => each?.size)).toEqual([40_000, undefined, 1e9]);
});

test("loads share one computation, but a failure is not kept", async () => {
  const caches = new Caches();
  const compute = vi.fn().mockRejectedValueOnce(new Error("damaged")).mockResolvedValue({ size: 1 });
  const load = () => caches.load(A, "k", compute);
  await expect(load()).rejects.toThrow("damaged");
  await Promise.all([load(), load()]);
  await load();
  expect(compute).toHaveBeenCalledTimes(2);
});
