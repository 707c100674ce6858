import type { RpcError } from "./rpc-error.ts";

/** What went wrong with a request to the simulator itself; `errors` where the device found fault with a configuration. */
export class SimulatorError extends Error {
  readonly errors: readonly RpcError[];

  constructor(message: string, errors: readonly RpcError[] = []) {
    super(errors.length === 0 ? message : `${message}: ${errors.map((error) => error.message).join("; ")}`);
    this.errors = errors;
  }
}
