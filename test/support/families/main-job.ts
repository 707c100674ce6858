/** The steps of Tenure's main job as a user runs them, each checked against the devices' real state. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import type { ChangeOptions } from "../../../contract/api/changes/requests.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { CREDENTIALS, type World } from "../pipeline-world.ts";
import { runInProcess } from "../run-cli.ts";
import { storedBytes } from "../stored-bytes.ts";

export const DESCRIPTION = "uplink-to-rack-17";

export class MainJob {
  /** Every command with its output. */
  transcript = "";
  readonly #world: World;
  readonly #options: Partial<ChangeOptions>;

  constructor(world: World, options: Partial<ChangeOptions> = {}) {
    this.#options = options;
    this.#world = world;
  }

  /** Runs a command that must succeed and returns its standard output. */
  async tenure(...args: readonly string[]): Promise<string> {
    const { code, out, err } = await runInProcess(args, { TENURE_HOME: this.#world.folder, TENURE_ACTOR: "operator" });
    const entry = `${new Date().toISOString()} $ tenure ${args.join(" ")}\n${err}${out}\n`;
    this.transcript += entry;
    expect(code, entry.slice(0, 4000)).toBe(0);
    return out;
  }

  /** Adds a device without naming a profile; returns the profile that Tenure chose. */
  async add(name: string, options: readonly string[]): Promise<string | undefined> {
    await this.tenure("device", "add", name, "--credentials", CREDENTIALS, ...options);
    return (await this.#world.api.get<DeviceDetail>(`/devices/${name}`)).profile.name;
  }

  /** Plans one service that sets `DESCRIPTION` at the given path of each device. */
  async planDescriptions(paths: Readonly<Record<string, string>>): Promise<PlanSummary> {
    const rules = Object.entries(paths).map(([name, path]) => ({
      path,
      when: `device == '${name}'`,
      value: DESCRIPTION,
    }));
    const documents = [
      { kind: "definition", name: "describe", version: "1", parameters: { type: "object" }, rules },
      { kind: "service", name: "describe", definition: "describe", targets: Object.keys(paths), parameters: {} },
    ];
    const plan = await this.#world.put(
      documents.map((document) => JSON.stringify(document)).join("\n---\n"),
      this.#options,
    );
    const shown = await this.tenure("plan", "show", plan.plan);
    expect(plan.operations, shown).toBe(rules.length);
    return plan;
  }

  async approve({ plan, digest }: PlanSummary): Promise<void> {
    await this.tenure("plan", "approve", plan, "--digest", digest);
  }

  async removeDescriptions(): Promise<void> {
    await this.approve(await this.#world.removeService("describe", this.#options));
  }

  /** The files of the data directory, the commands' output and the server's log that contain one of these strings. */
  async placesWith(texts: readonly string[]): Promise<readonly string[]> {
    const holds = (content: string | Buffer): boolean => texts.some((text) => content.includes(text));
    const places: string[] = [];
    if (holds(this.transcript)) places.push("command output");
    if (holds(this.#world.worker().errors())) places.push("server log");
    for (const entry of await readdir(this.#world.folder, { recursive: true, withFileTypes: true })) {
      const file = join(entry.parentPath, entry.name);
      if (entry.isFile() && holds(storedBytes(file))) places.push(file);
    }
    return places;
  }
}

export function sshOptions({ host, port, fingerprint }: Simulator): readonly string[] {
  return ["--address", `${host}:${String(port)}`, "--host-key", fingerprint];
}

/** No timer, lock or candidate edit is left, and running survives a reboot. */
export function expectSettled(device: Simulator, { saved } = { saved: true }): void {
  expect(device.state(), device.name).toEqual({ pending: undefined, locks: {}, candidateModified: false, saved });
}
