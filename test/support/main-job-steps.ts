/** Steps of the main job that are the same on the simulator and on third-party servers. */
import { expect } from "vitest";
import type { Site } from "./pipeline-site.ts";

export interface FailingChange {
  readonly device: string;
  /** A service on the device. The change replaces all of its rules. */
  readonly service: string;
  /** An integer leaf that the service owns and that accepts 1280. */
  readonly leaf: string;
  readonly outcome: "rolled-back" | "compensated";
  /** Reads the configuration without Tenure. */
  readonly running: () => unknown;
}

/** A service file with a definition of its own. `definition` has its fields other than `kind` and `version`. */
export function serviceFile(
  name: string,
  targets: readonly string[],
  definition: { readonly name: string; readonly rules: readonly object[]; readonly checks?: readonly object[] },
): string {
  const documents = [
    { kind: "definition", version: "1", ...definition },
    { kind: "service", name, definition: definition.name, targets },
  ];
  return documents.map((each) => JSON.stringify(each)).join("\n---\n");
}

/** Updates one leaf and deletes the rest of a service. A health check fails once the device shows the new value. */
export async function expectFailedChangeUndone(site: Site, change: FailingChange): Promise<void> {
  const { device, service, leaf, outcome, running } = change;
  const [before, desired] = [await running(), await site.goal(device)];
  const planned = await site.put(
    serviceFile(service, [device], {
      name: `${service}-failing`,
      rules: [{ path: leaf, value: 1280 }],
      checks: [{ check: "path", path: leaf, condition: "value != 1280", settle: "0s" }],
    }),
  );
  expect(planned.operations).toBeGreaterThan(1);
  const result = await site.apply(planned);
  expect(result, JSON.stringify(result)).toMatchObject({ state: "aborted", outcomes: [{ kind: outcome }] });
  expect(result.reason).toMatch(/health check failed.*1280/u);
  expect(await running()).toEqual(before);
  expect(await site.goal(device)).toBe(desired);
  expect(await site.drift([device])).toMatchObject([{ kind: "in-sync" }]);
}
