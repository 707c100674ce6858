/** Resources on recorded Junos configurations. */
import { expect, test } from "vitest";
import { expectAdoptable } from "../support/resources/junos-suite.ts";
import { ResourceLab } from "../support/resources/lab.ts";
import { junosRecordings, lacksJunosRecordings } from "./junos-recordings.ts";

test.skipIf(lacksJunosRecordings)("ensuring what was read changes nothing in the recorded configurations", async () => {
  for await (const tree of junosRecordings()) {
    const lab = new ResourceLab(tree.schema);
    lab.load(tree);
    expect(await expectAdoptable(lab)).toBeGreaterThan(5);
  }
});
