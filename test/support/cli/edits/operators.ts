/** Two ways to make an edit: through Tenure's command line with default options, and typed into vtysh. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { startSite } from "../../pipeline-site.ts";
import { commandLine } from "../lab.ts";
import type { Request } from "./design.ts";
import type { Network } from "./network.ts";

export interface Attempt {
  /** `refused`, or the last state of the plan. */
  readonly state: string;
  readonly reason: string;
  /** All that Tenure has printed. */
  readonly output: string;
  /** From the approval to the end. */
  readonly seconds: number;
  /** Takes the edit out of desired state again. */
  readonly revert?: () => Promise<unknown>;
}

export interface Operator {
  make(request: Request): Promise<Attempt>;
  stop(): Promise<unknown>;
}

export type StartOperator = (network: Network) => Promise<Operator>;

export const throughTenure: StartOperator = async ({ design, nodes }) => {
  // Without a setting, the confirm window is the product's default.
  const site = await startSite({ transaction: {} });
  const cli = commandLine(site);
  const approve = ({ plan, digest }) => cli.tenure(["approve", plan, "--digest", digest]);
  try {
    for (const { name, port, login } of design.managed.map((each) => nodes[each]))
      await cli.add(name, port, login, "--provider cli --provider-option managementSource=127.0.0.1");
  } catch (error) {
    await site.stop();
    throw error;
  }

  async function revert(plan: string): Promise<void> {
    const { code, text } = await approve(await cli.plan(`plan revert ${plan} --no-check`));
    if (code !== 0) throw new Error(text);
  }

  async function make({ lines, options }: Request): Promise<Attempt> {
    const fileOf = (router: string): string => join(site.folder, `${router}.cfg`);
    for (const [router, text] of Object.entries(lines)) await writeFile(fileOf(router), `${text}\n`);
    const pairs = Object.keys(lines).flatMap((router) => [router, fileOf(router)]);
    const load = await cli.tenure(["load", ...pairs, ...(options?.split(" ") ?? []), "--json"]);
    if (load.code !== 0) return { state: "refused", reason: refusalIn(load), output: load.text, seconds: 0 };

    const planned = JSON.parse(load.out);
    const review = await cli.ok(`plan show ${planned.plan}`);
    const started = performance.now();
    const { text } = await approve(planned);
    const seconds = Math.round((performance.now() - started) / 1000);
    const { state, reason = "" } = await site.plan(planned.plan);
    const attempt = { state, reason, output: review + text, seconds };
    return state === "aborted" ? attempt : { ...attempt, revert: () => revert(planned.plan) };
  }
  return { make, stop: () => site.stop() };
};

/** A mistake in the command line is not printed as JSON. */
function refusalIn({ text }): string {
  try {
    return JSON.parse(text).message;
  } catch {
    return text.trim();
  }
}

/** It shows that the judge agrees with each edit's label. */
export const throughVtysh: StartOperator = async (network) => ({
  async make({ lines }) {
    await Promise.all(Object.entries(lines).map(([router, text]) => network.type(router, text)));
    return { state: "applied", reason: "", output: "", seconds: 0 };
  },
  stop: async () => {},
});
