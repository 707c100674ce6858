/** The reference model of the whole system: desired state, devices, files and plans. It imports nothing of the product. */
import {
  type Change,
  DEVICES,
  type Desired,
  type Inputs,
  type Instance,
  type Place,
  type Put,
  type Service,
  type Table,
  complianceViolation,
  deviceOf,
  differing,
  edit,
  owners,
  patched,
  poolViolation,
  put,
  remove,
  revert,
  same,
  taking,
  touched,
  withRenames,
  withoutDevice,
} from "./reference.ts";
import type { FileEdit, Policy } from "./steps.ts";

export type Ask =
  | ({ readonly kind: "put"; readonly commit?: number | undefined } & Put)
  | { readonly kind: "refresh-service" | "sync"; readonly services: readonly string[] }
  | { readonly kind: "decommission"; readonly device: string }
  | { readonly kind: "remove"; readonly service: string; readonly keep: boolean }
  | { readonly kind: "edit"; readonly place: Place; readonly value: string | undefined }
  | { readonly kind: "rollback"; readonly revision: number }
  | { readonly kind: "revert"; readonly plan: Plan }
  | { readonly kind: "accept"; readonly device: string }
  /** `completes`: the partial change that it finishes. */
  | { readonly kind: "enforce"; readonly devices: readonly string[]; readonly completes?: Plan };

export interface Prediction extends Change {
  /** The devices that the plan must have, and those that it may have. */
  readonly scope: readonly string[];
  readonly reach: readonly string[];
  /** The nodes that the plan must write, and those that it may write. */
  readonly needed: readonly Place[];
  readonly allowed: readonly Place[];
}

export interface Plan {
  readonly id: string;
  readonly digest: string;
  readonly ask: Ask;
  readonly policy: Policy;
  /** Desired state, the devices and the number of events when it was made. */
  readonly base: Desired;
  readonly seen: Table<string>;
  readonly time: number;
  readonly next: Desired;
  readonly writes: readonly Place[];
  readonly devices: readonly string[];
  readonly unread: readonly string[];
  readonly approvers: readonly string[];
  readonly agent: string | undefined;
  state: string;
  readonly applied: Set<string>;
  /** Desired state around its revision. */
  committed?: { readonly before: Desired; readonly after: Desired };
}

const FIRST_FILES: Table<Instance> = {
  s1: { name: "s1", targets: ["core", "e1"], values: { a: "1", b: "1" }, team: "red" },
  s2: { name: "s2", targets: ["e1", "e2"], values: { c: "1" }, pooled: true, nested: true, variable: true },
  s3: { name: "s3", targets: ["e2"], values: {}, pooled: true, variable: true },
  s4: { name: "s4", targets: ["e1"], values: {}, pooled: true },
};

export const FIRST_PUT: Put = {
  instances: [FIRST_FILES["s1"]!, FIRST_FILES["s2"]!],
  documents: { nested: "1" },
  directory: "ams",
};

const EMPTY: Desired = { nodes: {}, services: {}, kept: {}, earlier: {}, documents: {} };

const unique = (list: readonly string[]): string[] => [...new Set(list)].sort();
const devicesOf = (places: readonly Place[]): string[] => unique(places.map(deviceOf));

export const isOwnershipOnly = ({ ask }: Plan): boolean => ask.kind === "remove" && ask.keep;

