/** Steps that the chapters on real routers share. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { FrrRouter } from "../frr-router.ts";
import type { Step } from "../stage.ts";
import { planSummarySchema, takeNewPlan } from "./plans.ts";

export function add({ name, port, login }: FrrRouter, folder: string): Step {
  return async (stage) => {
    const file = join(folder, `${name}.json`);
    await writeFile(file, JSON.stringify(login), { mode: 0o600 });
    const words = `device add ${name} --provider cli --address 127.0.0.1:${String(port)} --accept-new-host-key --credentials`;
    const noTunnel = ["--provider-option", "managementSource=127.0.0.1"];
    await stage.tenure([...words.split(" "), `file:${file}`, ...noTunnel], z.unknown());
    await stage.tenure(["import", name], z.unknown());
  };
}

export function plan(command: string): Step {
  return async (stage) => {
    takeNewPlan(stage, await stage.tenure(command.split(" "), planSummarySchema), "change");
    await stage.print(["plan", "show", stage.planInHand().plan]);
  };
}
