/** Runs workflows and activities as plain functions, without history or replay. */
import { createHash } from "node:crypto";
import { type Context, asyncLocalStorage } from "@temporalio/activity";
import { ActivityFailure, ApplicationFailure, TimeoutFailure, msToNumber } from "@temporalio/common";
import type { ActivityOptions, Duration } from "@temporalio/workflow";
import type { RunState, StartAnswer, StartRequest } from "../../runtime/temporal/temporal-port.ts";
import { PlayedTemporal } from "../support/api-server.ts";
import { pause } from "./virtual-time.ts";
import { ContinueAsNew, type Run, current, never } from "./workflow-stand-in.ts";

export type Callable = (...args: never[]) => Promise<unknown>;

/** Temporal repeats a control activity for ever; a test should fail instead. */
const MAX_ATTEMPTS = 5;

const FROZEN = "frozen";

/** The attempts whose worker is frozen. */
export const frozen = new WeakSet<Context>();

const overWire = <T>(value: T): T => (value === undefined ? value : (JSON.parse(JSON.stringify(value)) as T));

export class Engine extends PlayedTemporal {
  workflows: Readonly<Record<string, Callable>> = {};
  activities: object = {};
  /** Activities that failed more often than a passing fault explains. */
  readonly failures: string[] = [];
  /** The running attempts of activities. */
  readonly attempts = new Set<AbortController>();
  readonly #runs = new Map<string, Run>();
  readonly #results = new Map<string, Promise<unknown>>();
  #counter = 0;

  override start({ workflow, id, input }: StartRequest): Promise<StartAnswer> {
    if (this.#runs.has(id)) return Promise.resolve({ kind: "already-started" });
    void this.execute(workflow, id, input);
    return Promise.resolve({ kind: "started" });
  }

  execute(workflow: string, id: string, input: unknown, parent?: string): Promise<unknown> {
    const run: Run = { engine: this, id, parent, handlers: new Map(), conditions: new Set() };
    const body = async (given: unknown): Promise<unknown> => {
      try {
        return await this.workflows[workflow]!(overWire(given) as never);
      } catch (error) {
        if (error instanceof ContinueAsNew) return body(error.input);
        throw error;
      }
    };
    const close = (state: RunState): void => {
      this.#runs.delete(id);
      this.states.set(id, state);
      this.wake();
    };
    this.#runs.set(id, run);
    this.states.set(id, { kind: "running" });
    const result = current.run(run, body, input);
    this.#results.set(id, result);
    result.then(
      (value) => close({ kind: "completed", result: value }),
      (error: unknown) => {
        this.failures.push(`workflow ${id}: ${String(error)}`);
        close({ kind: "completed", result: undefined });
      },
    );
    return result;
  }

  result(id: string): Promise<unknown> {
    return this.#results.get(id)!;
  }

  async send(id: string, name: string, ...args: unknown[]): Promise<void> {
    const run = this.#runs.get(id);
    this.wake();
    await (run && current.run(run, () => run.handlers.get(name)?.(...args)));
    this.wake();
  }

  /** Like Temporal's terminate: the workflow gets no further event, and its activities go on. */
  drop(id: string): void {
    this.#runs.delete(id);
    this.states.delete(id);
  }

  /** Like a SIGKILL of the worker: the running attempts are aborted and time out. */
  killAttempts(): void {
    for (const attempt of this.attempts) attempt.abort();
  }

  /** Like a SIGSTOP: the running attempts time out, but keep their sessions. */
  freezeAttempts(): void {
    for (const attempt of this.attempts) attempt.abort(FROZEN);
  }

  stop(): void {
    this.#runs.clear();
    this.killAttempts();
  }

  /** The same for each run of a test. */
  uniqueId(): string {
    this.#counter += 1;
    return createHash("md5").update(String(this.#counter)).digest("hex");
  }

  /** Tests the conditions once no other workflow code can run. */
  wake(): void {
    setImmediate(() => {
      const met = [...this.#runs.values()].flatMap(({ conditions }) => [...conditions].filter((test) => test()));
      if (met.length > 0) this.wake();
    });
  }

  /** Passes an event to a workflow, unless it has ended. */
  async deliver<T>(run: Run, event: Promise<T>): Promise<T> {
    await event.catch(() => undefined);
    this.wake();
    return this.#runs.get(run.id) === run ? event : never();
  }

  async activity(name: string, args: unknown[], options: ActivityOptions): Promise<unknown> {
    const { maximumAttempts = Infinity, nonRetryableErrorTypes = [] } = options.retry ?? {};
    for (let attempt = 1; ; attempt += 1) {
      try {
        return overWire(await this.#attempt(name, args, options, attempt));
      } catch (error) {
        const isFinal =
          error instanceof ApplicationFailure &&
          (error.nonRetryable === true || nonRetryableErrorTypes.includes(error.type ?? ""));
        if (attempt === MAX_ATTEMPTS) this.failures.push(`activity ${name}: ${String((error as Error).stack)}`);
        if (isFinal || attempt >= Math.min(maximumAttempts, MAX_ATTEMPTS))
          throw new ActivityFailure("Activity task failed", name, name, "NON_RETRYABLE_FAILURE", "", error as Error);
        await pause(500 * attempt);
      }
    }
  }

  async #attempt(name: string, args: unknown[], options: ActivityOptions, attempt: number): Promise<unknown> {
    const control = new AbortController();
    const cancellation = new AbortController();
    const { signal } = cancellation;
    control.signal.addEventListener("abort", () => {
      if (control.signal.reason === FROZEN) frozen.add(context);
      else cancellation.abort();
    });
    const heartbeatTimeoutMs = msToNumber(options.heartbeatTimeout ?? 0);
    const startToCloseTimeoutMs = msToNumber(options.startToCloseTimeout ?? 0);
    const context = {
      info: { attempt, activityType: name, activityId: this.uniqueId(), heartbeatTimeoutMs, startToCloseTimeoutMs },
      cancellationSignal: signal,
      heartbeat: () => undefined,
      sleep: (time: Duration) => pause(msToNumber(time), undefined, { signal }),
      log: { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined },
    } as unknown as Context;
    const work = (this.activities as Record<string, Callable>)[name]!;
    const killed = new Promise((resolve) => control.signal.addEventListener("abort", resolve));
    this.attempts.add(control);
    const result = asyncLocalStorage.run(context, async () => work(...(overWire(args) as never[])));
    await Promise.race([result.catch(() => undefined), killed]);
    this.attempts.delete(control);
    if (!control.signal.aborted) return result;
    if (this.#runs.size === 0) return never();
    await pause(heartbeatTimeoutMs);
    throw new TimeoutFailure("activity Heartbeat timeout", undefined, "HEARTBEAT");
  }
}