export class Network implements Inputs {
  variables: Table<string> = Object.fromEntries(DEVICES.map((device) => [device, "1"]));
  reserved: Table<string> = {};
  readonly paused = new Set<string>();
  readonly down = new Set<string>();
  decommissioned: string | undefined;
  /** The services that lost a target by the decommissioning. */
  #lostIt: readonly string[] = [];
  readonly undone = new Map<string, Service | undefined>();
  running = put(EMPTY, FIRST_PUT, this).next.nodes;
  /** The first services were put on devices that had their nodes already. */
  desired = put({ ...EMPTY, nodes: this.running }, FIRST_PUT, this).next;
  readonly revisions = new Map<number, Desired>();
  readonly plans: Plan[] = [];
  files: Table<{ readonly instance: Instance; readonly directory: string }> = Object.fromEntries(
    FIRST_PUT.instances.map((instance) => [instance.name, { instance, directory: "ams" }]),
  );
  /** Commits are numbered, and each descends from all earlier ones. */
  head = 0;
  readonly plannedCommits = new Map<string, number>();
  /** Devices that were changed out of band since Tenure last compared them. */
  readonly unchecked = new Set<string>();
  /** The running configuration at a drift check, for as long as it is certainly the last read. */
  readonly checked = new Map<string, Table<string>>();
  /** By place, the service whose VLAN a plan did not remove from the device. */
  leftBehind: Table<string> = {};
  /** What each event changed: devices, services or `shared`. */
  readonly #events: (readonly string[])[] = [];

  get time(): number {
    return this.#events.length;
  }

  /** The present name of the service that began as `name`. */
  nameOf(name: string): string {
    return name in this.desired.services ? name : name.replace("s", "t");
  }

  /** Returns the directory to put. A file that does not exist is created first. */
  editFile(name: string, change: FileEdit): string {
    let { instance, directory } = this.files[name] ?? { instance: FIRST_FILES[name]!, directory: "ams" };
    if (change.kind === "move") directory = directory === "ams" ? "fra" : "ams";
    if (change.kind === "rename")
      instance = {
        ...instance,
        name: instance.name === name ? name.replace("s", "t") : name,
        renamedFrom: instance.name,
      };
    if (change.kind === "fields") instance = { ...instance, ...change.fields };
    if (this.decommissioned !== undefined && change.kind !== "none") {
      const targets = instance.targets.filter((each) => each !== this.decommissioned);
      instance = { ...instance, targets: targets.length > 0 ? targets : ["e1"] };
    }
    if (change.kind === "leaf")
      instance = { ...instance, values: taking(instance.values, { [change.leaf]: change.value }) };
    this.files = taking(this.files, { [name]: change.kind === "delete" ? undefined : { instance, directory } });
    return directory;
  }

  predict(ask: Ask, policy: Policy): Prediction {
    const { desired, running } = this;
    const change = this.#change(ask);
    const { next, claimed = [], repairs = [], adopted = [], renamed = desired } = change;
    const named =
      ask.kind === "enforce"
        ? ask.devices
        : "device" in ask
          ? [ask.device]
          : "place" in ask
            ? [deviceOf(ask.place)]
            : [];
    const scope = unique([...named, ...devicesOf(touched(renamed, next))]);
    const lacking = (places: readonly Place[]): string[] =>
      unique(places).filter((place) => running[place] !== next.nodes[place] && !this.down.has(deviceOf(place)));
    const isKnown = (place: Place): boolean => {
      const read = this.checked.get(deviceOf(place));
      return ask.kind === "enforce" || (ask.kind !== "edit" && read !== undefined && read[place] !== next.nodes[place]);
    };
    if (ask.kind === "decommission") return { ...change, scope, reach: scope, needed: [], allowed: [] };
    if (named.includes(this.decommissioned!))
      return { next, scope, reach: scope, needed: [], allowed: [], refusal: "no such device" };
    const narrowed =
      ask.kind === "enforce" && ask.completes !== undefined
        ? repairs.filter((place) => ask.completes!.writes.includes(place))
        : repairs;
    const dead = scope.filter((device) => this.down.has(device));
    const isWhole = policy === "all-or-nothing" || ask.kind === "accept";
    const isPartialRevert = ask.kind === "revert" && ask.plan.state === "partial";
    return {
      ...change,
      scope,
      reach: unique([...scope, ...devicesOf([...repairs, ...touched(desired, next)])]),
      needed: lacking([...differing(desired.nodes, next.nodes), ...claimed, ...narrowed.filter(isKnown)]),
      allowed: lacking([...touched(renamed, next), ...repairs]),
      refusal:
        change.refusal ??
        (adopted.some((place) => running[place] !== next.nodes[place] || this.down.has(deviceOf(place)))
          ? "the device differs or is down"
          : undefined) ??
        this.#guards(next, isPartialRevert) ??
        (isWhole && dead.length > 0 ? `${dead.join()} is down` : undefined),
      doubt: change.doubt ?? (dead.length > 0 && dead.length === scope.length ? "no device can be read" : undefined),
    };
  }

