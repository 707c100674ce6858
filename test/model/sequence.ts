/** Takes steps on the product and on the reference model, and compares them after each. */
import type { DeviceView } from "../../contract/api/devices/views.ts";
import type { CheckView } from "../../contract/api/history/maintenance.ts";
import type { DecisionAnswer, PlanDetail } from "../../contract/api/plans/views.ts";
import type { PoolDetail } from "../../contract/api/pools/views.ts";
import type { ServiceView } from "../../contract/api/services/views.ts";
import type { CheckDriftResult, ImportDevicesResult } from "../../contract/workflows/observation.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { deviceRecords } from "../faults/invariants.ts";
import { nodesIn, placeOf } from "./documents.ts";
import { attemptFaults, invariantFaults, planFaults, serviceFaults, tableFaults } from "./laws.ts";
import { type Ask, Network, type Plan } from "./network.ts";
import { type Answer, KINDS, type Product, agentChangeFor, refusalOf, requestFor } from "./product.ts";
import { DEVICES, type Place, SYNCED, type Table, deviceOf, differing, same, taking } from "./reference.ts";
import type { Planning, Policy, Request, Step } from "./steps.ts";

const STATES: Table<readonly string[]> = {
  approve: ["waiting"],
  retry: ["aborted", "partial"],
  revert: ["applied", "partial"],
  "refresh-plan": ["waiting", "stale", "aborted", "partial"],
};

const POLICIES: Table<Policy> = { accept: "all-or-nothing", decommission: "all-or-nothing", sync: "per-device" };

const picked = <T>(list: readonly T[], pick: number): T | undefined => list.at(-1 - (pick % list.length));

/** A VLAN's value is its number. */
const valueAt = (place: Place, value: string | undefined): string | undefined =>
  value && (place.split("=")[1] ?? value);

export class Sequence {
  readonly network = new Network();
  /** What was done and what came of it. */
  readonly transcript: string[] = [];
  steps = 0;
  readonly #product: Product;
  #revision = 0;
  #isChecked = true;
  #desiredXml: Table<string> = {};

  static async start(product: Product): Promise<Sequence> {
    const sequence = new Sequence(product);
    await product.reset(sequence.network);
    sequence.#revision = await sequence.#newestRevision();
    sequence.network.revisions.set(sequence.#revision, sequence.network.desired);
    await sequence.#compareDesired();
    return sequence;
  }

  private constructor(product: Product) {
    this.#product = product;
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
    if ("pick" in step) return this.#plan(step) !== undefined;
    if (step.kind === "remove" || step.kind === "refresh-service")
      return this.network.nameOf(step.service) in desired.services;
    return step.kind !== "pause" || this.network.nameOf(step.subject) in desired.services || step.subject in KINDS;
  }

  async take(step: Step): Promise<void> {
    const { network } = this;
    const { api } = this.#product;
    this.steps += 1;
    if ("policy" in step) return this.#request(step);
    switch (step.kind) {
      case "approve":
      case "retry":
        return this.#apply(this.#plan(step)!);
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
        this.#note(`device set ${step.device} --var v=${step.value}`);
        network.variables = { ...network.variables, [step.device]: step.value };
        return api.post(`/devices/${step.device}/metadata`, { variables: { v: step.value } }).then(() => undefined);
      case "pause": {
        const name = network.nameOf(step.subject);
        const action = network.paused.delete(name) ? "resume" : "pause";
        if (action === "pause") network.paused.add(name);
        this.#note(`${action} ${name}`);
        await api.post(`/${name in KINDS ? "devices" : "services"}/${name}/${action}`);
      }
    }
  }

  /** `tenure check` costs as much as a plan, so it runs after each step that makes a revision, and after the last step. */
  async check(): Promise<void> {
    if (this.#isChecked) return;
    this.#isChecked = true;
    const { findings } = await this.#product.api.get<CheckView>("/check");
    this.#expect(findings.map(({ code, place }) => `tenure check: ${code} at ${place}`));
  }

  #plan({ kind, pick }: { readonly kind: string; readonly pick: number }): Plan | undefined {
    return picked(
      this.network.plans.filter(({ state }) => STATES[kind]!.includes(state)),
      pick,
    );
  }

  #note(line: string): void {
    this.transcript.push(line);
  }

