/** The reference model of the whole system: desired state, devices, files and plans. It imports nothing of the product. */
import { FIRST_ACL } from "./access-list.ts";
import { AppliedFiles } from "./applied-files.ts";
import { Holds } from "./holds.ts";
import { type Ask, type Plan, type Prediction, isOwnershipOnly } from "./plan.ts";
import { FIRST_FILES, FIRST_PUT, edited, otherName } from "./files.ts";
import { negate } from "./negations.ts";
import { hasWholeLists, isOrder } from "./ordered-list.ts";
import {
  CLI,
  type Change,
  DEVICES,
  type Desired,
  type Inputs,
  type Instance,
  type Put,
  type Service,
  complianceViolation,
  edit,
  owners,
  patched,
  poolViolation,
  put,
  remove,
  revert,
  touched,
  withRenames,
  withoutDevice,
} from "./reference.ts";
import { SeparateCommits } from "./separate-commits.ts";
import type { FileEdit, Policy } from "./steps.ts";
import { type Place, type Table, deviceOf, devicesOf, differing, same, taking, unique, without } from "./tables.ts";

export const UNTESTED = "the CLI device is untested";

const EMPTY: Desired = { nodes: {}, services: {}, kept: {}, earlier: {}, documents: {} };

function namedDevices(ask: Ask): readonly string[] {
  if (ask.kind === "enforce") return ask.devices;
  if (ask.kind === "negate") return [CLI];
  if ("device" in ask) return [ask.device];
  return "place" in ask ? [deviceOf(ask.place)] : [];
}

export class Network implements Inputs {
  variables: Table<string> = Object.fromEntries(DEVICES.map((device) => [device, "1"]));
  reserved: Table<string> = {};
  readonly paused = new Set<string>();
  readonly down = new Set<string>();
  /** The devices that the running plan may leave unchanged for lack of disk space. */
  interrupted: readonly string[] = [];
  /** Whether the CLI device has the option `writeUntested`. */
  mayWriteCli = true;
  decommissioned: string | undefined;
  /** The services that lost a target by the decommissioning. */
  #lostIt: readonly string[] = [];
  readonly undone = new Map<string, Service | undefined>();
  running: Table<string> = { ...put(EMPTY, FIRST_PUT, this).next.nodes, ...FIRST_ACL };
  /** The first services were put on devices that had their nodes already. */
  desired = put({ ...EMPTY, nodes: this.running }, FIRST_PUT, this).next;
  readonly revisions = new Map<number, Desired>();
  readonly plans: Plan[] = [];
  readonly holds = new Holds();
  readonly separate = new SeparateCommits();
  readonly #appliedFiles = new AppliedFiles(FIRST_PUT);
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
  readonly events: (readonly string[])[] = [];

  get time(): number {
    return this.events.length;
  }

  /** The present name of the service that began as `name`. */
  nameOf(name: string): string {
    return name in this.desired.services ? name : otherName(name);
  }

  /** Returns the directory to put. A file that does not exist is created first. */
  editFile(name: string, change: FileEdit): string {
    let { instance, directory } = this.files[name] ?? { instance: FIRST_FILES[name]!, directory: "ams" };
    if (change.kind === "move") directory = directory === "ams" ? "fra" : "ams";
    instance = edited(instance, change);
    if (this.decommissioned !== undefined && change.kind !== "none") {
      const targets = instance.targets.filter((each) => each !== this.decommissioned);
      instance = { ...instance, targets: targets.length > 0 ? targets : ["e1"] };
    }
    this.files = taking(this.files, { [name]: change.kind === "delete" ? undefined : { instance, directory } });
    return directory;
  }

  predict(ask: Ask, policy: Policy): Prediction {
    const { desired, running } = this;
    const change = this.#change(ask);
    const { next, claimed = [], repairs = [], adopted = [], renamed = desired } = change;
    const named = namedDevices(ask);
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
    const needed = lacking([...differing(desired.nodes, next.nodes), ...claimed, ...narrowed.filter(isKnown)]);
    const allowed = lacking([...touched(renamed, next), ...repairs]);
    const untested = (places: readonly Place[]): string | undefined =>
      !this.mayWriteCli && devicesOf(places).includes(CLI) ? UNTESTED : undefined;
    return {
      ...change,
      scope,
      reach: unique([...scope, ...devicesOf([...repairs, ...touched(desired, next)])]),
      needed,
      allowed,
      refusal:
        change.refusal ??
        (adopted.some((place) => running[place] !== next.nodes[place] || this.down.has(deviceOf(place)))
          ? "the device differs or is down"
          : undefined) ??
        this.guards(next, isPartialRevert) ??
        (isWhole && dead.length > 0 ? `${dead.join()} is down` : undefined) ??
        untested(needed),
      doubt:
        change.doubt ??
        untested(allowed) ??
        (dead.length > 0 && dead.length === scope.length ? "no device can be read" : undefined),
    };
  }

