/** A directory of service files that is put through the command line, as a team's repository is. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import { stringify } from "yaml";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { PlanHeader } from "../../plan/documents/plan-document.ts";
import type { Site } from "./pipeline-site.ts";
import { runInProcess } from "./run-cli.ts";

export interface ShownPlan extends PlanSummary {
  readonly header: PlanHeader;
  /** As `tenure plan show` prints it. */
  readonly text: string;
}

export class DirectoryLab {
  readonly path: string;
  readonly #site: Site;

  constructor(site: Site, name: string) {
    this.#site = site;
    this.path = join(site.folder, "input", name);
  }

  async write(name: string, ...documents: readonly object[]): Promise<void> {
    await mkdir(dirname(join(this.path, name)), { recursive: true });
    await writeFile(join(this.path, name), documents.map((each) => stringify(each)).join("---\n"));
  }

  delete(name: string): Promise<void> {
    return rm(join(this.path, name));
  }

  async tenure(expected: number, ...argv: readonly string[]): Promise<string> {
    const { code, out, err } = await runInProcess(argv, { TENURE_HOME: this.#site.folder, TENURE_ACTOR: "anna" });
    expect(code, out + err).toBe(expected);
    return code === 0 ? out : out + err;
  }

  async plan(...argv: readonly string[]): Promise<ShownPlan> {
    const plan = JSON.parse(await this.tenure(0, ...argv, "--json")) as PlanSummary;
    const header = await this.#site.api.get<PlanHeader>(`/documents/${plan.digest}`);
    return { ...plan, header, text: await this.tenure(0, "plan", "show", plan.plan) };
  }

  /** Plans, and approves the plan if it asks for that. */
  async apply(...argv: readonly string[]): Promise<ShownPlan> {
    const plan = await this.plan(...argv);
    if (plan.state === "waiting") await this.tenure(0, "plan", "approve", plan.plan, "--digest", plan.digest);
    return plan;
  }

  put(...options: readonly string[]): Promise<ShownPlan> {
    return this.apply("service", "put", this.path, "--prune", ...options);
  }

  refusedPut(...options: readonly string[]): Promise<string> {
    return this.tenure(1, "service", "put", this.path, "--prune", ...options);
  }

  accept(device: string, comment: string): Promise<ShownPlan> {
    return this.apply("plan", "create", "--device", device, "--direction", "accept", "--comment", comment);
  }
}

/** A service with a definition of its own. */
export function ruled(name: string, targets: readonly string[], rules: readonly object[], more: object = {}): object[] {
  return [
    { kind: "definition", name, version: "1", rules },
    { kind: "service", name, definition: name, targets, ...more },
  ];
}
