import { afterAll, beforeAll, vi } from "vitest";
import { CREDENTIALS_ENV } from "../support/pipeline-world.ts";
import { Harness } from "./harness.ts";

/** A harness that starts before the tests of the calling file, and stops after them. */
export function fileHarness(): Pick<Harness, "run"> {
  let harness: Harness;
  beforeAll(async () => {
    for (const [name, value] of Object.entries(CREDENTIALS_ENV)) vi.stubEnv(name, value);
    harness = await Harness.start();
  });
  afterAll(() => harness.stop());
  return { run: (cell, story) => harness.run(cell, story) };
}
