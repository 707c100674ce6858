/** Takes steps on the product and on the reference model, and compares them after each. */
import type { CheckDriftResult, ImportDevicesResult } from "../../contract/workflows/observation.ts";
import { apply, cancel, gateOf, hold, lift, overlap } from "./applying.ts";
import { pickedPlan } from "./asks.ts";
import { applyCarried, applyLate } from "./carrying.ts";
import { compare, compareDesired, compareVersion } from "./compare.ts";
import { applyAfterFreeze } from "./freezing.ts";
import { applyOnLowDisk, refuseOnLowDisk } from "./low-disk.ts";
import { serversIn } from "./negations.ts";
import type { Plan } from "./plan.ts";
import { LEAFS, valueAt } from "./notation.ts";
import { isOrder, withNode } from "./ordered-list.ts";
import { request } from "./planning.ts";
import type { Product } from "./product.ts";
import { CLI, DEVICES } from "./reference.ts";
import { mayRotate, rotate } from "./rotating.ts";
import { pull } from "./pulling.ts";
import { search } from "./searching.ts";
import type { Planning, Request, Step } from "./steps.ts";
import { applySuspended } from "./suspending.ts";
import { type Place, deviceOf, same } from "./tables.ts";
import { Trial, expectNone } from "./trial.ts";

export class Sequence extends Trial {
  steps = 0;

  static async start(product: Product): Promise<Sequence> {
    const sequence = new Sequence(product);
    await product.reset(sequence.network);
    sequence.revision = await product.revision();
    sequence.network.revisions.set(sequence.revision, sequence.network.desired);
    await compareDesired(sequence);
    return sequence;
  }

  /** Whether the step has something to act on. */
  allows(step: Step): boolean {
    const { desired, revisions, decommissioned } = this.network;
    const subject =
      "place" in step ? deviceOf(step.place) : "device" in step ? step.device : "subject" in step && step.subject;
    if (
      decommissioned !== undefined &&
      (subject === decommissioned || step.kind === "sync" || step.kind === "decommission")
    )
      return false;
    if (step.kind === "rollback") return revisions.size > 1;
    if ("pick" in step) return pickedPlan(this.network, step) !== undefined;
    if (step.kind === "edit") return !isOrder(step.place);
    if (step.kind === "negate") return step.servers !== "short" || serversIn(desired).length > 0;
    if (step.kind === "rotate") return mayRotate(this.network);
    if (step.kind === "permission") return !this.network.down.has(CLI);
    if (step.kind === "remove" || step.kind === "refresh-service" || (step.kind === "put" && step.of === "document"))
      return this.network.nameOf(step.service) in desired.services;
    return (
      step.kind !== "pause" || this.network.nameOf(step.subject) in desired.services || DEVICES.includes(step.subject)
    );
  }

  async take(step: Step): Promise<void> {
    const { network } = this;
    const { api } = this.product;
    this.steps += 1;
    if ("policy" in step) return this.#request(step);
    switch (step.kind) {
      case "approve":
      case "release":
      case "retry":
        return apply(this, pickedPlan(this.network, step)!);
      case "cancel":
        return cancel(this, pickedPlan(network, step)!);
      case "lift":
        return lift(this, pickedPlan(network, step)!);
      case "permission":
        return this.#switchPermission();
      case "rotate":
        return rotate(this, step.fault);
      case "search":
        return search(this, step.phrases);
      case "pull":
        return pull(this);
      case "clock":
        this.note(`the clock is wrong by ${step.hours} h`);
        return this.product.setClock(step.hours);
      case "low-disk":
        return refuseOnLowDisk(this, step.device);
      case "dialect":
        return this.#switchDialect();
      case "out-of-band":
        this.#outOfBand(step.place, step.value);
        return step.isChecked ? this.#read("drift", deviceOf(step.place)) : undefined;
      case "lose":
        return this.#lose(step.place, step.value);
      case "import":
      case "drift":
        return this.#read(step.kind, step.device);
      case "down":
        return this.#setDown(step.device, !network.down.has(step.device));
      case "variable":
        this.note(`device set ${step.device} --var v=${step.value}`);
        network.variables = { ...network.variables, [step.device]: step.value };
        return api.post(`/devices/${step.device}/metadata`, { variables: { v: step.value } }).then(() => undefined);
      case "pause": {
        const name = network.nameOf(step.subject);
        const action = network.paused.delete(name) ? "resume" : "pause";
        if (action === "pause") network.paused.add(name);
        this.note(`${action} ${name}`);
        await api.post(`/${DEVICES.includes(name) ? "devices" : "services"}/${name}/${action}`);
      }
    }
  }

