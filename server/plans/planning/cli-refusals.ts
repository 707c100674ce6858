/** The permissions that a plan needs before it writes to a CLI device. */
import type { PlanOptions } from "../../../contract/workflows.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { ServerContext } from "../../server-context.ts";
import { RefusedError } from "../../refused-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { TestReport } from "../../../plan/device-test/report.ts";
import { storedSection } from "../plan-document.ts";
import { recordCondition } from "../../devices/record-condition.ts";

/** The condition that a device test leaves on a CLI device. */
const TESTED = "Tested";

/** It holds for the commit class that was tested. */
export async function recordCliTest(store: GraphStore, section: string, { passed }: TestReport): Promise<void> {
  const { cli, device, write } = await storedSection(store, section);
  if (cli === undefined || write === undefined) return;
  const message = `the latest device test ${passed ? "passed" : "failed"}`;
  await recordCondition(store, {
    id: device,
    type: TESTED,
    status: passed ? "true" : "false",
    reason: write.commitClass,
    message,
  });
}

export async function refuseCliWrite(
  context: ServerContext,
  section: PlanSection,
  options: PlanOptions,
): Promise<void> {
  const { cli, name, device, write } = section;
  if (cli === undefined) return;
  const [unsure] = cli.unsure;
  if (unsure !== undefined && write?.commitClass === "direct" && options.unmatchedLines !== "allow")
    throw new RefusedError(
      `${name}: ${unsure}, and the device has no rollback timer. Extend its profile, or repeat the command with --allow-unmatched-lines`,
      [],
    );
  if (cli.untested === undefined || options.test !== undefined) return;
  const tested = await context.store.condition({ kind: "device", id: device }, TESTED);
  if (tested?.status === "true" && tested.reason === write?.commitClass) return;
  throw new RefusedError(
    `${name}: writing to this platform has not been run on a real device. Run: tenure device test ${name}. ` +
      `To write without a test, an admin runs: tenure device set ${name} --provider-option writeUntested=true`,
    [],
  );
}