  #name(plan: Plan): string {
    return `plan ${this.network.plans.indexOf(plan) + 1}`;
  }

  #expect(...faults: readonly (Iterable<string> | false)[]): void {
    const all = faults.flatMap((each) => (each === false ? [] : [...each]));
    if (all.length > 0) throw new Error(all.join("\n"));
  }

  #setDown(device: string, isDown: boolean): void {
    this.#note(`${device} ${isDown ? "goes down" : "returns"}`);
    this.network.down[isDown ? "add" : "delete"](device);
    this.#product.setDown(device, isDown);
  }

  #outOfBand(place: Place, value: string | undefined): void {
    const { network } = this;
    this.#note(`out of band: ${place} = ${valueAt(place, value)}`);
    network.setRunning(taking(network.running, { [place]: valueAt(place, value) }));
    network.unchecked.add(deviceOf(place));
    network.checked.delete(deviceOf(place));
    this.#product.configure(deviceOf(place), network.running);
  }

  async #lose(place: Place, value: string | undefined): Promise<void> {
    const { network } = this;
    this.#outOfBand(place, value);
    this.#note("its import is lost");
    const request = { devices: [deviceOf(place)], mode: "record", empty: "refuse" };
    await this.#product.lose(() => this.#product.run("/imports", request));
    for (const plan of network.plans.filter(({ state }) => state === "waiting")) {
      plan.state = "withdrawn";
      const { state } = await this.#product.ended(plan.id);
      this.#expect(state !== "withdrawn" && state !== "stale" && [`${this.#name(plan)} is ${state}`]);
    }
    for (const device of DEVICES) if (device !== network.decommissioned) await this.#read("drift", device);
  }

  #clearLogs(): void {
    for (const device of Object.values(this.#product.devices)) device.clearRpcs();
  }

  async #read(kind: "import" | "drift", device: string): Promise<void> {
    const { network } = this;
    this.#note(`${kind} ${device}`);
    this.#clearLogs();
    const [route, body] = kind === "import" ? ["/imports", { mode: "record", empty: "refuse" }] : ["/drift-checks", {}];
    const { outcomes } = await this.#product.run<CheckDriftResult | ImportDevicesResult>(route, {
      devices: [device],
      ...body,
    });
    const { next } = network.predict({ kind: "accept", device }, "per-device");
    const results = kind === "import" ? ["unchanged", "imported"] : ["in-sync", "drift"];
    const expected = network.down.has(device) ? "failed" : results[same(next, network.desired) ? 0 : 1];
    this.#expect(outcomes[0]?.kind !== expected && [`${JSON.stringify(outcomes)}, expected ${expected}`]);
    if (expected === "imported") network.setDesired(next, this.#revision + 1);
    if (expected !== "failed") network.unchecked.delete(device);
    if (expected === "drift") network.checked.set(device, network.running);
    else network.checked.delete(device);
    await this.#compare(network.running);
  }

  #ask(step: Request): Ask {
    const { network } = this;
    switch (step.kind) {
      case "put": {
        const directory = network.editFile(step.service, step.edit);
        const file = network.files[step.service];
        if (step.of === "file" && file !== undefined) return { kind: "put", instances: [file.instance] };
        const instances = Object.values(network.files).flatMap((each) =>
          each.directory === directory ? [each.instance] : [],
        );
        const repair =
          typeof step.repair === "boolean"
            ? step.repair
            : step.repair.every((name) => instances.some((each) => each.name === name)) && step.repair;
        return {
          kind: "put",
          instances,
          directory,
          repair,
          commit: step.of === "commit" ? (network.head += 1) : undefined,
        };
      }
      case "put-document":
        return { kind: "put", instances: [], documents: { [step.document]: step.value } };
      case "refresh-service":
        return { kind: step.kind, services: [network.nameOf(step.service)] };
      case "sync": {
        network.variables = { ...network.variables, [SYNCED]: step.value };
        const outdated = Object.values(network.desired.services).filter(
          ({ output }) => (output[`${SYNCED} v`] ?? step.value) !== step.value,
        );
        return {
          kind: step.kind,
          services: outdated.map(({ instance }) => instance.name).filter((name) => !network.paused.has(name)),
        };
      }
      case "decommission":
        return { kind: step.kind, device: SYNCED };
      case "remove":
        return { kind: step.kind, service: network.nameOf(step.service), keep: step.keep };
      case "edit":
        return { kind: step.kind, place: step.place, value: valueAt(step.place, step.value) };
      case "rollback":
        return { kind: step.kind, revision: picked([...network.revisions.keys()].slice(0, -1), step.pick)! };
      case "revert":
        return { kind: step.kind, plan: this.#plan(step)! };
      case "enforce":
        return { kind: step.kind, devices: [step.device] };
      case "accept":
        this.#outOfBand(step.place, step.value);
        return { kind: step.kind, device: deviceOf(step.place) };
      case "refresh-plan": {
        const plan = this.#plan(step)!;
        const devices = plan.devices.filter((device) => !plan.applied.has(device) && device !== network.decommissioned);
        if (plan.ask.kind === "enforce") return { ...plan.ask, devices };
        return plan.committed === undefined ? plan.ask : { kind: "enforce", devices, completes: plan };
      }
    }
  }

  async #request(step: Request & Planning): Promise<void> {
    const { network } = this;
    const old = step.kind === "refresh-plan" ? this.#plan(step) : undefined;
    const asked = this.#ask(step);
    const change = step.byAgent && old === undefined ? agentChangeFor(asked) : undefined;
    const ask = change && asked.kind === "put" ? { ...asked, repair: false } : asked;
    const agent = change ? "unnamed" : old?.agent;
    const policy = old?.policy ?? POLICIES[ask.kind] ?? step.policy;
    const [route, body] = requestFor(ask);
    const shown = JSON.stringify(ask, (key, value) =>
      key === "plan" || key === "completes" ? this.#name(value) : key === "kind" ? undefined : value,
    );
    this.#note(
      `${old ? `refresh ${this.#name(old)}: ` : ""}${ask.kind} ${shown.replaceAll('"', "")} ${policy}${agent ? ", by an agent" : ""}`,
    );
    this.#clearLogs();
    const product = this.#product;
    const hasMode = !["enforce", "accept", "decommission", "sync"].includes(ask.kind);
    if (step.isPreviewed && hasMode && old === undefined) await this.#preview(ask, route, body);
    const options = { ...(hasMode && { mode: "plan" }), ...(ask.kind !== "decommission" && { policy }) };
    const answer = await (old !== undefined
      ? product.submit(`/plans/${old.id}/refresh`, {})
      : step.kind === "sync"
        ? this.#sync(step.value)
        : change
          ? this.#propose(change, policy)
          : product.submit(route, { ...body, ...options }));
    const withdrawn = network.plans.filter(
      (each) => each.state === "waiting" && (each === old || (step.kind === "sync" && each.ask.kind === "sync")),
    );
    for (const each of withdrawn) each.state = (await product.api.get<PlanDetail>(`/plans/${each.id}`)).state;
    const plan = answer && (await this.#judge(ask, policy, answer, agent));
    if (plan?.state !== "waiting" || step.fate === "open") return this.#compare(network.running);
    this.#expect(
      Object.values(this.#product.devices).flatMap((device) =>
        device.edits().length > 0 ? [`planning wrote to ${device.name}`] : [],
      ),
    );
    const cut = step.fate === "approved" || network.down.has(step.fate.down) ? undefined : step.fate.down;
    if (cut !== undefined) this.#setDown(cut, true);
    await this.#apply(plan);
    if (cut !== undefined) this.#setDown(cut, false);
  }

  /** An agent's request changes neither the result of a drift check nor another plan, and is never applied by itself. */
  async #propose(change: object, policy: Policy): Promise<Answer> {
    const { api } = this.#product;
    const states = async (): Promise<Table<string>> =>
      Object.fromEntries([
        ...(await api.get<DeviceView[]>("/devices")).map(({ name, sync }) => [
          name,
          sync.kind === "unchecked" && sync.readFailed ? "in-sync" : sync.kind,
        ]),
        ...(await api.get<PlanDetail[]>("/plans")).map(({ plan, state }) => [plan, state]),
      ]);
    const before = await states();
    const view = await this.#product.submit("/agent-plans", { change, policy });
    const opened = view.kind === "planned" && { [view.plan.plan]: "waiting" };
    this.#expect(tableFaults("state", await states(), { ...before, ...opened }));
    const isEmpty = view.kind === "failed" && view.error.message.includes("no plan was made");
    return isEmpty ? { kind: "compiled", submission: "", proposal: "" } : view;
  }

  /** Law 5. A preview reads no device. */
  async #preview(ask: Ask, route: string, body: object): Promise<void> {
    const { refusal, doubt } = this.network.predict(ask, "per-device");
    const view = await this.#product.submit(route, { ...body, mode: "preview" });
    if (refusal?.endsWith("is down") === true) return;
    if (view.kind === "failed")
      this.#expect((refusal ?? doubt) === undefined && [`the preview was refused: ${view.error.message}`]);
    else this.#expect(refusal !== undefined && [`law 5: the preview does not show that ${refusal}`]);
  }

  /** Undefined if the plan of an earlier sync is for these changes. */
  async #sync(value: string): Promise<Answer | undefined> {
    const { plan, planError } = await this.#product.sync(value);
    const ids = { submission: "", plan: "", proposal: "" };
    if (planError !== undefined) return { ...ids, kind: "failed", error: planError };
    if (plan === undefined) return { ...ids, kind: "compiled" };
    if (plan.action === "opened")
      return { ...ids, kind: "planned", plan: await this.#product.api.get(`/plans/${plan.plan}`) };
    this.#expect(
      !this.network.plans.some(({ id }) => id === plan.plan) && [`the sync's plan is unknown and ${plan.action}`],
    );
    return undefined;
  }

  async #judge(ask: Ask, policy: Policy, view: Answer, agent: string | undefined): Promise<Plan | undefined> {
    const { network } = this;
    const { api } = this.#product;
    const predicted = network.predict(ask, policy);
    const { refusal, doubt, next, needed } = predicted;
    for (const device of predicted.reach) network.checked.delete(device);
    if (view.kind === "failed") {
      this.#note(`  refused: ${view.error.message}`);
      this.#expect((refusal ?? doubt) === undefined && [`refused without a reason: ${JSON.stringify(view.error)}`]);
      return undefined;
    }
    this.#expect(refusal !== undefined && [`not refused although ${refusal}`]);
    if (view.kind === "compiled" || view.plan.state === "applied") {
      this.#note("  no changes");
      this.#expect(
        (!same(next, network.desired) || needed.length > 0) && [
          `law 3: expected a plan; it writes ${needed.join() || "nothing"}`,
        ],
      );
      network.conclude(ask, network.desired);
      return undefined;
    }
    network.noteCommit(ask);
    const detail = view.plan;
    const header = await api.get<PlanHeader>(`/documents/${detail.digest}`);
    const sections = await Promise.all(
      Object.values(header.sections).map((digest) => api.get<PlanSection>(`/documents/${digest}`)),
    );
    const { unread = [], decommissioned = [], approval } = header;
    const plan: Plan = {
      ...{ id: detail.plan, digest: detail.digest, state: detail.state, ask, policy: detail.policy, next, unread },
      ...{ base: network.desired, seen: network.running, time: network.time, applied: new Set() },
      agent,
      writes: sections.flatMap(({ name, operations }) => operations.map(({ path }) => placeOf(name, path))),
      devices: [...Object.keys(header.sections), ...unread, ...decommissioned],
      approvers: Object.keys({ ...approval.groups, ...approval.teams }),
    };
    network.plans.push(plan);
    this.#expect((detail.agent !== agent || header.agent !== agent) && [`the agent of the plan is not ${agent}`]);
    this.#note(
      `  ${this.#name(plan)}: devices [${plan.devices.join()}], writes [${plan.writes.join()}], approvers [${plan.approvers.join()}]`,
    );
    this.#expect(planFaults(network, plan, predicted, { detail, header, sections }));
    return plan;
  }

  /** Approves a waiting plan, or retries a failed one. */
  async #apply(plan: Plan): Promise<void> {
    const { network } = this;
    const isRetry = plan.state !== "waiting";
    this.#note(`${isRetry ? "retry" : "approve"} ${this.#name(plan)}`);
    this.#clearLogs();
    const refusal = await (isRetry ? this.#product.api.post(`/plans/${plan.id}/retry`, {}) : this.#approve(plan)).then(
      () => undefined,
      refusalOf,
    );
    const tried = DEVICES.filter(
      (device) => !plan.applied.has(device) && plan.writes.some((place) => deviceOf(place) === device),
    );
    const before = network.running;
    if (refusal !== undefined) {
      this.#note(`  refused: ${refusal.message}`);
      this.#expect(
        !(isRetry && tried.length === 0) && !network.hasExcuse(plan, undefined) && ["refused without a reason"],
      );
      return this.#compare(before);
    }
    const detail = await this.#product.ended(plan.id);
    this.#expect(detail.agent !== plan.agent && ["the agent of the plan has changed"]);
    const outcomes = detail.outcomes.filter(({ name }) => tried.includes(name as never));
    const applied = outcomes.flatMap(({ name, kind }) => (kind === "applied" ? [name] : []));
    const revision =
      plan.committed === undefined && (detail.revision ?? 0) > this.#revision ? detail.revision : undefined;
    this.#note(
      `  ${detail.state}${revision ? `, revision ${revision}` : ""}, applied to [${applied.join()}]${detail.reason ? `: ${detail.reason}` : ""}`,
    );
    this.#expect(attemptFaults(network, plan, { detail, revision, tried, applied }));
    const healthy = tried.filter((device) => !network.hasExcuse(plan, device));
    const decided =
      plan.policy === "per-device" && network.staleness(plan) === undefined && !network.hasExcuse(plan, undefined);
    plan.state = detail.state;
    network.carryOut(plan, revision, applied);
    // Also the devices that needed no operation.
    for (const { name, kind } of detail.outcomes) if (kind === "applied") plan.applied.add(name);
    for (const device of plan.devices) network.checked.delete(device);
    for (const device of applied) network.unchecked.delete(device);
    await this.#compare(before, { plan, outcomes, healthy, decided });
  }

  async #approve({ id, digest, approvers }: Plan): Promise<void> {
    const people = approvers.length > 0 ? approvers : ["any"];
    for (const [index, group] of people.entries()) {
      const { state } = await this.#product
        .as(`${group}-approver`)
        .post<DecisionAnswer>(`/plans/${id}/approve`, { digest });
      this.#expect(index < people.length - 1 && state !== "waiting" && [`law 4: ${state} before all have approved`]);
    }
  }

  async #newestRevision(): Promise<number> {
    return (await this.#product.api.get<{ revision: number }>("/health")).revision;
  }

  async #compareDesired(): Promise<void> {
    const { network } = this;
    const { api } = this.#product;
    const texts = await Promise.all(
      DEVICES.filter((name) => name !== network.decommissioned).map(
        async (name) => [name, await api.getText(`/devices/${name}/config`, { as: "xml" })] as const,
      ),
    );
    this.#desiredXml = Object.fromEntries(texts);
    this.#expect(
      tableFaults("desired state", Object.assign({}, ...texts.map((each) => nodesIn(...each))), network.desired.nodes),
      serviceFaults(network, await api.get<ServiceView[]>("/services")),
    );
  }

  /** `before` is the running configuration before the step. */
  async #compare(
    before: Table<string>,
    attempt?: Pick<PlanDetail, "outcomes"> & { plan: Plan; healthy: readonly string[]; decided: boolean },
  ): Promise<void> {
    const { network } = this;
    const { api, devices } = this.#product;
    const revision = await this.#newestRevision();
    this.#expect(!network.revisions.has(revision) && [`nobody asked for revision ${revision}`]);
    this.#isChecked = false;
    if (revision !== this.#revision) await this.#compareDesired().then(() => this.check());
    this.#revision = revision;
    const evidence = (await api.get<DeviceView[]>("/devices"))
      .filter(({ state }) => state !== "removed")
      .map(({ name, sync }) => ({
        ...deviceRecords(devices[name]!),
        ...{ name, kind: KINDS[name]!, lockedOut: false, hadDraft: false, desired: this.#desiredXml[name]! },
        healthy: attempt?.healthy.includes(name) ?? false,
        outcome: attempt?.outcomes.find((outcome) => outcome.name === name),
        inSync: sync.kind === "in-sync" && !network.unchecked.has(name),
      }));
    const pool = await api.get<PoolDetail>("/pools/vlans");
    const holders = (list: PoolDetail["allocations"]): Table<string> =>
      Object.fromEntries(list.map(({ value, service }) => [value, service]));
    const [reserved, required] = [holders(pool.reservations), network.reservations()];
    const held = Object.entries(network.desired.services).flatMap(([name, { vlan }]) =>
      vlan === undefined ? [] : [[vlan, name]],
    );
    this.#expect(
      tableFaults(
        "running",
        Object.assign({}, ...evidence.map(({ name, running }) => nodesIn(name, running))),
        network.running,
      ),
      invariantFaults(evidence, before, attempt?.plan, attempt?.decided ?? false),
      tableFaults("allocation", holders(pool.allocations), Object.fromEntries(held)),
      tableFaults("reservation", taking({}, reserved, Object.keys(required)), required),
      differing(reserved, required).length > 0 &&
        !network.plans.some(({ state }) => state === "partial") && ["a VLAN is reserved without a reason"],
    );
    // A reservation may outlast its reason, until Tenure has seen the device in sync.
    network.reserved = reserved;
  }
}
