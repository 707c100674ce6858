/**
 * A simulated device on loopback, driven by the YANG modules that it is started with. It follows the RFCs unless a
 * family, a quirk or a fault says otherwise. All state is in memory.
 */
import { formatXml } from "../codec/xml/format-xml.ts";
import { xmlElement } from "../codec/xml/xml-element.ts";
import type { DataTree } from "../model/tree.ts";
import type { DatastoreName } from "./datastore/datastores.ts";
import { type DeviceSettings, createDevice, parsedConfig } from "./create-device.ts";
import { SimulatorError } from "./simulator-error.ts";
import type { Device, OutsideEditOptions, ReceivedEdit } from "./device.ts";
import type { DeviceEvent } from "./device-event.ts";
import type { RecordedConfig } from "./families/recorded-config.ts";
import { RequestGate } from "./faults/request-gate.ts";
import type { FrontEndContext } from "./protocols/front-end.ts";
import { type FrontEndName, type FrontEndOptions, createFrontEnds } from "./protocols/front-ends.ts";
import { Logins, type SimulatorUser } from "./protocols/logins.ts";
import { type TlsIdentity, generateTlsIdentity } from "./protocols/certificates.ts";
import { faultProblem } from "./faults/device-faults.ts";
import type { SessionInfo } from "./device-state.ts";
import { type Fault, FaultTable } from "./faults/faults.ts";
import { baseNamespace } from "./protocols/netconf/netconf-names.ts";
import { NetconfServerSession } from "./protocols/netconf/netconf-session.ts";
import { reportXml } from "./report.ts";
import { RpcLog, type RpcRecord } from "./rpc-log.ts";
import { SshServer, generateHostKey } from "./protocols/netconf/ssh-server.ts";

export interface SimulatorOptions extends DeviceSettings, FrontEndOptions {
  readonly users: readonly SimulatorUser[];
  /** Left out or 0: any free port. */
  readonly port?: number;
  /** Private key in OpenSSH or PEM form; left out: a new one. */
  readonly hostKey?: string;
  /** Left out: a new CA and certificates. */
  readonly tls?: TlsIdentity;
  readonly faults?: readonly Fault[];
  /** Cuts replies into chunks of at most so many octets, where chunks are used. */
  readonly maxChunkBytes?: number;
  /** Epoch milliseconds for the request log. Default: the system clock. */
  readonly logClock?: () => number;
  /** Called with running after each event, unless a confirmed commit could still undo it. */
  readonly onSettled?: (configXml: string) => void;
}

export { SimulatorError };

export interface SimulatorState {
  /** The confirmed commit whose timer is running. */
  readonly pending: { readonly session: number; readonly persist: string | undefined } | undefined;
  /** The session that holds each lock. */
  readonly locks: Readonly<Partial<Record<DatastoreName, number>>>;
  readonly candidateModified: boolean;
  /** Whether running would survive a reboot. */
  readonly saved: boolean;
}

interface LoggedEvent extends DeviceEvent {
  /** The number of the last request that was received before the event. */
  readonly lastRequest: number;
}

export interface Simulator {
  readonly name: string;
  readonly host: string;
  /** Of NETCONF over SSH. */
  readonly port: number;
  /** Of the other enabled protocols. */
  readonly ports: Readonly<Partial<Record<FrontEndName, number>>>;
  readonly tls: TlsIdentity;
  /** `SHA256:...` of the host key. */
  readonly fingerprint: string;
  /** Base64 of the public host key. */
  readonly hostPublicKey: string;
  /** Every operation received since the start or the last `clearRpcs`, in order. */
  readonly rpcs: () => readonly RpcRecord[];
  /** The data nodes in those operations. */
  readonly edits: () => readonly ReceivedEdit[];
  /** Commits, rollbacks, saves and reboots, with running as XML. */
  readonly events: () => readonly (Omit<LoggedEvent, "running"> & { readonly running: string })[];
  /** Clears `rpcs`, `edits` and `events`. */
  readonly clearRpcs: () => void;
  readonly state: () => SimulatorState;
  /** Rolls back a pending confirmed commit as if its time were over. */
  readonly fireTimer: () => void;
  readonly faults: () => readonly Fault[];
  /** Installs exactly these faults; throws a SimulatorError naming one that does not fit, and installs none then. */
  readonly setFaults: (faults: readonly Fault[]) => void;
  readonly releaseFault: (id: string) => void;
  /** How many operations the hold of that id keeps waiting. */
  readonly heldBy: (id: string) => number;
  /** A datastore as a `<data>` element, only what is set; an empty one where it does not exist. */
  readonly configXml: (datastore: DatastoreName) => string;
  /**
   * Somebody changes running without NETCONF: the content of an edit-config's `<config>`, default operation merge. A pending confirmed commit
   * does not keep them out; its rollback undoes the change. Throws a SimulatorError, and changes nothing, where the device refuses it.
   */
  readonly edit: (configXml: string, options?: OutsideEditOptions) => void;
  readonly sessions: () => readonly SessionInfo[];
  /** `unreachable`: all connections are cut and the port is closed, until `reachable`. Datastores and timers go on. */
  readonly setNetwork: (state: "reachable" | "unreachable") => Promise<void>;
  /** Ends all sessions; what was neither confirmed nor, with a startup datastore, saved is gone. */
  readonly reboot: () => void;
  readonly stop: () => Promise<void>;
}

