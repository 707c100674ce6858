/** A device, r1, on which documents go through the put and are accepted without a server. `addTwin` gives it others. */
import { KINDS, familyOf } from "../../../resources/families.ts";
import { treeView } from "../../../resources/mapping/tree-view.ts";
import { type Reading, readResources } from "../../../resources/read-resources.ts";
import { SubmissionView } from "../../../services/resources/desired-view.ts";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { DeviceMetadata } from "../../../model/device-metadata.ts";
import { type Diagnostic, type Result, formatPlace, mapOk } from "../../../model/diagnostic.ts";
import type { Item } from "../../../model/item.ts";
import type { Schema } from "../../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  hasChildren,
  isUserOrdered,
  nodeKey,
  pathText,
} from "../../../model/tree.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { DesiredDevice, DesiredState, ServiceState } from "../../../services/desired-state.ts";
import type { FleetBridges } from "../../../services/discovery/bridge-ids.ts";
import { discoverDevice } from "../../../services/discovery/discover-device.ts";
import type { Findings } from "../../../services/discovery/findings.ts";
import { StoredDocuments } from "../../../services/discovery/stored-documents.ts";
import type { DiscoveryTarget } from "../../../services/discovery/trials.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { resourcesOn } from "../../../services/instance-details.ts";
import { type Proposal, type PutInstance, propose } from "../../../services/ownership/propose.ts";
import type { Explanation } from "../../../services/ownership/explanation.ts";
import { offlinePools } from "../../../services/pools/offline-pools.ts";
import { type MemoryDevice, canonicalText, presentInMemory } from "../../../services/put/memory/present-in-memory.ts";
import { requestInMemory } from "../../../services/put/memory/request-in-memory.ts";
import { guardedPut } from "../../../services/put/guarded-put.ts";
import type { PresentState } from "../../../services/put/present-state.ts";
import { type PutRequest, guardedRequest, plainRequest } from "../../../services/put/put-request.ts";
import { type ProposedPut, compilePut, put } from "../../../services/put/put.ts";
import { observeChange } from "../../../services/ownership/observe-change.ts";
import { acceptBody } from "../ownership-state.ts";
import { valueOf } from "../results.ts";

type Documents = string | readonly object[];

const SECRET_PATH =
  /(?:password|password\/.*:text|authentication-key|password-hashed|secret|snmp.*community|text-name)$/u;

const trees = new WeakMap<DesiredDevice["items"], DataTree>();

export class ResourceLab {
  readonly #schema: Schema;
  readonly #metadata: DeviceMetadata;
  #state: DesiredState;
  /** The one that the lab reads, loads and discovers. */
  #device = "r1";
  /** Of the last accepted change. */
  warnings: readonly string[] = [];
  /** The fields that those warnings are about, such as `spec.servers`. */
  warnedFields: readonly string[] = [];
  remedies: readonly string[] = [];
  explanations: readonly Explanation[] = [];
  /** True, as for `service put FILE`. False, as for a directory. */
  repair = true;
  /** A put removes the services that it does not define. */
  prune = false;
  /** A put has the refusals of a user's put. The tests of mappings do without them. */
  isGuarded = false;
  /** Tenure connects to it. */
  address: string | undefined;
  profile: DeviceProfile | undefined;

  constructor(schema: Schema, metadata: DeviceMetadata = {}) {
    this.#schema = schema;
    this.#metadata = metadata;
    this.#state = stateWith([emptyDevice("r1")]);
  }

  async compile(documents: Documents): Promise<Result<readonly PutInstance[]>> {
    const present = this.#present();
    const request = await this.#request(documents, present);
    return request.kind === "ok" ? mapOk(await compilePut(request.value, present), ({ outputs }) => outputs) : request;
  }

