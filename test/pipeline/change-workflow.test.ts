/** What an operator sees of a change in a real Temporal server, and what happens when that loses a workflow. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { workflowId } from "../../contract/workflows.ts";
import { withClient } from "../../runtime/temporal/with-client.ts";
import { eventually } from "../support/eventually.ts";
import { startReceiver } from "../support/identity/webhook-receiver.ts";
import { mtuOn, startSite } from "../support/pipeline-site.ts";
import { CONFIRM, ETH0, UNDRAIN, drain, procedureLab } from "../support/procedure-lab.ts";

let site, lab, receiver;
beforeAll(async () => {
  receiver = await startReceiver();
  const webhooks = [{ ...receiver.settings, events: ["plan.spoiled"] }];
  site = await startSite({ engine: "temporal", config: { webhooks } });
  site.atEnd(receiver.stop);
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const approve = ({ plan, digest }, terms = {}) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const statusWhen = ({ plan }, status) => site.planWhen(plan, ({ change }) => change.status === status);
const temporal = (use) => withClient({ address: site.temporal.address }, use);
const workflow = ({ plan }, use) =>
  temporal((client) => use(client.workflow.getHandle(workflowId.deliverChange(plan))));

function shownAs(plan, wanted) {
  return eventually(`the workflow to be ${wanted}`, async () => {
    const { status } = await workflow(plan, (handle) => handle.describe());
    return status.name === wanted || undefined;
  });
}

function details(plan, text) {
  return eventually(`"${text}" in the details`, async () => {
    const { currentDetails } = await workflow(plan, (handle) => handle.query("__temporal_workflow_metadata"));
    return currentDetails.includes(text) ? currentDetails : undefined;
  });
}

test("an aborted change is failed, and completed after its retry", async () => {
  const [device] = await site.imported(["a"]);
  const plan = await lab.plan(`set a ${ETH0}/mtu 9000`);
  await device.setNetwork("unreachable");
  await site.apply(plan);
  await shownAs(plan, "FAILED");
  await device.setNetwork("reachable");
  await site.api.post(`/plans/${plan.plan}/retry`, {});
  await shownAs(plan, "COMPLETED");
  expect(await details(plan, "Runs:")).toMatch(/started by alice at .*\[aborted\].*\n.*retried by .*\[applied\]/u);
});

test("a late device is a failed attempt inside a running workflow", async () => {
  const [, late] = await site.imported(["b1", "b2"]);
  await late.setNetwork("unreachable");
  const plan = await lab.plan(`set b* ${ETH0}/mtu 9000 --policy per-device --title jumbo`);
  await approve(plan);
  expect(await details(plan, "Next attempt at")).toMatch(
    /jumbo[^]*pending[^]*Requested by operator1[^]*b2: .*The last attempt failed/u,
  );
  const failed = await temporal((client) =>
    client.workflow.count('WorkflowType="planAndApply" AND ExecutionStatus="Failed"'),
  );
  expect(failed.count).toBe(0);
  await late.setNetwork("reachable");
  await shownAs(plan, "COMPLETED");
  expect(mtuOn(late)).toBe("9000");
});

test.each([
  ["in Tenure", ({ plan }) => lab.ok(`plan cancel ${plan}`), "c"],
  ["in Temporal", (plan) => workflow(plan, (handle) => handle.cancel()), "d"],
])("a scheduled change that is cancelled %s is cancelled in both", async (_where, cancel, name) => {
  await site.imported([name]);
  const plan = await lab.plan(`set ${name} ${ETH0}/mtu 9000`);
  await approve(plan, { at: "+1h" });
  await details(plan, "**scheduled**, for ");
  await cancel(plan);
  await shownAs(plan, "CANCELLED");
  await statusWhen(plan, "cancelled");
});

test("a change whose workflows are terminated does not start, and needs attention", async () => {
  await site.imported(["e"]);
  const plan = await lab.plan(`set e ${ETH0}/mtu 9000`);
  await approve(plan, { at: "+1h" });
  await details(plan, "scheduled");
  await temporal((client) => client.workflow.getHandle(workflowId.planAndApply(plan.plan)).terminate());
  await workflow(plan, (handle) => handle.terminate());
  await site.planWhen(plan.plan, ({ state }) => state === "withdrawn");
  expect((await site.status()).spoiled).toContainEqual({
    plan: plan.plan,
    message: expect.stringContaining("plan refresh"),
  });
  const { event } = await eventually("the event", () =>
    receiver.requests.find((each) => each.event.data.plan === plan.plan),
  );
  expect(event.data).toMatchObject({ status: "needs-attention", cause: expect.stringContaining("plan refresh") });
});

test("after Temporal has lost its data, approved plans go on waiting and the others are reported", async () => {
  const [scheduled] = await site.imported(["f1", "f2", "f3", "f4"]);
  const [later, missed, unapproved] = await Promise.all(
    ["f1", "f2", "f3"].map((name) => lab.plan(`set ${name} ${ETH0}/mtu 9000`)),
  );
  const procedure = await lab.untilPause({ steps: [drain("f4"), CONFIRM, UNDRAIN] });
  await site.worker().shutDown();
  await site.restart();
  await approve(later, { at: "+20s", until: "+1h" });
  await approve(missed, { at: "+10s", until: "+12s" });
  await site.restartTemporal(() => undefined);

  await statusWhen(later, "applied");
  expect(mtuOn(scheduled)).toBe("9000");
  await site.planWhen(procedure.plan, ({ state }) => state === "partial");
  const { alerts, spoiled, unreverted } = await site.status();
  expect(alerts).toMatchObject([{ code: "window-missed", details: [expect.stringContaining(missed.plan)] }]);
  expect(spoiled.map(({ plan }) => plan)).toEqual(expect.arrayContaining([missed.plan, unapproved.plan]));
  expect(unreverted).toMatchObject([{ device: "f4", reason: "stopped" }]);
  expect((await lab.resume(procedure, { back: true })).state).toBe("aborted");
});
