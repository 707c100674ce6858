/** The runs of procedures whose histories `test/replay/` keeps. The server decides their actions, so they use a whole site. */
import type { Client } from "@temporalio/client";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import { workflowId } from "../../contract/workflows.ts";
import { SimulatedNetwork } from "../../simulator/operational/network.ts";
import type { PayloadCodec } from "../../runtime/temporal/payloads/payload-codec.ts";
import { withClient } from "../../runtime/temporal/with-client.ts";
import { PATIENCE_MS } from "./eventually.ts";
import { PORT, ROUTER_MODULES, routerXml } from "./health/routers.ts";
import { codecOf } from "./keyed-client.ts";
import { type Site, interfaceXml, startSite } from "./pipeline-site.ts";
import { CONFIRM, UNDRAIN, drain, mtu, procedureLab } from "./procedure-lab.ts";

/** By the name of its history, the id of a workflow. */
type Runs = Readonly<Record<string, string>>;

export async function withProcedureRuns(
  use: (client: Client, runs: Runs, codec: PayloadCodec) => Promise<void>,
): Promise<void> {
  const site = await startSite({ engine: "temporal" });
  try {
    for (const record of [applied, cancelled]) {
      const runs = await record(site);
      await withClient(
        { address: site.temporal.address },
        (client) => use(client, runs, codecOf(site.folder)),
        PATIENCE_MS,
      );
    }
  } finally {
    await site.stop();
  }
}

async function untilConfirmation(site: Site, fields: object): Promise<PlanDetail> {
  const created = await procedureLab(site).create(fields);
  await site.approve(created);
  return site.planWhen(created.plan, ({ procedure }) => procedure?.activity?.includes(CONFIRM.confirm) === true);
}

/** It has a step of each kind. */
async function applied(site: Site): Promise<Runs> {
  const lab = procedureLab(site);
  const network = new SimulatedNetwork();
  await site.imported(["spine"], { modules: ROUTER_MODULES, initialConfigXml: routerXml(1, 2), network });
  const describe = { name: "drain", set: { path: `${PORT}/config/description`, value: "drained" } };
  const steps = [describe, { wait: "1s" }, CONFIRM, UNDRAIN, { check: "state", delay: "1s", settle: "0s" }];
  const { plan, state, reason } = await lab.resume(await untilConfirmation(site, { each: "spine", steps }));
  if (state !== "applied") throw new Error(`the procedure is ${state}: ${reason}`);
  return {
    "plan-and-apply-procedure": workflowId.planAndApply(plan),
    "preview-procedure": workflowId.previewProcedure(plan),
    "run-procedure": workflowId.runProcedure(plan),
    "plan-and-apply-step": workflowId.planAndApply(`${plan}-1`),
  };
}

/** It is cancelled while a step that differs from the review waits for a person. */
async function cancelled(site: Site): Promise<Runs> {
  const lab = procedureLab(site);
  const [device] = await site.imported(["leaf"]);
  const { plan } = await untilConfirmation(site, { steps: [drain("leaf"), CONFIRM, mtu("leaf"), UNDRAIN] });
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.api.post(`/plans/${plan}/continue`, {});
  await site.planWhen(plan, ({ procedure }) => procedure?.steps[2]?.state === "waiting");
  await site.planWhen(`${plan}-2`, ({ remarks }) => remarks.join().includes("do not cover"));
  await lab.cancel({ plan });
  return {
    "plan-and-apply-procedure-cancelled": workflowId.planAndApply(plan),
    "run-procedure-cancelled": workflowId.runProcedure(plan),
    "plan-and-apply-step-uncovered": workflowId.planAndApply(`${plan}-2`),
  };
}
