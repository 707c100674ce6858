import type { Device } from "../device.ts";
import type { RequestGate } from "../faults/request-gate.ts";
import type { TlsIdentity } from "./certificates.ts";
import type { Logins } from "./logins.ts";

/** The parts of a simulator that all its protocols share. */
export interface FrontEndContext {
  readonly device: Device;
  /** Every request goes through it, for the request log and the faults. */
  readonly requests: RequestGate;
  readonly logins: Logins;
  readonly tls: TlsIdentity;
}

/** One protocol server on 127.0.0.1. */
export interface FrontEnd {
  /** Valid after the first `listen`. */
  readonly port: number;
  /** Listens, on the same port as before if it was closed. Does nothing if it is listening. */
  listen(): Promise<void>;
  /** Cuts all connections and frees the port. */
  close(): Promise<void>;
}