  #change(ask: Ask): Change {
    const { desired, running } = this;
    const on = (devices: readonly string[]): Place[] =>
      differing(desired.nodes, running).filter((place) => devices.includes(deviceOf(place)));
    switch (ask.kind) {
      case "put":
        return { ...this.#put(ask), ...(this.#isSuperseded(ask) && { refusal: "a later commit was planned" }) };
      case "refresh-service":
      case "sync": {
        const instances = ask.services.flatMap((name) => desired.services[name]?.instance ?? []);
        if (instances.length < ask.services.length) return { next: desired, refusal: "no such service" };
        return put(desired, { instances, repair: ask.kind !== "sync" }, this);
      }
      case "decommission":
        return {
          next: withoutDevice(desired, ask.device),
          ...(ask.device === this.decommissioned && { refusal: "no such device" }),
        };
      case "remove":
        return remove(desired, ask.service, ask.keep);
      case "edit":
        return edit(desired, ask.place, ask.value);
      case "rollback":
        return withRenames(desired, { next: this.#remaining(this.revisions.get(ask.revision)!) }, this);
      case "revert":
        return withRenames(desired, this.#revert(ask.plan), this);
      case "accept":
        return { next: { ...desired, nodes: taking(desired.nodes, running, on([ask.device])) } };
      case "enforce":
        return {
          next: desired,
          repairs: on(ask.devices),
          ...(ask.completes && isOwnershipOnly(ask.completes) && { refusal: "the plan had nothing to send" }),
          ...(ask.devices.length === 0 && { refusal: "no device is left" }),
        };
    }
  }

  #remaining(desired: Desired): Desired {
    return this.decommissioned === undefined ? desired : withoutDevice(desired, this.decommissioned);
  }

  /** A decommissioned device in a file blocks nothing, unless a service would gain it. */
  #put(ask: Put): Change {
    const { desired, decommissioned: gone } = this;
    const instances = ask.instances.flatMap((instance) => {
      const targets = instance.targets.filter((each) => each !== gone);
      return targets.length === 0 ? [] : [{ ...instance, targets }];
    });
    const isGained = ask.instances.some(({ name, targets }) => targets.includes(gone!) && !this.#lostIt.includes(name));
    return {
      ...put(desired, { ...ask, instances }, this),
      ...(isGained && { doubt: "a file names a decommissioned device" }),
    };
  }

  #revert(plan: Plan): Change {
    if (plan.ask.kind === "decommission") return { next: this.desired, refusal: "decommissioning cannot be reverted" };
    const written = plan.writes.filter((place) => plan.applied.has(deviceOf(place)));
    const overwritten = { ...plan.base, nodes: taking(plan.base.nodes, plan.seen, written) };
    const { before, after } = plan.committed ?? { before: overwritten, after: plan.base };
    const doubt = this.desired === after ? undefined : "a later change may depend on the plan";
    return { ...revert(this.desired, this.#remaining(before), this.#remaining(after)), doubt };
  }

  #isSuperseded(ask: Ask): boolean {
    return (
      ask.kind === "put" && ask.commit !== undefined && (this.plannedCommits.get(ask.directory!) ?? 0) > ask.commit
    );
  }

  #guards(next: Desired, isPartialRevert: boolean): string | undefined {
    return (
      poolViolation(this.desired, next, this.reserved) ??
      (isPartialRevert ? undefined : complianceViolation(this.desired, next))
    );
  }

  /** Law 4: who must approve, whichever devices could be read. */
  approversOf(ask: Ask, { next, scope }: Prediction, writes: readonly Place[]): string[] {
    const { services, nodes } = this.desired;
    const isChange = ask.kind === "enforce" ? ask.completes !== undefined : ask.kind !== "accept";
    const concerned = [
      ...differing(services, next.services),
      ...[...differing(nodes, next.nodes), ...writes].flatMap((place) => owners(this.desired, place)),
    ];
    return unique([
      ...(isChange && scope.includes("core") ? ["core"] : []),
      ...concerned.flatMap((name) => services[name]?.instance.team ?? []),
    ]);
  }

  /** Why the plan must not change desired state now. */
  staleness(plan: Plan): string | undefined {
    const { base, next, ask } = plan;
    const { desired } = this;
    if (plan.committed !== undefined || ask.kind === "enforce") return undefined;
    if (plan.devices.includes(this.decommissioned!)) return `${this.decommissioned} was decommissioned`;
    const changed = touched(base, next).find(
      (place) =>
        (desired.nodes[place] !== base.nodes[place] && ask.kind !== "decommission") ||
        !same(owners(desired, place), owners(base, place)),
    );
    const service = differing(base.services, next.services).find(
      (name) => !same(desired.services[name], base.services[name]),
    );
    const document = differing(base.documents, next.documents).find(
      (name) => desired.documents[name] !== base.documents[name],
    );
    if ((changed ?? service ?? document) !== undefined)
      return `${changed ?? service ?? document} has changed since planning`;
    if (this.#isSuperseded(ask)) return "a later commit was planned";
    return this.#guards(patched(desired, base, next), ask.kind === "revert" && ask.plan.state === "partial");
  }

  /** Why the plan must not write to the device now. */
  obstacle(plan: Plan, device: string): string | undefined {
    const writes = plan.writes.filter((place) => deviceOf(place) === device);
    if (writes.length === 0) return undefined;
    if (this.down.has(device)) return `${device} is down`;
    const goal = plan.committed === undefined ? patched(this.desired, plan.base, plan.next) : this.desired;
    if (writes.some((place) => goal.nodes[place] !== plan.next.nodes[place]))
      return `a newer decision stands on ${device}`;
    if (differing(plan.seen, this.running).some((place) => deviceOf(place) === device))
      return `${device} has changed since planning`;
    return this.pauseOf(plan, device);
  }

  /** A pause that certainly stops the plan. A put may still override a node of another, paused service. */
  pauseOf({ ask, base, next, writes }: Plan, device: string): string | undefined {
    const own = writes.filter((place) => deviceOf(place) === device);
    const isForService = ask.kind === "put" || ask.kind === "remove" || "services" in ask;
    const services = own.flatMap((place) =>
      isForService
        ? unique([...owners(base, place), ...owners(next, place)]).filter(
            (name) => base.services[name]?.output[place] !== next.services[name]?.output[place],
          )
        : owners(this.desired, place),
    );
    const paused = [...(own.length > 0 ? [device] : []), ...services].find((name) => this.paused.has(name));
    return paused && `${paused} is paused`;
  }

  /** Whether anything could keep the plan from this device. If not, it must be applied. */
  hasExcuse(plan: Plan, device: string | undefined): boolean {
    const services = [
      ...differing(plan.base.services, plan.next.services),
      ...(plan.ask.kind === "put"
        ? plan.ask.instances.map(({ name }) => name)
        : "services" in plan.ask
          ? plan.ask.services
          : []),
      // The plan also stores the status of these, which covers all their targets.
      ...differing(plan.base.nodes, plan.next.nodes).flatMap((place) => owners(plan.base, place)),
    ];
    const targets = services.flatMap((name) => plan.next.services[name]?.instance.targets ?? []);
    const subjects = ["shared", ...plan.devices, ...services, ...targets];
    if (this.#events.slice(plan.time).some((event) => event.some((subject) => subjects.includes(subject)))) return true;
    if (device === undefined)
      return differing(plan.base.services, plan.next.services).some((name) => this.paused.has(name));
    const served = plan.writes
      .filter((place) => deviceOf(place) === device)
      .flatMap((place) => [plan.base, plan.next].flatMap((each) => owners(each, place)));
    return (
      this.down.has(device) || plan.unread.includes(device) || [device, ...served].some((name) => this.paused.has(name))
    );
  }

  setDesired(next: Desired, revision: number, devices: readonly string[] = []): void {
    const before = this.desired;
    const services = differing(before.services, next.services);
    const isShared =
      !same(before.documents, next.documents) ||
      services.some((name) => before.services[name]?.vlan !== next.services[name]?.vlan);
    this.#events.push([...devices, ...devicesOf(touched(before, next)), ...services, ...(isShared ? ["shared"] : [])]);
    for (const name of services) if (!(name in next.services)) this.paused.delete(name);
    this.revisions.set(revision, next);
    this.desired = next;
  }

  setRunning(next: Table<string>): void {
    this.#events.push(devicesOf(differing(this.running, next)));
    this.running = next;
  }

  /** After a request took effect, or had nothing to change. */
  conclude(ask: Ask, before: Desired): void {
    const { services } = this.desired;
    if (["decommission", "refresh-service", "sync"].includes(ask.kind)) return;
    const isUndoing = ask.kind === "revert" || ask.kind === "rollback";
    for (const name of differing(before.services, services)) {
      if (!isUndoing) this.undone.delete(name);
      else if (!this.undone.has(name)) this.undone.set(name, before.services[name]);
    }
    if (ask.kind !== "put" || ask.directory === undefined) return;
    // Once the file agrees with a revert, a difference is a new request.
    for (const [name, last] of this.undone) {
      const file = ask.instances.find((each) => each.name === name);
      const isAgreed = same(file && { ...file, renamedFrom: undefined, adopt: undefined }, services[name]?.instance);
      if (isAgreed && (services[name] ?? last)?.origin === ask.directory) this.undone.delete(name);
    }
    this.noteCommit(ask);
  }

  noteCommit(ask: Ask): void {
    if (ask.kind !== "put" || ask.commit === undefined) return;
    this.plannedCommits.set(ask.directory!, ask.commit);
    this.#events.push(["shared"]);
  }

  #decommission(device: string): void {
    const { services } = this.desired;
    this.decommissioned = device;
    this.#lostIt = Object.keys(services).filter((name) => services[name]!.instance.targets.includes(device));
    this.running = this.#remaining({ ...this.desired, nodes: this.running }).nodes;
    for (const [name, last] of this.undone)
      this.undone.set(name, last && this.#remaining({ ...this.desired, services: { last } }).services["last"]);
  }

  /** Takes over an attempt to apply a plan. */
  carryOut(plan: Plan, revision: number | undefined, devices: readonly string[]): void {
    if (revision !== undefined) {
      const before = this.desired;
      if (plan.ask.kind === "decommission") this.#decommission(plan.ask.device);
      this.setDesired(this.#remaining(patched(before, plan.base, plan.next)), revision, [
        ...plan.devices,
        ...(plan.ask.kind === "decommission" ? ["shared"] : []),
      ]);
      plan.committed = { before, after: this.desired };
      this.conclude(plan.ask, before);
      for (const [name, { output }] of Object.entries(before.services))
        for (const place of Object.keys(output))
          if (
            place.includes("vlan") &&
            place in before.nodes &&
            !(place in (this.desired.services[name]?.output ?? {}))
          )
            this.leftBehind = { ...this.leftBehind, [place]: name };
    }
    for (const device of devices) plan.applied.add(device);
    this.setRunning(
      taking(
        this.running,
        plan.next.nodes,
        plan.writes.filter((place) => devices.includes(deviceOf(place))),
      ),
    );
  }

  /** By VLAN, the service for which it must be reserved: nobody holds it, but a device that is behind has it. */
  reservations(): Table<string> {
    const { running, desired } = this;
    const behind = Object.entries(this.leftBehind).filter(([place]) => place in running && !(place in desired.nodes));
    this.leftBehind = Object.fromEntries(behind);
    const held = Object.values(desired.services).map(({ vlan }) => vlan);
    return Object.fromEntries(
      behind.flatMap(([place, name]) => (held.includes(running[place]) ? [] : [[running[place]!, name]])),
    );
  }
}
