import { createHash, timingSafeEqual } from "node:crypto";
import type { Device } from "../device.ts";
import { conditionHolds } from "../faults/device-faults.ts";
import { type FaultTable, actionsOf } from "../faults/faults.ts";

export interface SimulatorUser {
  readonly name: string;
  readonly password?: string;
  /** OpenSSH public key, as in an authorized_keys file. */
  readonly publicKey?: string;
  /** Bearer token for gNMI and RESTCONF. */
  readonly token?: string;
}

export type Credentials =
  | { readonly kind: "password"; readonly user: string; readonly password: string }
  | { readonly kind: "token"; readonly token: string }
  /** The transport has verified a key or a client certificate. */
  | { readonly kind: "verified"; readonly user: string };

/** `dropped`: the server must cut the connection without an answer. */
export type Login = { readonly kind: "accepted"; readonly user: string } | { readonly kind: "rejected" | "dropped" };

/** Authenticates users for all protocols and applies the faults of the operation `login`. */
export class Logins {
  readonly users: readonly SimulatorUser[];
  readonly #device: Device;
  readonly #faults: FaultTable;

  constructor(users: readonly SimulatorUser[], device: Device, faults: FaultTable) {
    this.users = users;
    this.#device = device;
    this.#faults = faults;
  }

  attempt(credentials: Credentials): Login {
    const user = this.users.find((each) => identifies(credentials, each));
    if (user === undefined) return { kind: "rejected" };
    const { running } = this.#device.datastores;
    const faults = this.#faults.take((fault) => fault.operation === "login" && conditionHolds(fault, running));
    if (actionsOf(faults, "drop-session").length > 0) return { kind: "dropped" };
    return actionsOf(faults, "fail").length > 0 ? { kind: "rejected" } : { kind: "accepted", user: user.name };
  }
}

function identifies(credentials: Credentials, user: SimulatorUser): boolean {
  if (credentials.kind === "token") return sameSecret(user.token, credentials.token);
  if (credentials.user !== user.name) return false;
  return credentials.kind === "verified" || sameSecret(user.password, credentials.password);
}

function sameSecret(known: string | undefined, given: string): boolean {
  const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
  return known !== undefined && timingSafeEqual(digest(known), digest(given));
}
