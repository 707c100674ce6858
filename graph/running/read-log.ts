/** The last read of each device. A read that finds no change writes nothing, so this is saved only now and then. */
import type { DriftWatch } from "../../contract/api/devices/watches.ts";
import type { MissedReads } from "../../contract/api/running/views.ts";
import { createMutex } from "../mutex.ts";
import { isLostDocument } from "../store-error.ts";
import type { RunningFiles } from "./segment.ts";

export interface LastRead {
  /** The version that was read at `readAt`. After a crash, there may be a later one. Release 0.16.0 omits it. */
  readonly version?: number | undefined;
  readonly readAt?: string | undefined;
  /** When a read was last compared with desired state. The journal has only the first of equal results. */
  readonly comparedAt?: string | undefined;
  /** When a read last failed. The journal has only the first of equal failures. */
  readonly failedAt?: string | undefined;
  readonly missed?: MissedReads | undefined;
  readonly model?: string | undefined;
  readonly release?: string | undefined;
  /** The last change that the device reported by then. */
  readonly change?: string | undefined;
}

/** The reads that the server makes by itself. */
export interface ReadSchedule {
  /** Of every device. Undefined if only watches read. */
  readonly everyMs: number | undefined;
  readonly watches: () => readonly DriftWatch[];
}

const NAME = "all.reads";

export class ReadLog {
  /** Set by the server that makes the reads. It decides when a read is old. */
  schedule: ReadSchedule = { everyMs: undefined, watches: () => [] };
  readonly #files: RunningFiles;
  readonly #reads: Map<string, LastRead>;
  readonly #saving = createMutex();
  #isSaved = true;

  /** Without the file, each device counts as last read when its latest version was made. */
  static async open(files: RunningFiles): Promise<ReadLog> {
    const saved = await files.read<Record<string, LastRead>>(NAME).catch((error: unknown) => {
      if (isLostDocument(error)) return {};
      throw error;
    });
    return new ReadLog(files, new Map(Object.entries(saved)));
  }

  private constructor(files: RunningFiles, reads: Map<string, LastRead>) {
    this.#files = files;
    this.#reads = reads;
  }

  get all(): ReadonlyMap<string, LastRead> {
    return this.#reads;
  }

  update(device: string, facts: LastRead): void {
    this.#reads.set(device, { ...this.#reads.get(device), ...facts });
    this.#isSaved = false;
  }

  save(): Promise<void> {
    return this.#saving.run(async () => {
      if (this.#isSaved) return;
      this.#isSaved = true;
      await this.#files.write(NAME, Object.fromEntries(this.#reads)).catch((error: unknown) => {
        this.#isSaved = false;
        throw error;
      });
    });
  }
}
