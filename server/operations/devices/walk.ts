/** The terms of a device test that walks through configurations, and its report. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { located } from "../../../codec/cli/split-lines.ts";
import type { DeviceWalkReport } from "../../../contract/api/devices/views.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { type TestTerms, labRefusal } from "../../../plan/device-test/terms.ts";
import { type WalkFile, readWalkFile } from "../../../plan/device-test/walk/walk-file.ts";
import type { WalkReport } from "../../../plan/device-test/walk/walk-record.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { badRequest, conflict } from "../../base/request-error.ts";
import { encryptJson } from "../../base/stored/encrypted-json.ts";
import { findPlan } from "../../delivery/plans/find-plan.ts";
import { desiredOf, treeOf } from "../../inventory/history/desired-configuration.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

export async function walkTerms(
  context: RequestContext,
  device: DeviceRecord,
  files: readonly WalkFile[],
): Promise<NonNullable<TestTerms["walk"]>> {
  const tree = await treeOf(context, await desiredOf(context, device.id, {}));
  const dialect = dialectOf(tree.schema);
  if (dialect === undefined)
    throw badRequest(
      `a walk tests the profile of a CLI device, and ${device.name} uses ${device.provider}. Test it without --walk`,
    );
  const refusal = labRefusal(device.name, device.providerOptions);
  if (refusal !== undefined) throw conflict("wrong-state", refusal);
  let lines = 0;
  for (const file of files) {
    await breathe();
    const read = located(file.name, () => readWalkFile(dialect, tree, file));
    if (read.kind === "error") throw badRequest(read.diagnostics.map(formatDiagnostic).join("; "), read.diagnostics);
    lines += read.value.lines.length;
  }
  if (lines === 0) throw badRequest("the files of the walk have no configuration lines");
  const document = await context.store.documents.put(
    JSON.stringify({ parts: [await encryptJson(context.store, files)] }),
  );
  return { files: files.map(({ name }) => name), lines, document };
}

export async function walkReportOf({ store }: RequestContext, id: string): Promise<DeviceWalkReport> {
  const { plan } = await findPlan(store, id);
  const test = (await store.outcomes(plan.plan))[0]?.outcome.test;
  if (test?.walkReport === undefined)
    throw conflict("wrong-state", `plan ${plan.plan} has no report of a walk`, `tenure plan show ${plan.plan}`);
  const { parts, dialect, ...verdict } = await readFormat<WalkReport>(
    (digest) => store.documents.getText(digest),
    test.walkReport,
    "tenure-walk/1",
  );
  // The details of a step may quote messages of the device that were not redacted for a third party.
  return {
    ...verdict,
    steps: test.steps.map(({ step, verdict: result }) => ({ step, verdict: result })),
    parts,
    dialect,
  };
}