  /** The manual does not say which order results when a list is edited or released while its order stays overridden. */
  isUnspecified(ask: Ask): boolean {
    const { desired } = this;
    const { next, refusal, renamed = desired } = this.#change(ask);
    if (refusal === undefined && !hasWholeLists(next.nodes)) return true;
    if (ask.kind === "accept" || ask.kind === "rollback" || ask.kind === "edit") return false;
    const orders = touched(renamed, next).filter(isOrder);
    if (ask.kind === "revert") return orders.some((place) => desired.nodes[place] !== ask.plan.next.nodes[place]);
    const overridden = Object.values(desired.services).flatMap(({ output }) =>
      Object.keys(output).filter((place) => output[place] !== desired.nodes[place]),
    );
    const isRepair = ask.kind === "refresh-service" || (ask.kind === "put" && (ask.repair ?? true) === true);
    return orders.some((place) => overridden.includes(place) && !(isRepair && place in next.nodes));
  }

  #change(ask: Ask): Change {
    const { desired, running } = this;
    const on = (devices: readonly string[]): Place[] =>
      differing(desired.nodes, running).filter((place) => devices.includes(deviceOf(place)));
    switch (ask.kind) {
      case "put":
        return { ...this.#put(ask), ...(this.isSuperseded(ask) && { refusal: "a later commit was planned" }) };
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
      case "negate":
        return negate(desired, ask.servers);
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
    const effective = this.#appliedFiles.effective(ask, desired, this);
    const instances = effective.instances.flatMap((instance) => {
      const targets = instance.targets.filter((each) => each !== gone);
      return targets.length === 0 ? [] : [{ ...instance, targets }];
    });
    const isGained = ask.instances.some(({ name, targets }) => targets.includes(gone!) && !this.#lostIt.includes(name));
    return {
      ...put(desired, { ...ask, instances }, this),
      newer: effective.newer.filter((name) => !this.#lostIt.includes(name)),
      ...(effective.replacesNewer && { doubt: "an edited file may undo a newer put" }),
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

  isSuperseded(ask: Ask, survives?: number): boolean {
    if (ask.kind !== "put" || ask.commit === undefined) return false;
    return (this.plannedCommits.get(ask.directory!) ?? 0) > Math.max(survives ?? 0, this.separate.passedBy(ask.commit));
  }

  guards(next: Desired, isPartialRevert: boolean): string | undefined {
    return (
      poolViolation(this.desired, next, this.reserved) ??
      (isPartialRevert ? undefined : complianceViolation(this.desired, next))
    );
  }

  /** Plan law 4: who must approve, whichever devices could be read. */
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

  setDesired(next: Desired, revision: number, devices: readonly string[] = []): void {
    const before = this.desired;
    const services = differing(before.services, next.services);
    const isShared =
      !same(before.documents, next.documents) ||
      services.some((name) => before.services[name]?.vlan !== next.services[name]?.vlan);
    this.events.push([...devices, ...devicesOf(touched(before, next)), ...services, ...(isShared ? ["shared"] : [])]);
    for (const name of services) if (!(name in next.services)) this.paused.delete(name);
    this.revisions.set(revision, next);
    this.desired = next;
  }

  /** Withdraws or restores the permission to write to the CLI device, and returns it. */
  switchPermission(): boolean {
    this.mayWriteCli = !this.mayWriteCli;
    this.events.push([CLI]);
    return this.mayWriteCli;
  }

  setRunning(next: Table<string>): void {
    this.events.push(devicesOf(differing(this.running, next)));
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
    this.#appliedFiles.record(ask, this.separate.noteApplied(ask));
    this.holds.noteApplied(ask, this.decommissioned);
    // Once the file agrees with a revert, a difference is a new request.
    for (const [name, last] of this.undone) {
      const file = ask.instances.find((each) => each.name === name);
      const isAgreed = same(file && { ...file, renamedFrom: undefined, adopt: undefined }, services[name]?.instance);
      if (isAgreed && (services[name] ?? last)?.origin === ask.directory) this.undone.delete(name);
    }
    this.noteCommit(ask);
  }

  addPlan(plan: Plan): void {
    this.plans.push(plan);
    const { ask, changes } = plan;
    if (ask.kind !== "put" || ask.commit === undefined) return;
    for (const held of this.holds.plans) if (without(held.changes, changes).length === 0) held.survives = ask.commit;
  }

  noteCommit(ask: Ask): void {
    if (ask.kind !== "put" || ask.commit === undefined) return;
    this.plannedCommits.set(ask.directory!, Math.max(ask.commit, this.plannedCommits.get(ask.directory!) ?? 0));
    this.events.push(["shared"]);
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
        plan.result,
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
