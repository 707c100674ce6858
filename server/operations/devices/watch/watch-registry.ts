/** The drift watches that are switched on. The file is authoritative; the Temporal Schedules are made from it. */
import { dirname } from "node:path";
import { z } from "zod";
import type { DriftWatch } from "../../../../contract/api/devices/watches.ts";
import { readIfThere } from "../../../../graph/backup/backup-files.ts";
import { type FileOperations, replaceFile } from "../../../../graph/disk/files.ts";
import { createMutex } from "../../../../graph/mutex.ts";
import type { WatchSchedules } from "../../../../runtime/temporal/watch-schedules.ts";
import { notFound } from "../../../base/request-error.ts";

const fileSchema: z.ZodType<readonly DriftWatch[]> = z.array(
  z.object({
    name: z.string(),
    devices: z.array(z.string()),
    everyMs: z.number().positive(),
    jitterMs: z.number().min(0),
    debounceMs: z.number().positive(),
    notifications: z.boolean(),
    startedBy: z.string(),
    since: z.string(),
  }),
);

export class WatchRegistry {
  readonly schedules: WatchSchedules;
  readonly #path: string;
  readonly #files: FileOperations;
  readonly #mutex = createMutex();
  #watches: readonly DriftWatch[] = [];

  constructor(path: string, files: FileOperations, schedules: WatchSchedules) {
    this.#files = files;
    this.#path = path;
    this.schedules = schedules;
  }

  get watches(): readonly DriftWatch[] {
    return this.#watches;
  }

  async load(): Promise<void> {
    const bytes = await readIfThere(this.#files, this.#path);
    if (bytes === undefined) return;
    try {
      this.#watches = fileSchema.parse(JSON.parse(new TextDecoder().decode(bytes)));
    } catch (cause) {
      throw new Error(`${this.#path} is damaged. Delete it, and run tenure watch start again`, { cause });
    }
  }

  /** For a restored backup or a new Temporal server. */
  restoreSchedules(): Promise<void> {
    return this.#mutex.run(async () => {
      for (const watch of this.#watches) await this.schedules.put(watch, "update");
    });
  }

  start(watch: DriftWatch): Promise<void> {
    return this.#mutex.run(async () => {
      await this.schedules.put(watch, "restart");
      await this.#save([...this.#watches.filter(({ name }) => name !== watch.name), watch]);
    });
  }

  stop(name: string): Promise<DriftWatch> {
    return this.#mutex.run(async () => {
      const watch = this.#watches.find((each) => each.name === name);
      if (watch === undefined)
        throw notFound("unknown-watch", `there is no drift watch ${name}`, "tenure watch status");
      await this.schedules.remove(name);
      await this.#save(this.#watches.filter((each) => each !== watch));
      return watch;
    });
  }

  /** Takes removed devices out of the watches, and stops a watch that names no other. */
  dropDevices(isRemoved: (id: string) => Promise<boolean>): Promise<void> {
    return this.#mutex.run(async () => {
      for (const watch of this.#watches) {
        const devices: string[] = [];
        for (const each of watch.devices) if (!(await isRemoved(each))) devices.push(each);
        if (devices.length === watch.devices.length) continue;
        // Without devices, a watch would select all of them.
        const rest = devices.length === 0 ? [] : [{ ...watch, devices }];
        await this.#save(this.#watches.flatMap((each) => (each === watch ? rest : each)));
        if (devices.length === 0) await this.schedules.remove(watch.name);
      }
    });
  }

  /** The watch of a schedule that has fired. A schedule that has none, after a crash or a restore, is deleted. */
  scheduled(name: string): Promise<DriftWatch | undefined> {
    return this.#mutex.run(async () => {
      const watch = this.#watches.find((each) => each.name === name);
      if (watch === undefined) await this.schedules.remove(name);
      return watch;
    });
  }

  async #save(watches: readonly DriftWatch[]): Promise<void> {
    await replaceFile(
      this.#files,
      this.#path,
      `${this.#path}.tmp`,
      Buffer.from(`${JSON.stringify(watches, undefined, 2)}\n`),
    );
    await this.#files.syncFolder(dirname(this.#path));
    this.#watches = watches;
  }
}
