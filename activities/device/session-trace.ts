/** Collects the messages of one session. Only their redacted form leaves the worker. */
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { Schema } from "../../model/schema.ts";
import type { TraceListener } from "../../model/trace.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type RawSession, redactedEvents } from "../../plan/trace/redact-session.ts";
import type { Credentials, DeviceConnection } from "../../providers/capability.ts";
import { isProviderError } from "../../providers/error.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { errorMessage } from "../../runtime/error-message.ts";

const MAX_CHARACTERS = 32 * 2 ** 20;
/** The capabilities whose first argument is the schema. */
const READS = ["readConfig", "readChangedConfig", "readState", "watchConfig"];

interface Subject {
  readonly owner: Pick<ServerClient, "recordTrace">;
  readonly device: DeviceReference;
  readonly profile: DeviceProfile;
}

export class SessionTrace {
  readonly #subject: Subject;
  readonly #started = new Date();
  readonly #start = performance.now();
  readonly #events: RawSession["events"][number][] = [];
  readonly #secrets: string[] = [];
  #characters = 0;
  #schema: Schema | undefined;
  #error: unknown;

  /** Undefined unless the device is traced. */
  static of(subject: Subject): SessionTrace | undefined {
    const { tracing, isTraced } = subject.device;
    return tracing === true || isTraced === true ? new SessionTrace(subject) : undefined;
  }

  private constructor(subject: Subject) {
    this.#subject = subject;
  }

  readonly listener: TraceListener = (event) => {
    if (this.#characters > MAX_CHARACTERS) return;
    this.#characters += event.text.length;
    const isFull = this.#characters > MAX_CHARACTERS;
    const kept = isFull ? ({ kind: "note", text: "the rest of the session is too long to trace" } as const) : event;
    this.#events.push({ ...kept, ms: Math.round(performance.now() - this.#start) });
  };

  hide({ proof, enable }: Credentials): void {
    if (enable !== undefined) this.#secrets.push(enable);
    if (proof.kind === "password") this.#secrets.push(proof.password);
    if (proof.kind === "token") this.#secrets.push(proof.token);
  }

  failed(error: unknown): void {
    this.#error ??= error;
  }

  /** The same connection. Its reads tell the trace which leafs are secrets, and its end sends the trace. */
  follow(connection: DeviceConnection): DeviceConnection {
    const reads = Object.entries(connection).filter(([name, read]) => READS.includes(name) && read !== undefined);
    const noting = reads.map(([name, read]: [string, (schema: Schema, ...rest: unknown[]) => unknown]) => {
      const noted = (schema: Schema, ...rest: unknown[]): unknown => {
        this.#schema = schema;
        return read(schema, ...rest);
      };
      return [name, noted] as const;
    });
    return { ...connection, ...Object.fromEntries(noting), close: () => connection.close().finally(() => this.send()) };
  }

  /** Never fails: a write or an undo must go on without its trace. */
  async send(): Promise<void> {
    const { owner, device, profile } = this.#subject;
    const error = this.#error;
    const ending = error === undefined ? [] : [{ ms: 0, kind: "note", text: errorMessage(error) } as const];
    const session = { provider: device.provider, profile, schema: this.#schema, secrets: this.#secrets };
    try {
      const events = redactedEvents({ ...session, events: [...this.#events, ...ending] });
      const code = isProviderError(error) ? error.code : "Failed";
      await owner.recordTrace({
        device: device.name,
        provider: device.provider,
        profile: profile.name,
        started: this.#started.toISOString(),
        events: events.slice(0, this.#events.length),
        ...(error !== undefined && { failure: { code, message: events.at(-1)?.text ?? "" } }),
      });
    } catch {
      // The command that asked for the trace reports a device without a session.
    }
  }
}