  #setDown(device: string, isDown: boolean): void {
    this.note(`${device} ${isDown ? "goes down" : "returns"}`);
    this.network.down[isDown ? "add" : "delete"](device);
    this.product.setDown(device, isDown);
  }

  #outOfBand(place: Place, value: string | undefined): void {
    const { network } = this;
    this.note(`out of band: ${place} = ${valueAt(place, value)}`);
    network.setRunning(withNode(network.running, place, valueAt(place, value)));
    network.unchecked.add(deviceOf(place));
    network.checked.delete(deviceOf(place));
    this.product.configure(deviceOf(place), network.running);
  }

  async #lose(place: Place, value: string | undefined): Promise<void> {
    const { network } = this;
    this.#outOfBand(place, value);
    this.note("its import is lost");
    const body = { devices: [deviceOf(place)], mode: "record", empty: "refuse", desired: "overwrite" };
    await this.product.lose(() => this.product.run("/imports", body));
    for (const plan of network.plans.filter(({ state }) => state === "waiting" || state === "held")) {
      plan.state = "withdrawn";
      const { state } = await this.product.ended(plan.id);
      expectNone(state !== "withdrawn" && state !== "stale" && [`${this.nameOf(plan)} is ${state}`]);
    }
    for (const device of DEVICES) if (device !== network.decommissioned) await this.#read("drift", device);
  }

  async #read(kind: "import" | "drift", device: string): Promise<void> {
    const { network } = this;
    this.note(`${kind} ${device}`);
    this.product.clearLogs();
    const [route, body] =
      kind === "import"
        ? ["/imports", { mode: "record", empty: "refuse", desired: "overwrite" }]
        : ["/drift-checks", {}];
    const { outcomes } = await this.product.run<CheckDriftResult | ImportDevicesResult>(route, {
      devices: [device],
      ...body,
    });
    const { next } = network.predict({ kind: "accept", device }, "per-device");
    const results = kind === "import" ? ["unchanged", "imported"] : ["in-sync", "drift"];
    const expected = network.down.has(device) ? "failed" : results[same(next, network.desired) ? 0 : 1];
    expectNone(outcomes[0]?.kind !== expected && [`${JSON.stringify(outcomes)}, expected ${expected}`]);
    if (expected === "imported") network.setDesired(next, this.revision + 1);
    if (expected !== "failed") network.unchecked.delete(device);
    if (expected === "drift") network.checked.set(device, network.running);
    else network.checked.delete(device);
    if (expected !== "failed") await compareVersion(this, device);
    await compare(this);
  }

  /** It makes a revision, and is no reason for a plan to be stale. */
  async #switchDialect(): Promise<void> {
    this.note(`restart with other patterns for ${CLI}`);
    this.product.clearLogs();
    await this.product.switchDialect();
    this.network.setDesired(this.network.desired, this.revision + 1);
    await compare(this);
  }

  async #switchPermission(): Promise<void> {
    const writeUntested = String(this.network.switchPermission());
    this.note(`device set ${CLI} --provider-option writeUntested=${writeUntested}`);
    await this.product.run(`/devices/${CLI}/settings`, { providerOptions: { writeUntested } });
  }

  async #request(step: Request & Planning): Promise<void> {
    if (step.kind === "accept") this.#outOfBand(step.place, step.value);
    this.product.clearLogs();
    const plan = await request(this, step);
    expectNone(this.product.edited().map((device) => `planning wrote to ${device}`));
    await (plan?.state === "waiting" ? this.#decide(plan, step.fate) : compare(this));
  }

  /** Laws 5 and 6 of writing: afterwards the device must have the colleague's line, and none of the plan's. */
  async #applyDisturbed(plan: Plan): Promise<void> {
    const { network, product } = this;
    const place = LEAFS.map((leaf) => `${CLI} ${leaf}`).find((each) => !plan.writes.includes(each));
    if (place === undefined || network.down.has(CLI)) return apply(this, plan);
    const value = network.running[place] === "3" ? "2" : "3";
    const last = plan.commands.findLastIndex((command) => command !== "exit");
    product.cli.refuse(last, () => {
      this.note(`  ${CLI} refuses ${plan.commands[last]}, and a colleague sets ${place} = ${value}`);
      network.setRunning(withNode(network.running, place, value));
      return { [place]: value };
    });
    await apply(this, plan);
    product.cli.setDown(false);
  }

  async #decide(plan: Plan, fate: Planning["fate"]): Promise<void> {
    const { plans, down } = this.network;
    if (fate === "open") return compare(this);
    if (fate === "hold" || fate === "window") return hold(this, plan, fate);
    if (fate === "frozen") return applyAfterFreeze(this, plan);
    if (fate === "carried") return applyCarried(this, plan);
    if (fate === "late") return applyLate(this, plan);
    if (fate === "disturbed") return this.#applyDisturbed(plan);
    if (fate === "low-disk" || fate === "low-disk-cancel")
      return applyOnLowDisk(this, plan, fate === "low-disk-cancel");
    if (fate === "overlapping") {
      const open = plans.filter(
        ({ state, condition }) => state === "waiting" || (state === "held" && condition === "hold"),
      );
      const first = open.findLast((each) => each !== plan && gateOf(this, each) !== undefined);
      return first === undefined ? compare(this) : overlap(this, first, plan);
    }
    if (fate === "approved") return apply(this, plan);
    if ("suspendedBefore" in fate) return applySuspended(this, plan, fate.suspendedBefore);
    if (down.has(fate.down)) return apply(this, plan);
    this.#setDown(fate.down, true);
    await apply(this, plan);
    this.#setDown(fate.down, false);
  }
}