  async put(documents: Documents): Promise<readonly PutInstance[]> {
    const { compiled, proposal } = valueOf(await this.#propose(documents));
    this.accept(proposal);
    return compiled.outputs;
  }

  /** The errors that refuse a put, those of the read-back included. Changes nothing. */
  async refusals(documents: Documents): Promise<readonly Diagnostic[]> {
    const result = await this.#propose(documents);
    return result.kind === "ok" ? [] : result.diagnostics;
  }

  /** As the server's retry of waiting services. */
  async retry(...names: readonly string[]): Promise<void> {
    const request = { ...plainRequest([]), submission: { files: [], retry: names } };
    this.accept(valueOf(await guardedPut(request, this.#present())).proposal);
  }

  /** As `service remove`, which is no put. */
  remove(...names: readonly string[]): void {
    const removals = names.map((name) => ({ kind: "remove", name }) as const);
    const { accessOf } = this.#present();
    this.accept(valueOf(propose(this.#state, this.#schemas(), removals, [], { accessOf })));
  }

  status(name: string): string | undefined {
    return this.#state.services.get(name)?.status.kind;
  }

  /** Makes the present configuration unowned, as after an import. */
  forgetServices(): void {
    this.#state = stateWith([...this.#state.devices.values()]);
  }

  /** Makes the services' records those of a release that did not know whether an object was created or adopted. */
  forgetOrigins(): void {
    const withoutOrigins = (service: ServiceState): ServiceState =>
      JSON.parse(
        JSON.stringify(service, (key, value: unknown) => (key === "origin" ? undefined : value)),
      ) as ServiceState;
    const services = new Map([...this.#state.services].map(([name, each]) => [name, withoutOrigins(each)]));
    this.#state = { ...this.#state, services };
  }

  /** Replaces the configuration, as an import does. */
  load(tree: DataTree): void {
    const setBy = { kind: "import" } as const;
    const items = new Map(itemsOf(tree).map((item) => [item.path, { item, setBy, since: 1, retained: false }]));
    this.#state = stateWith([...this.#state.devices.values(), { ...this.desired, items }]);
  }

  /** Adds values by path, and makes everything unowned. A path without a value is an entry or an empty leaf. */
  async configure(values: Readonly<Record<string, unknown>>): Promise<void> {
    const rules = Object.entries(values).map(([path, value]) => ({ path, value }));
    await this.put([
      { kind: "definition", name: "existing", version: "1", rules },
      { kind: "service", name: "existing", definition: "existing", targets: ["r1"] },
    ]);
    this.forgetServices();
  }

  /** Takes the other lab's configuration as accepted drift, which later puts do not repair. */
  acceptDrift(running: ResourceLab): void {
    const devices = new Map(this.#state.devices).set(this.#device, { ...this.desired, items: running.desired.items });
    this.#state = { ...this.#state, devices };
    this.repair = false;
  }

  /** Like `acceptDrift`, and the services that it overrides become inconsistent. */
  acceptOverrides(running: ResourceLab, device = running.#device): void {
    const items = [...running.desired.items.values()].map(({ item }) => item);
    const observed = { device, items, observation: "", moduleSet: undefined };
    const options = { setBy: { kind: "accept", plan: "p-1" } } as const;
    const body = observeChange(this.#state, this.#schemas(), [observed], options);
    this.#state = acceptBody(this.#state, body);
    this.repair = false;
  }

  /** From desired state as a put sees it, or from a data tree as a plan does. */
  read(kind: string, from: "items" | "tree" = "items"): Reading {
    const schema = this.#schema;
    const desired = from === "tree" ? treeView(this.tree()) : new SubmissionView(schema, this.desired);
    return readResources(kind, familyOf([...schema.roots.values()])!, { schema, desired });
  }

  /** The device as discovery sees it, without its services. */
  get discoveryTarget(): DiscoveryTarget {
    return { ...this.#target(this.#device), desired: this.desired, services: [] };
  }

  get targetWithServices(): DiscoveryTarget {
    const own = [...this.#state.services.values()].filter(({ targets }) => targets.includes(this.#device));
    const services = own.map(({ name, details, definition }) => ({
      name,
      resources: resourcesOn(details, this.#device),
      isResource: KINDS.has(definition.name),
    }));
    return { ...this.discoveryTarget, services };
  }

  /** `definition` is a document that need not be stored. */
  discover({
    definition,
    quirks,
    unmanaged,
    readRules,
    ...options
  }: {
    readonly kinds?: readonly string[];
    readonly definition?: string;
    readonly fleetBridges?: FleetBridges;
  } & Pick<DiscoveryTarget, "quirks" | "unmanaged" | "readRules"> = {}): Promise<Findings> {
    return discoverDevice(
      { ...this.targetWithServices, quirks, unmanaged, readRules },
      {
        ...options,
        stored: new StoredDocuments([...this.#state.services.values()], (text) => Promise.resolve(text)),
        definition:
          definition === undefined
            ? undefined
            : valueOf(readSubmission([{ name: "d.yaml", text: definition }])).definitions[0],
        breathe: () => Promise.resolve(),
      },
    );
  }

  /** Another lab in the same state, for this device. */
  fork(device = this.#device): ResourceLab {
    const copy = new ResourceLab(this.#schema, this.#metadata);
    copy.#state = this.#state;
    copy.#device = device;
    return copy;
  }

  /** Adds a device with the same configuration, and makes everything unowned. */
  addTwin(name: string): void {
    this.#state = stateWith([...this.#state.devices.values(), { ...emptyDevice(name), items: this.desired.items }]);
  }

  get devices(): readonly string[] {
    return [...this.#state.devices.keys()];
  }

  get state(): DesiredState {
    return this.#state;
  }

  get desired(): DesiredDevice {
    return this.#state.devices.get(this.#device)!;
  }

  tree(): DataTree {
    const { items } = this.desired;
    const all = (): Item[] => [...items.values()].map(({ item }) => item);
    const tree = trees.get(items) ?? valueOf(treeFromItems(this.#schema, all()));
    trees.set(items, tree);
    return tree;
  }

  /** The configuration, indented and without module names. */
  text(): string {
    return outline(this.tree().roots, "");
  }

  #present(): PresentState {
    const accessOf = () => ({ address: this.address, profile: () => this.profile });
    const targets = this.devices.map((name) => this.#target(name));
    const pools: PresentState["pools"] = ({ given }) =>
      Promise.resolve(valueOf(offlinePools(given, this.#state, this.#schemas(), canonicalText)));
    return { ...presentInMemory(this.#state, targets), accessOf, pools };
  }

  #schemas(): ReadonlyMap<string, Schema> {
    return new Map(this.devices.map((name) => [name, this.#schema]));
  }

  async #request(documents: Documents, present: PresentState): Promise<Result<PutRequest>> {
    const text =
      typeof documents === "string" ? documents : documents.map((each) => JSON.stringify(each)).join("\n---\n");
    const read = readSubmission([{ name: "r.yaml", text }]);
    return read.kind === "ok" ? requestInMemory(read.value, present, { repair: this.repair, prune: this.prune }) : read;
  }

  async #propose(documents: Documents): Promise<Result<ProposedPut>> {
    const present = this.#present();
    const request = await this.#request(documents, present);
    if (request.kind === "error") return request;
    return this.isGuarded ? guardedPut(guardedRequest(request.value), present) : put(request.value, present);
  }

  accept({ body, warnings = [], explanations }: Proposal): void {
    this.#state = acceptBody(this.#state, body);
    this.warnings = warnings.map(({ message }) => message.replace("on r1: ", ""));
    this.warnedFields = warnings.map(({ places }) => formatPlace(places[1] ?? places[0]!));
    this.remedies = warnings.flatMap(({ remedy }) => remedy ?? []);
    this.explanations = explanations;
  }

  #target(name: string): MemoryDevice {
    return {
      id: name,
      device: name,
      schema: this.#schema,
      metadata: this.#metadata,
      isSecret: ({ module, schemaPath, extensions }) =>
        module === "tenure-cli" ? extensions.some(({ name }) => name === "secret") : SECRET_PATH.test(schemaPath),
      secrets: { seal: ({ type, text }) => Promise.resolve({ kind: "sealed", type, keyId: "test", hmac: text }) },
    };
  }
}

export function resource(kind: string, name: string, spec: object, more: object = {}): object {
  return { kind, name, targets: ["r1"], spec, ...more };
}

function emptyDevice(name: string): DesiredDevice {
  return { device: name, name, moduleSet: "", items: new Map(), links: [] };
}

/** Without services. A later device replaces an earlier one of the same name. */
function stateWith(all: readonly DesiredDevice[]): DesiredState {
  const devices = new Map(all.map(({ device, items }) => [device, { ...emptyDevice(device), items }]));
  return { revision: 1, devices, services: new Map(), definitions: new Map() };
}

/** A node with a single child shares that child's line. */
function outline(children: Children, indent: string): string {
  const line = (node: DataNode): string => {
    const values = node.kind === "entry" ? node.keys : "value" in node ? [node.value] : [];
    const head = [
      node.schema.name,
      ...values.map((each) => pathText(each).replace(each.type === "identityref" ? /^.*:/u : /^$/u, "")),
    ]
      .join(" ")
      .trimEnd();
    if (!hasChildren(node)) return `${head}\n`;
    const [only] = node.children.values();
    return only !== undefined && node.children.size === 1
      ? `${head} ${line(only)}`
      : `${head}\n${outline(node.children, `${indent}  `)}`;
  };
  const order = (node: DataNode): string => (isUserOrdered(node.schema) ? node.schema.id : nodeKey(node));
  return [...children.values()]
    .sort((a, b) => compareText(order(a), order(b)))
    .map((node) => indent + line(node))
    .join("");
}
