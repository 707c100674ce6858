/** Tells the server about reads, for running history. Nothing here fails: a read, a confirm or an undo must go on. */
import type { ReadReport } from "../../contract/read-report.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import type { StoredRead } from "./last-reads.ts";

export interface ReadPurpose extends Pick<ReadReport, "source" | "plan" | "undo"> {
  /** When the device was asked, on the clock of `performance.now()`. */
  readonly started: number;
}

export class ReadReports {
  readonly #owner: ServerClient;
  /** By device, the number of reports that did not reach the server. */
  readonly #lost = new Map<string, number>();

  constructor(owner: ServerClient) {
    this.#owner = owner;
  }

  async send(device: string, { kept }: StoredRead, { started, ...purpose }: ReadPurpose): Promise<void> {
    const lost = this.#lost.get(device) ?? 0;
    this.#lost.delete(device);
    try {
      await this.#owner.recordRead({ device, ...purpose, ageMs: performance.now() - started, lost, kept });
    } catch {
      this.#lost.set(device, lost + 1);
    }
  }
}
