import { setTimeout as delay } from "node:timers/promises";
import type { Device } from "../device.ts";
import { type RpcError, applicationError, lockDenied } from "../rpc-error.ts";
import type { ReceivedRequest, RpcLog } from "../rpc-log.ts";
import { conditionHolds, readConfigText } from "./device-faults.ts";
import { type Fault, type FaultTable, actionsOf } from "./faults.ts";

/** A request succeeded if `errors` is empty. */
export interface Handled<Value> {
  readonly errors: readonly RpcError[];
  /** Absent if a fault answered in the handler's place. */
  readonly value?: Value;
}

export type Served<Value> =
  | ({ readonly kind: "reply"; readonly warnings: readonly string[] } & Handled<Value>)
  /** Cut the connection without a reply. */
  | { readonly kind: "drop" }
  /** Keep the connection and never reply. */
  | { readonly kind: "no-reply" };

export interface GatedRequest extends ReceivedRequest {
  /** Aborted when the client is gone. */
  readonly signal: AbortSignal;
  /** Set for a request that could not be parsed: it is logged and answered with this error. */
  readonly refusal?: RpcError | undefined;
}

/** Logs the requests of all protocols and applies the installed faults to them. */
export class RequestGate {
  readonly #device: Device;
  readonly #faults: FaultTable;
  readonly #log: RpcLog;

  constructor(device: Device, faults: FaultTable, log: RpcLog) {
    this.#device = device;
    this.#faults = faults;
    this.#log = log;
  }

  /** Runs `handle` unless a fault prevents it. The handler passes the faults on to the device. */
  async serve<Value>(
    request: GatedRequest,
    handle: (faults: readonly Fault[]) => Handled<Value>,
  ): Promise<Served<Value>> {
    const number = this.#log.received(request);
    const { running } = this.#device.datastores;
    const faults = this.#faults.take((fault) => addresses(fault, request) && conditionHolds(fault, running));
    const served = await this.#withFaults(request, faults, () => {
      this.#log.carriedOut(number);
      return guarded(() => handle(faults));
    });
    const errorTags = served.kind === "reply" ? served.errors.map(({ tag }) => tag) : [];
    const answered = errorTags.length > 0 ? "error" : "ok";
    this.#log.ended(number, { outcome: served.kind === "reply" ? answered : "dropped", errorTags });
    return served;
  }

  async #withFaults<Value>(
    request: GatedRequest,
    faults: readonly Fault[],
    handle: () => Handled<Value>,
  ): Promise<Served<Value>> {
    const { signal } = request;
    const before = faults.filter(({ action }) => "when" in action && action.when === "before");
    const after = faults.filter(({ action }) => "when" in action && action.when === "after");
    if ((await this.#hold(before, signal)) === "drop" || this.#disturb(before) === "drop") return { kind: "drop" };
    const forced = forcedErrors(request, faults);
    const handled = forced === undefined ? withLateFailure(handle(), faults) : { errors: forced };
    if (this.#disturb(after) === "drop") return { kind: "drop" };
    for (const { milliseconds } of actionsOf(faults, "delay")) {
      await delay(milliseconds, undefined, { signal }).catch(() => undefined);
    }
    if ((await this.#hold(after, signal)) === "drop") return { kind: "drop" };
    if (actionsOf(faults, "lose-reply").length > 0) return { kind: "no-reply" };
    return { kind: "reply", ...handled, warnings: actionsOf(faults, "warn").map(({ message }) => message) };
  }

  async #hold(faults: readonly Fault[], signal: AbortSignal): Promise<"continue" | "drop"> {
    for (const { id } of actionsOf(faults, "hold")) {
      if (signal.aborted) break;
      const gone = new Promise((resolve) => signal.addEventListener("abort", resolve, { once: true }));
      await Promise.race([this.#faults.hold(id), gone]);
    }
    return signal.aborted ? "drop" : "continue";
  }

  #disturb(faults: readonly Fault[]): "continue" | "drop" {
    for (const { config, datastore } of actionsOf(faults, "edit")) {
      const read = readConfigText(config);
      if (read.kind === "ok") this.#device.editOutside(read.config, { datastore, locks: "ignored" });
    }
    if (actionsOf(faults, "fire-timer").length > 0) this.#device.fireTimer();
    const reboots = actionsOf(faults, "reboot").length > 0;
    if (reboots) this.#device.reboot();
    return reboots || actionsOf(faults, "drop-session").length > 0 ? "drop" : "continue";
  }
}

function addresses({ operation, datastore }: Fault, request: ReceivedRequest): boolean {
  if (datastore !== undefined && datastore !== request.datastore) return false;
  return operation === "*" || operation === request.operation || operation === request.role;
}

/** The answer to a request that is not carried out; undefined if it is to be carried out. */
function forcedErrors(request: GatedRequest, faults: readonly Fault[]): readonly RpcError[] | undefined {
  if (request.refusal !== undefined) return [request.refusal];
  const [fail] = actionsOf(faults, "fail");
  if (fail !== undefined) return [applicationError(fail.tag, fail.message)];
  const [deny] = actionsOf(faults, "deny-lock");
  if (deny !== undefined && ["lock", "unlock"].includes(request.operation)) {
    return [lockDenied(deny.session, "another session holds the lock")];
  }
  const reads = request.role === "read" || request.role === "discover";
  return actionsOf(faults, "ignore").length > 0 && !reads ? [] : undefined;
}

function withLateFailure<Value>(handled: Handled<Value>, faults: readonly Fault[]): Handled<Value> {
  const [fail] = actionsOf(faults, "store-and-fail");
  if (fail === undefined || handled.errors.length > 0) return handled;
  return { errors: [applicationError(fail.tag, fail.message)] };
}

function guarded<Value>(handle: () => Handled<Value>): Handled<Value> {
  try {
    return handle();
  } catch (error) {
    const message = `the device failed: ${error instanceof Error ? error.message : String(error)}`;
    return { errors: [applicationError("operation-failed", message)] };
  }
}
