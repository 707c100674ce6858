/** Takes the text of discovered documents through the reader and the first half of the put. */
import { type Diagnostic, type Result, mapOk } from "../../model/diagnostic.ts";
import { appendTo, getOrCreate } from "../../model/grouped.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import type { DeviceQuirks } from "../../plan/device/device-quirks.ts";
import { type InstanceTarget, type PreparedInstance, prepareInstances } from "../compile/prepare-instances.ts";
import type { SecretKeeper } from "../compile/secret-values.ts";
import type { DesiredDevice, DesiredState } from "../desired-state.ts";
import { messageWithoutDevices } from "../device-prefix.ts";
import type { DefinitionDocument, ProviderConfig } from "../documents/document-types.ts";
import { readServiceDocuments } from "../documents/documents.ts";
import type { CompiledPut } from "../put/compile-changes.ts";
import { presentInMemory } from "../put/memory/present-in-memory.ts";
import type { PresentState } from "../put/present-state.ts";
import { plainRequest } from "../put/put-request.ts";
import { compilePut } from "../put/put.ts";
import { statedBridges } from "../resources/stated-bridges.ts";
import { documentText } from "./document-text.ts";
import type { Draft, Objection } from "./findings.ts";
import type { PresentService } from "./owners.ts";

export interface Candidate extends Draft {
  /** Paths of the subtrees in which another owner counts. */
  readonly nodes: readonly string[];
  /** Only for a document of the rest: the path of its area. */
  readonly area?: string | undefined;
  /** The body to try if `body` fails. */
  readonly fallback?: string | undefined;
  /** The bodies to try if an empty device refuses `body`, in order. */
  readonly leaner?: readonly string[] | undefined;
}

export interface DiscoveryTarget extends Omit<InstanceTarget, "desired" | "secrets" | "budget" | "bridges"> {
  readonly desired: DesiredDevice;
  readonly services: readonly PresentService[];
  readonly quirks?: Pick<DeviceQuirks, "reserved" | "volatile">;
  /** Its profile cannot write. */
  readonly isReadOnly?: boolean;
  readonly policy?: ValidationPolicy | undefined;
  /** Paths of the nodes that the last read of the device left out. */
  readonly unmanaged?: readonly string[] | undefined;
}

type Prepared = Result<readonly Pick<Trial, "source" | "prepared">[]>;

export interface ProofOptions {
  /** That of the candidates which are no resource documents. */
  readonly definition?: DefinitionDocument | undefined;
  readonly providerConfigs?: ReadonlyMap<string, ProviderConfig>;
  /** The documents that were read for one device, by head and body. Each round tries most of them again, under other names. */
  readonly prepared?: Map<string, Prepared>;
  /** Called between steps, so that the process can do other work. */
  readonly breathe: () => Promise<void>;
  /** Called at the start of each long step, with words for a progress line. */
  readonly onStep?: ((step: string) => void) | undefined;
}

/** A candidate as a service. */
export interface Trial {
  readonly candidate: Candidate;
  readonly name: string;
  /** The file name in the positions of its errors. */
  readonly source: string;
  readonly prepared: PreparedInstance;
}

/** By service name. The empty name stands for an objection that cannot be traced to one. */
export type Objections = ReadonlyMap<string, Objection>;

/** Resolves no reference and stores nothing. */
const NO_SECRETS: SecretKeeper = {
  seal: ({ type }) => Promise.resolve({ kind: "sealed", type, keyId: "", hmac: "" }),
};

/** Discovery looks up each node many times, and packed items would be searched and decoded each time. */
export function unpacked(target: DiscoveryTarget): DiscoveryTarget {
  return { ...target, desired: { ...target.desired, items: new Map(target.desired.items) } };
}

/** The service name of the candidate at this index. */
export function trialName(index: number, taken?: ReadonlySet<string>): string {
  let name = `discovered-${String(index)}`;
  while (taken?.has(name) === true) name += "x";
  return name;
}

export function readTrials(
  candidate: Candidate,
  name: string,
  { device }: DiscoveryTarget,
  { prepared: known, definition }: ProofOptions,
): Result<readonly Trial[]> {
  const prepare = (source: string): Prepared =>
    preparedText(source, documentText(candidate, name, [device]), definition);
  // A known text keeps its source under every name, so no other text may get that source.
  const read =
    known === undefined
      ? prepare(name)
      : getOrCreate(known, candidate.head + candidate.body, () => prepare(trialName(known.size)));
  return mapOk(read, (all) =>
    all.map(({ source, prepared }) => ({ candidate, name, source, prepared: renamed(prepared, name) })),
  );
}

function renamed(prepared: PreparedInstance, name: string): PreparedInstance {
  return { ...prepared, instance: { ...prepared.instance, name } };
}

function preparedText(source: string, text: string, sought: DefinitionDocument | undefined): Prepared {
  const read = readServiceDocuments(source, text);
  if (read.kind === "error") return read;
  const known = read.value.flatMap((instance) => {
    if (instance.kind !== "service") return [];
    const definition = instance.ownDefinition ?? sought;
    return definition === undefined ? [] : [[instance, { definition, document: "" }] as const];
  });
  return mapOk(prepareInstances(known), (all) => all.map((prepared) => ({ source, prepared })));
}

export function compileTrials(
  trials: readonly Trial[],
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<Result<CompiledPut>> {
  const instances = trials.map(({ prepared }) => ({ prepared, written: prepared.instance, targets: [target.id] }));
  return compilePut(plainRequest(instances), presentState(target, options));
}

/** The services of the device are known only by their links, because a discovered document replaces none. */
function presentState(target: DiscoveryTarget, { breathe, providerConfigs = new Map() }: ProofOptions): PresentState {
  const devices = new Map([[target.id, target.desired]]);
  const state: DesiredState = { revision: 0, devices, services: new Map(), definitions: new Map() };
  const bridges = statedBridges(target.services);
  const present = presentInMemory(state, [{ ...target, secrets: NO_SECRETS, bridges }]);
  return { ...present, providerConfigs: () => Promise.resolve(providerConfigs), breathe };
}

export function objectionsOf(diagnostics: readonly Diagnostic[], trials: readonly Trial[]): Objections {
  const names = new Map(trials.map(({ source, name }) => [source, name]));
  const byService = new Map<string, Diagnostic[]>();
  for (const each of diagnostics) {
    const sources = each.places.flatMap((place) => (place.kind === "source" ? place.position.source : []));
    const services = new Set(sources.flatMap((source) => names.get(source) ?? []));
    for (const service of services.size > 0 ? services : [""]) appendTo(byService, service, each);
  }
  return new Map([...byService].map(([service, all]) => [service, objectionOf("refused", all)]));
}

/** Without the device's name, so that equal objections of several devices can be listed once. */
export function objectionOf(reason: Objection["reason"], diagnostics: readonly Diagnostic[]): Objection {
  const lines = diagnostics.map((each) => {
    const field = each.places.find((place) => place.kind === "field");
    return `${field === undefined ? "" : `${field.path}: `}${messageWithoutDevices(each)}`;
  });
  const obstacles = [...new Set(lines)];
  return { reason, message: obstacles.join("; "), obstacles };
}