/**
 * Starts a device and resolves when it listens. Throws a SimulatorError where the modules do not compile (every finding with its place) or
 * the initial configuration is not valid.
 */
export async function startSimulator(options: SimulatorOptions): Promise<Simulator> {
  const edits: ReceivedEdit[] = [];
  const events: LoggedEvent[] = [];
  const log = new RpcLog(options.logClock ?? Date.now);
  const device = createDevice(options, (edit) => edits.push(edit));
  device.subscribe((event) => {
    events.push({ ...event, lastRequest: log.lastNumber });
    if (device.datastores.pending === undefined) options.onSettled?.(configXml(event.running, device.recording));
  });
  const faults = new FaultTable();
  const setFaults = (next: readonly Fault[]): void => {
    for (const fault of next) {
      const problem = faultProblem(device.schema, fault);
      if (problem !== undefined) throw new SimulatorError(problem);
    }
    faults.replace(next);
  };
  setFaults(options.faults ?? []);
  const { setNetwork, ...endpoints } = await startServers(options, {
    device,
    requests: new RequestGate(device, faults, log),
    logins: new Logins(options.users, device, faults),
    tls: options.tls ?? generateTlsIdentity(options.users[0]?.name ?? "client"),
  });
  return {
    name: options.name,
    ...endpoints,
    rpcs: () => log.records(),
    edits: () => [...edits],
    events: () => events.map((event) => ({ ...event, running: configXml(event.running) })),
    clearRpcs: () => {
      log.clear();
      edits.length = 0;
      events.length = 0;
    },
    state: () => stateOf(device),
    fireTimer: () => device.fireTimer(),
    faults: () => faults.list(),
    setFaults,
    releaseFault: (id) => faults.release(id),
    heldBy: (id) => faults.heldBy(id),
    configXml: (datastore) => configXml(device.datastores[datastore]),
    edit: (xml, how = {}) => {
      const errors = device.editOutside(parsedConfig(xml, "the edit"), how);
      if (errors.length > 0) throw new SimulatorError(`${options.name} refuses the edit`, errors);
    },
    sessions: () => device.sessions(),
    setNetwork,
    reboot: () => device.reboot(),
    stop: async () => {
      faults.releaseAll();
      device.stop();
      await setNetwork("unreachable");
    },
  };
}

type Servers = Pick<Simulator, "host" | "port" | "ports" | "tls" | "fingerprint" | "hostPublicKey" | "setNetwork">;

async function startServers(options: SimulatorOptions, context: FrontEndContext): Promise<Servers> {
  const { device, requests, logins, tls } = context;
  const ssh = new SshServer({
    port: options.port ?? 0,
    hostKey: options.hostKey ?? generateHostKey(),
    logins,
    passwordMethod: device.offer.dialect.passwordMethod ?? "password",
    onSession: (wire, user) =>
      new NetconfServerSession({ device, requests, wire, user, maxChunkBytes: options.maxChunkBytes }),
  });
  const others = createFrontEnds(context, options);
  const setNetwork: Servers["setNetwork"] = async (state) => {
    for (const server of [ssh, ...others.values()]) await (state === "reachable" ? server.listen() : server.close());
  };
  try {
    await setNetwork("reachable");
  } catch (error) {
    await setNetwork("unreachable");
    throw error;
  }
  const ports = Object.fromEntries([...others].map(([name, { port }]) => [name, port]));
  const { port, fingerprint, publicKey: hostPublicKey } = ssh;
  return { host: "127.0.0.1", port, ports, tls, fingerprint, hostPublicKey, setNetwork };
}

function stateOf({ datastores, offer }: Device): SimulatorState {
  const { pending, locks, candidateChangedBy, running, startup } = datastores;
  return {
    pending: pending && { session: pending.session, persist: pending.persist },
    locks: Object.fromEntries(locks),
    candidateModified: candidateChangedBy !== undefined,
    saved: offer.startup === "none" ? pending === undefined : configXml(running) === configXml(startup),
  };
}

export function configXml(tree: DataTree | undefined, recording?: RecordedConfig): string {
  const children = tree === undefined ? [] : (recording?.report(tree, "explicit") ?? reportXml(tree, "explicit"));
  const text = formatXml(xmlElement({ namespace: baseNamespace, name: "data", children }));
  if (text.kind === "failed") throw new SimulatorError(text.error.message);
  return text.value;
}
