/** For each protocol: how the simulator serves it, and the Python client that Tenure is compared with. */
import { fileURLToPath } from "node:url";
import type { Endpoint } from "../../providers/capability.ts";
import type { Simulator, SimulatorOptions } from "../../simulator/simulator.ts";
import { peerPath } from "../../test/support/peer-folder.ts";
import type { NetworkEncoding } from "../model/generate.ts";

export interface Protocol {
  /** A function of peer.py. */
  readonly peer: string;
  readonly python: string;
  readonly encoding: NetworkEncoding;
  readonly server: Partial<SimulatorOptions>;
  readonly endpoint: (device: Simulator) => Endpoint;
}

/** The argument of work.ts and peer.py, as JSON. */
export interface ReadTask {
  readonly provider: string;
  readonly endpoint: Endpoint;
  readonly username: string;
  readonly password: string;
  readonly reads: number;
}

/** By provider name. */
export const PROTOCOLS: Readonly<Record<string, Protocol>> = {
  netconf: {
    peer: "ncclient",
    python: fileURLToPath(new URL("../../.venv/bin/python", import.meta.url)),
    encoding: "xml",
    server: {},
    endpoint: ({ host, port, fingerprint }) => ({
      kind: "ssh",
      host,
      port,
      hostKey: { kind: "pinned", sha256: fingerprint },
    }),
  },
  gnmi: {
    peer: "pygnmi",
    python: peerPath("pygnmi", "bin", "python"),
    encoding: "json",
    server: { gnmi: {} },
    endpoint: ({ host, ports, tls }) => ({ kind: "tls", host, port: ports.gnmi!, mode: "verify", ca: tls.ca }),
  },
  restconf: {
    peer: "requests",
    python: peerPath("pygnmi", "bin", "python"),
    encoding: "json",
    server: { restconf: {} },
    endpoint: ({ host, ports, tls }) => ({ kind: "tls", host, port: ports.restconf ?? 0, mode: "verify", ca: tls.ca }),
  },
};
