/** Collects the shell sessions of one activity of a device test. Only their redacted form leaves the worker. */
import type { DataTree } from "../../../model/tree.ts";
import {
  type ExchangeListener,
  type RawExchange,
  type TranscriptDocument,
  publicRows,
  redactedSession,
} from "../../../plan/device-test/transcript.ts";
import type { SectionBase } from "../../../server/inventory/transactions/section-base.ts";
import type { DeviceDocuments } from "../device-documents.ts";

export class ShellRecorder {
  readonly #sessions: RawExchange[][] = [];
  readonly #publicRows = new Set<string>();

  /** For each login. */
  listen(base: SectionBase): ExchangeListener {
    const exchanges: RawExchange[] = [];
    this.#sessions.push(exchanges);
    this.admit(base, base.expected);
    return (exchange) => {
      exchanges.push(exchange);
    };
  }

  /** Lets the transcript show the tested block as this tree has it. */
  admit({ operations, profile }: SectionBase, tree: DataTree): void {
    const paths = operations.map(({ path }) => path);
    for (const row of publicRows(tree, paths)) this.#publicRows.add(row);
    if (profile.shell?.end !== undefined) this.#publicRows.add(profile.shell.end);
  }

  /** Returns the digest of the document, or undefined if the device has no shell. */
  async store(documents: DeviceDocuments, step: string): Promise<string | undefined> {
    const sessions = this.#sessions
      .filter((exchanges) => exchanges.length > 0)
      .map((exchanges) => ({ step, exchanges: redactedSession(exchanges, this.#publicRows) }));
    if (sessions.length === 0) return undefined;
    return documents.put(JSON.stringify({ format: "tenure-transcript/1", sessions } satisfies TranscriptDocument));
  }
}
