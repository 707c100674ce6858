/** Procedures against a site, through the command line. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import type { PlanDetail, PlanProgressView } from "../../contract/api/plans/views.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { commandLine } from "./cli/lab.ts";
import { eventually } from "./eventually.ts";
import { type Site, mtuPath } from "./pipeline-site.ts";

export const ETH0 = "/interfaces/interface[name=eth0]";

/** A description stands for the drain. Without a device, they are the steps of `each`. */
export const drain = (device?: string) => ({
  name: "drain",
  set: { device, path: `${ETH0}/description`, value: "drained" },
});
export const mtu = (device?: string, value = 9000) => ({ name: "mtu", set: { device, path: `${ETH0}/mtu`, value } });
export const UNDRAIN = { revert: "drain" };
export const CONFIRM = { confirm: "Replace the optic" };

function portIn(xml: string): string {
  return `${xml.includes("<description>drained</description>") ? "drained" : "-"} ${/<mtu>(\d+)/u.exec(xml)?.[1] ?? "-"}`;
}

/** Such as `drained 9000`, or `- -`. */
export const portOf = (device: Simulator): string => portIn(device.configXml("running"));

/** The device's `portOf` after each change that was confirmed. */
export const historyOf = (device: Simulator): readonly string[] =>
  device.events().flatMap(({ kind, running }) => (kind === "confirm" ? portIn(running) : []));

export function refuseMtu(device: Simulator): void {
  const action = { kind: "refuse-edit", path: mtuPath(), tag: "invalid-value", message: "too large" } as const;
  device.setFaults([{ id: "mtu", operation: "edit-config", occurrence: "every", action }]);
}

export function procedureLab(site: Site) {
  const cli = commandLine(site);
  /** Returns the path of the procedure. `files` are beside it. */
  const write = (fields: object | string, files: Record<string, string> = {}): string => {
    const folder = mkdtempSync(join(site.folder, "procedure-"));
    const text = typeof fields === "string" ? fields : stringify({ kind: "procedure", name: "work", ...fields });
    for (const [name, content] of Object.entries({ "work.yaml": text, ...files }))
      writeFileSync(join(folder, name), content);
    return join(folder, "work.yaml");
  };
  const create = (fields: object, files?: Record<string, string>, flags = ""): Promise<PlanDetail> =>
    cli.plan(`plan create --procedure ${write(fields, files)} ${flags}`.trim());
  const refusal = async (fields: object | string, files?: Record<string, string>): Promise<string> => {
    const { code, text } = await cli.tenure(`plan create --procedure ${write(fields, files)}`);
    if (code === 0) throw new Error(`it was planned: ${text}`);
    return text;
  };
  /** Returns once a step waits for a person. */
  const paused = ({ plan }: { readonly plan: string }): Promise<PlanDetail> =>
    eventually(`a step of ${plan} to wait`, async () => {
      await site.idle();
      const { state, procedure } = await site.api.get<PlanProgressView>(`/plans/${plan}/progress`);
      if (state !== "applying" && state !== "held") throw new Error(JSON.stringify(await site.plan(plan)));
      return procedure?.steps.some((step) => step.state === "waiting") ? site.plan(plan) : undefined;
    });
  const untilPause = async (fields: object, files?: Record<string, string>): Promise<PlanDetail> => {
    const plan = await create(fields, files);
    await site.approve(plan);
    return paused(plan);
  };
  const resume = async ({ plan }: { readonly plan: string }, body?: object): Promise<PlanDetail> => {
    const { procedure } = await site.api.get<PlanProgressView>(`/plans/${plan}/progress`);
    await site.api.post(`/plans/${plan}/continue`, body ?? { step: procedure?.confirmation });
    return site.waitForPlan(plan);
  };
  const cancel = async ({ plan }: { readonly plan: string }): Promise<PlanDetail> => {
    await site.api.post(`/plans/${plan}/cancel`, { comment: "taking over" });
    return site.waitForPlan(plan);
  };
  return { ...cli, write, create, refusal, paused, untilPause, resume, cancel };
}

export const statesOf = ({ procedure }: PlanDetail): string => procedure?.steps.map(({ state }) => state).join() ?? "";
export const commandsOf = ({ plan, next = [] }: PlanDetail): readonly string[] =>
  next.map(({ command }) => command.replace("tenure plan ", "").replace(plan, "P"));
