/** The rows of the fault matrix. A new protocol or way to commit needs one entry here. */
import type { CommitClass } from "../../plan/device/profile/write-rules.ts";
import type { Simulator, SimulatorOptions } from "../../simulator/simulator.ts";
import { MODULES } from "./changes.ts";

/** `atomic`: one request writes the whole change. `restconf`: it can create an entry, and has no lock. */
export type Feature = "locks" | "candidate" | "save" | "atomic" | "restconf";

export interface DeviceKind {
  readonly name: string;
  readonly commitClass: CommitClass;
  readonly features: readonly Feature[];
  readonly simulator: Partial<SimulatorOptions>;
  /** For `POST /v1/devices`. */
  readonly settings: (device: Simulator) => { readonly address: string } & Record<string, unknown>;
}

function netconf(name: string, commitClass: CommitClass, offer: SimulatorOptions["offer"] = {}): DeviceKind {
  return {
    name: `netconf ${name}`,
    commitClass,
    features: ["locks", "save", "atomic", ...(offer.candidate === "none" ? [] : ["candidate" as const])],
    simulator: { offer: { startup: "offered", ...offer } },
    settings: ({ port }) => ({ provider: "netconf", address: `127.0.0.1:${port}`, hostKey: { kind: "accept-new" } }),
  };
}

function gnmi(commitClass: CommitClass): DeviceKind {
  const providerOptions = commitClass === "two-phase" ? { commitConfirmed: "true" } : {};
  return {
    name: `gnmi ${commitClass}`,
    commitClass,
    features: ["atomic"],
    simulator: { gnmi: {} },
    settings: ({ ports, tls }) => ({
      provider: "gnmi",
      address: `127.0.0.1:${ports.gnmi}`,
      tls: { ca: tls.ca },
      modules: MODULES,
      save: false,
      providerOptions,
    }),
  };
}

function restconf(name: string, yangPatch: "offered" | "none"): DeviceKind {
  return {
    name: `restconf ${name}`,
    commitClass: "direct",
    features: yangPatch === "offered" ? ["restconf", "atomic"] : ["restconf"],
    simulator: { restconf: { yangPatch } },
    settings: ({ ports, tls }) => ({
      provider: "restconf",
      address: `127.0.0.1:${String(ports.restconf)}`,
      tls: { ca: tls.ca },
    }),
  };
}

export const TWO_PHASE = netconf("two-phase", "two-phase");
export const WRITABLE_RUNNING = netconf("writable-running", "direct", {
  candidate: "none",
  confirmedCommit: "none",
  writableRunning: "offered",
  rollbackOnError: "none",
});

/** One kind for each commit class. These get every fault. */
export const MAIN_KINDS: readonly DeviceKind[] = [
  TWO_PHASE,
  netconf("self-guarded", "self-guarded", { confirmedCommit: "1.0" }),
  WRITABLE_RUNNING,
];

export const DEVICE_KINDS: readonly DeviceKind[] = [
  ...MAIN_KINDS,
  netconf("plain-commit", "direct", { confirmedCommit: "none" }),
  gnmi("two-phase"),
  gnmi("direct"),
  restconf("yang-patch", "offered"),
  restconf("single-edits", "none"),
];
