/** Steps around the access list of the simulated switch. */
import { z } from "zod";
import { checkFact } from "../fact.ts";
import { CREDENTIALS } from "../initial-config.ts";
import type { Step } from "../stage.ts";
import { planSummarySchema, takeNewPlan } from "./plans.ts";

/** Adds and imports it. `writeUntested` replaces the device test, which takes minutes. */
export function addSwitch(name: string, port: number): Step {
  return async (stage) => {
    const words = [
      ...["device", "add", name, "--address", `127.0.0.1:${String(port)}`, "--credentials", CREDENTIALS],
      ...["--provider", "cli", "--accept-new-host-key", "--provider-option", "writeUntested=true"],
    ];
    await stage.tenure(words, z.unknown());
    await stage.tenure(["import", name], z.unknown());
  };
}

export function load(device: string, file: string): Step {
  return async (stage) => {
    takeNewPlan(stage, await stage.tenure(["load", device, file], planSummarySchema), "change");
  };
}

const filterSchema = z.object({ findings: z.array(z.string()), mayOpen: z.boolean().optional() });
const effectsSchema = z.object({
  sectionDocuments: z.array(z.object({ effects: z.array(z.object({ filter: filterSchema.optional() })).default([]) })),
});

/** The plan in hand opens one filter, and its only finding is this traffic. */
export function newlyPermits(traffic: string): Step {
  return async (stage) => {
    const { sectionDocuments } = await stage.tenure(["plan", "show", stage.planInHand().plan], effectsSchema);
    const filters = sectionDocuments.flatMap(({ effects }) => effects.flatMap(({ filter }) => filter ?? []));
    const found = filters.map(({ findings, mayOpen }) => ({
      findings: findings.map((text) => text.replace(/, for example .*/u, "")),
      mayOpen,
    }));
    const expected = [{ findings: [`now permits ${traffic}`], mayOpen: true }];
    checkFact("the effect of the plan on filters", { expected, found });
    await stage.print(["plan", "show", stage.planInHand().plan]);
  };
}
