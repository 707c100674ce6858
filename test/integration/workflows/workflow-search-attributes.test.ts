/** A real Temporal server terminates a workflow whose search attribute exceeds 2,048 bytes. */
import { defineSearchAttributeKey } from "@temporalio/common";
import { Worker } from "@temporalio/worker";
import { expect, onTestFinished, test } from "vitest";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import { workflowBundlePath } from "../../../worker/build-workflow-bundle.ts";
import { dataConverterPaths } from "../../../worker/temporal/data-converter.ts";
import { eventually } from "../../support/eventually.ts";
import { WorkflowEnvironment, planInput, transactionInput } from "../../support/workflow-environment.ts";
import { admitAll } from "../../support/identity/admit-all.ts";

const devices = Array.from({ length: 500 }, (_, index) => `d-${String(index).padStart(8, "0")}`);
const services = devices.map((_, index) => `süd-網-${index}`);
const plan = planInput({ name: "large", devices: [], source: { devices } });
const inputs = {
  checkDrift: { submission: "c", devices, actor: "ada" },
  importDevices: { submission: "i", devices, actor: "ada", mode: "record", empty: "refuse" },
  changeService: {
    submissionId: "s",
    plan: "p",
    submission: { kind: "remove", service: "s" },
    actor: "ada",
    mode: "preview",
  },
  planAndApply: plan,
  applyTransaction: transactionInput("large", devices),
};

test("case 149: workflows over 500 devices and services set their search attributes", async () => {
  const environment = await WorkflowEnvironment.local();
  onTestFinished(() => environment.end());
  const base = { connection: environment.temporal.nativeConnection, dataConverter: dataConverterPaths };
  const workflows = await Worker.create({
    ...base,
    taskQueue: TaskQueue.workflows,
    workflowBundle: { codePath: workflowBundlePath },
  });
  const check = async (name: keyof typeof inputs): Promise<void> => {
    const handle = await environment.client.workflow.start(name, {
      workflowId: name,
      taskQueue: TaskQueue.workflows,
      args: [inputs[name]],
    });
    const listed = await eventually(`the devices of ${name}`, async () => {
      const { typedSearchAttributes, status } = await handle.describe();
      return status.name === "TERMINATED"
        ? []
        : typedSearchAttributes.get(defineSearchAttributeKey("TenureDevice", "KEYWORD_LIST"));
    });
    expect(listed, name).toEqual(devices.slice(0, 147));
  };
  await workflows.runUntil(async () => {
    const compileProposal = () =>
      Promise.resolve({ proposal: "p", body: "b", devices, services, definitions: [], empty: false });
    const control = await Worker.create({
      ...base,
      taskQueue: TaskQueue.control,
      activities: { ...admitAll, compileProposal },
    });
    await control.runUntil(check("changeService"));
    // These set their attributes before their first activity, which no worker takes.
    for (const name of ["checkDrift", "importDevices", "planAndApply", "applyTransaction"] as const) await check(name);
  });
});
