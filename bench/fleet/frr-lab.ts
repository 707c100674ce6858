/** Tenure with one real FRR router, and timed changes to it. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { FrrRouter } from "../../client/demo/frr-router.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { StateReport } from "../../plan/state/state-report.ts";
import type { Sample } from "../figure.ts";
import { FleetLab, withTenure } from "./lab.ts";
import { MODELS } from "./models.ts";

export const STATE_CHECK = ["--check", "state"];

interface Change extends Sample {
  readonly report: StateReport | undefined;
}

/** The router is imported as `edge`. */
export function withRouter<T>(
  { port, login }: Pick<FrrRouter, "port" | "login">,
  use: (lab: FleetLab) => Promise<T>,
): Promise<T> {
  return withTenure(async (folder, restart) => {
    const lab = new FleetLab(folder, [], MODELS.plain, restart);
    const file = join(folder, "login.json");
    await writeFile(file, JSON.stringify(login), { mode: 0o600 });
    const access = ["--address", `127.0.0.1:${port}`, "--credentials", `file:${file}`, "--accept-new-host-key"];
    const provider = ["--provider", "cli", "--provider-option", "managementSource=127.0.0.1"];
    await lab.tenure("device", "add", "edge", ...access, ...provider);
    await lab.importAll();
    return use(lab);
  });
}

/** Plans and applies a new description of the port `to-isp`. */
export function changeDescription(lab: FleetLab, flags: readonly string[]): Promise<Change> {
  lab.mtu += 1;
  return changeLines(lab, `interface to-isp\n description circuit ${lab.mtu}\n`, flags);
}

export async function changeLines(lab: FleetLab, lines: string, flags: readonly string[]): Promise<Change> {
  const file = join(lab.folder, "change.cfg");
  await writeFile(file, lines);
  let id = "";
  const sample = await lab.timed("change", async () => {
    const opened = await lab.tenure("load", "edge", file, ...flags);
    const { plan, digest } = JSON.parse(opened) as { readonly plan: string; readonly digest: string };
    await lab.tenure("plan", "approve", plan, "--digest", digest);
    id = plan;
  });
  const { outcomes } = JSON.parse(await lab.tenure("plan", "show", id)) as PlanDetail;
  const [report] = outcomes.flatMap(({ state = [] }) => state);
  return { ...sample, report };
}
