import { onTestFinished, vi } from "vitest";

/** Until the test ends, so much time passes between any two readings of `performance.now()`. */
export function slowWork(stepMs: number): void {
  let now = performance.now();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += stepMs));
  onTestFinished(() => clock.mockRestore());
}
