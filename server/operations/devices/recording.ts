/** A recording of a tested device for the simulator: its modules, its redacted configuration and its write behaviour. */
import { dataToXml } from "../../../codec/xml/data-to-xml.ts";
import type { DeviceRecording } from "../../../contract/api/devices/views.ts";
import type { ModuleSetDocument } from "../../../contract/module-documents.ts";
import { treeOfContent } from "../../../graph/documents/content-trees.ts";
import { must, readFormat, readObservation } from "../../../graph/documents/typed-documents.ts";
import { withoutSecrets } from "../../../plan/device-test/redact.ts";
import type { TestReport } from "../../../plan/device-test/report.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { conflict } from "../../base/request-error.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { findPlan } from "../../delivery/plans/find-plan.ts";
import { readHeader, readSection } from "../../base/stored/plan-document.ts";
import { configXml } from "../../inventory/history/xml-text.ts";
import type { TranscriptDocument } from "../../../plan/device-test/transcript.ts";

const CONFIRMED_COMMIT = { "two-phase": "1.1", "self-guarded": "1.0", direct: "none" } as const;

export async function recordingOf({ store, schemas }: RequestContext, id: string): Promise<DeviceRecording> {
  const { plan } = await findPlan(store, id);
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  const [digest] = Object.values((await readHeader(store, plan.digest)).sections);
  const test = (await store.outcomes(plan.plan))[0]?.outcome.test;
  if (test === undefined || digest === undefined)
    throw conflict("wrong-state", `plan ${plan.plan} is not a finished device test`, `tenure plan show ${plan.plan}`);
  const section = await readSection(store, digest);
  const schema = await schemas.get(section.moduleSet);
  const { modules } = await readFormat<ModuleSetDocument>(read, section.moduleSet, "tenure-module-set/1");
  const { content, profile } = await readObservation(read, section.observation);
  const tree = treeOfContent(schema, await read(content));
  const transcripts = await Promise.all(
    (test.transcripts ?? []).map((each) => readFormat<TranscriptDocument>(read, each, "tenure-transcript/1")),
  );
  const sessions = transcripts.flatMap((each) => each.sessions);
  return {
    format: "tenure-recording/1",
    // The details of a step may quote addresses and messages of the device.
    test: { ...test, steps: test.steps.map((step) => ({ ...step, detail: "" })) },
    ...(sessions.length > 0 && { shell: { profile, sessions } }),
    simulator: {
      recorded: true,
      implement: modules.filter(({ role }) => role === "implement").map(({ name }) => name),
      features: Object.fromEntries(
        modules.filter(({ role }) => role !== "submodule").map(({ name, features }) => [name, features]),
      ),
      withDefaults: section.defaultsMode,
      ...behaviourOf(section, test),
    },
    modules: await Promise.all(
      modules.map(async ({ name, revision, text }) => ({
        name: `${name}${revision === undefined ? "" : `@${revision}`}.yang`,
        text: await read(text),
      })),
    ),
    configXml: configXml(schema, must("recording", dataToXml(withoutSecrets(tree), { defaults: "omit" }))),
  };
}

/** The device as it behaved, which may be less than it advertised. */
function behaviourOf({ write }: PlanSection, { overrides, steps }: TestReport): Readonly<Record<string, unknown>> {
  const commitClass = overrides.commitClass ?? write?.commitClass ?? "two-phase";
  if (write?.protocol === "restconf") return { restconf: {} };
  if (write?.protocol === "gnmi")
    return { gnmi: { commitConfirmed: commitClass === "two-phase" ? "supported" : "ignored" } };
  const hasStartup = steps.some(({ step, verdict }) => step === "save" && verdict === "passed");
  return {
    offer: {
      confirmedCommit: CONFIRMED_COMMIT[commitClass],
      startup: hasStartup ? "offered" : "none",
      ...(overrides.validation === "none" ? { validate: "none" } : {}),
    },
    quirks: [
      ...(overrides.locks?.includes("running") === false ? ["no-running-lock"] : []),
      ...(overrides.validation === "test-then-set" ? ["validate-empties-commit"] : []),
    ],
  };
}
