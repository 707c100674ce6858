/** A site in the test's process, with a directory of service files and the command line. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import { type Site, startSite } from "./pipeline-site.ts";
import { runInProcess } from "./run-cli.ts";

export interface OverrideSite extends Site {
  /** The output of a command that anna runs. It must not fail. */
  tenure(...argv: readonly string[]): Promise<string>;
  /** Writes a file below the site's folder and returns its path. */
  write(name: string, text: string): Promise<string>;
  /** Has bob approve the only open plan. */
  applyOpen(comment?: string): Promise<PlanDetail>;
}

export async function overrideSite(): Promise<OverrideSite> {
  const site = await startSite({ engine: "in-process", skipsPauses: true, actor: "bob" });
  onTestFinished(() => site.stop());
  return {
    ...site,
    async tenure(...argv) {
      const { code, out, err } = await runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "anna" });
      expect(code, out + err).not.toBe(1);
      return out;
    },
    async write(name, text) {
      const path = join(site.folder, name);
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, text, { mode: 0o600 });
      return path;
    },
    async applyOpen(comment) {
      const [{ plan, digest }, ...others] = (await site.status()).openPlans;
      expect(others).toEqual([]);
      await site.api.post(`/plans/${plan}/approve`, { digest, comment });
      const ended = await site.waitForPlan(plan);
      expect(ended).toMatchObject({ state: "applied" });
      return ended;
    },
  };
}
