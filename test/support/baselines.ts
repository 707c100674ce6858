import { onTestFinished, vi } from "vitest";
import { threshold } from "../../graph/baseline/threshold.ts";

/** Until the test ends, writes of at least so many nodes of a device become baselines. */
export function baselinesFrom(nodes: number): void {
  const rule = vi.spyOn(threshold, "needsBaseline").mockImplementation((written) => written >= nodes);
  onTestFinished(() => {
    rule.mockRestore();
  });
}
