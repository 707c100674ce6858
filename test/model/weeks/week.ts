/** Takes the steps of a week on the product, lets Tenure finish its own work after each, and judges the result. */
import type { CheckView } from "../../../contract/api/history/maintenance.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { setClock } from "../../support/shifted-clock.ts";
import { tableFaults } from "../laws.ts";
import type { Product } from "../product.ts";
import { filesOf } from "../requests.ts";
import { deviceOf, devicesOf } from "../tables.ts";
import { expectNone } from "../trial.ts";
import { desiredFaults, restFaults, writeFaults } from "./laws.ts";
import { type ChangePlans, desiredNodes, plansOf, reportOf, reviewOf, runningNodes, writesTo } from "./observe.ts";
import { type Change, FIRST_NODES, WeekModel, type Write, placesOf } from "./reference.ts";
import {
  changeRequest,
  freezeCalendar,
  freezeRequest,
  isRequestedWindow,
  openingOf,
  windowCalendars,
  windowTerms,
} from "./requests.ts";
import { situationsIn } from "./situations.ts";
import type { ChangeStep, WeekStep, Windows } from "./steps.ts";
import { type Decision, decide } from "./decide.ts";
import { DEVICES } from "../reference.ts";

/** Longer than the pause after which Tenure tries a late device again. */
const STEP_MS = 6 * 60_000;
/** At the end all devices return and are resumed, and so many days pass. */
const LAST_DAYS = 7;

export class Week {
  readonly transcript: string[] = [];
  readonly situations = new Set<string>();
  readonly #product: Product;
  readonly #model: WeekModel;
  /** The kinds of the steps during which each change was unfinished. */
  readonly #undergone = new Map<Change, Set<WeekStep["kind"]>>();
  /** The last line of the transcript about each change. */
  readonly #noted = new Map<Change, string>();
  #plans: readonly PlanSummary[] = [];
  #revision = 0;
  #stepsToday = 0;

  constructor(product: Product, windows: Windows) {
    this.#product = product;
    this.#model = new WeekModel(windows);
  }

  async run(steps: readonly WeekStep[]): Promise<void> {
    const model = this.#model;
    await this.#product.reset({ running: FIRST_NODES });
    await this.#product.setLastingApprovals(true);
    this.#product.watchers.arePaused = true;
    this.#product.clearLogs();
    this.#beginDay(0);
    this.transcript.push(`windows ${JSON.stringify(model.windows)}`);
    await this.#putCalendars(windowCalendars(model.windows));
    for (const step of steps) await this.#take(step);
    for (const device of model.down) await this.#take({ kind: "up", device });
    for (const device of model.paused) await this.#take({ kind: "resume", device });
    if (model.unfinished().length > 0) await this.#take({ kind: "wait", days: LAST_DAYS });
    const { findings } = await this.#product.api.get<CheckView>("/check");
    expectNone(findings.map(({ code, place }) => `tenure check: ${code} at ${place}`));
  }

  async #take(step: WeekStep): Promise<void> {
    const model = this.#model;
    this.transcript.push(JSON.stringify(step).replaceAll('"', ""));
    if (step.kind === "wait") {
      for (let left = step.days; left > 0; left -= 1) {
        this.#beginDay(model.day + 1);
        await this.#judge();
      }
      return;
    }
    for (const change of model.unfinished())
      this.#undergone.set(change, new Set([...(this.#undergone.get(change) ?? []), step.kind]));
    this.#nextMoment();
    await this.#act(step);
    await this.#judge();
  }

  #beginDay(day: number): void {
    this.transcript.push(`day ${day}`);
    this.#model.day = day;
    this.#stepsToday = 0;
    this.#nextMoment();
  }

  /** The clock moves only while nothing runs, so the day of each write is known. */
  #nextMoment(): void {
    this.#stepsToday += 1;
    setClock(openingOf(this.#model.day), this.#stepsToday * STEP_MS);
  }

  async #act(step: Exclude<WeekStep, { kind: "wait" }>): Promise<void> {
    const model = this.#model;
    switch (step.kind) {
      case "change":
        return this.#change(step);
      case "down":
      case "up":
        model.down[step.kind === "down" ? "add" : "delete"](step.device);
        return this.#product.setDown(step.device, step.kind === "down");
      case "pause":
      case "resume":
        model.paused[step.kind === "pause" ? "add" : "delete"](step.device);
        return void (await this.#product.api.post(`/devices/${step.device}/${step.kind}`));
      case "prune":
        return this.#product.prune();
      case "lose-workflows":
        return this.#loseWorkflows();
      case "restore":
        model.voidApprovals(DEVICES, "it was approved before a restore");
        return this.#product.restore();
      case "new-approver":
        model.voidApprovals(["core"], `${model.approver} has left the group`);
        model.approver = `approver-${model.newValue()}`;
        return this.#product.setCoreApprover(model.approver);
      case "drift":
        return this.#drift(step.place, step.isChecked);
      case "restart":
        return this.#restart(step.days);
      case "freeze":
        model.frozenDays = daysFrom(model.day + step.startsIn, step.days);
        return this.#putCalendars([freezeCalendar(model.frozenDays)]);
      case "start-freeze":
        return this.#startFreeze(daysFrom(model.day + step.startsIn, step.days));
      case "end-freeze":
        return this.#endFreeze();
      case "except":
      case "cancel":
        return this.#decide(step.kind, step.pick);
    }
  }

  async #putCalendars(calendars: readonly object[]): Promise<void> {
    if (calendars.length === 0) return;
    const answer = await this.#product.submit("/services", { mode: "record", files: filesOf(calendars, undefined) });
    expectNone(answer.kind !== "compiled" && [JSON.stringify(answer)]);
  }

  async #startFreeze(days: readonly number[]): Promise<void> {
    const plan = await this.#apply("/freezes", freezeRequest(days, this.#model.day));
    this.#model.freezes.push({ calendar: plan.replace("p-", "freeze-"), days });
  }

  async #endFreeze(): Promise<void> {
    const { freezes, day } = this.#model;
    const index = freezes.findLastIndex(({ days }) => days.at(-1)! >= day);
    if (index === -1) return;
    const [{ calendar }] = freezes.splice(index, 1);
    await this.#apply("/freezes/end", { names: [calendar] });
  }

  /** Plans and approves the change of a calendar, which no freeze may delay. Returns the id of the plan. */
  async #apply(route: string, request: object): Promise<string> {
    const answer = await this.#product.submit(route, request);
    expectNone(answer.kind !== "planned" && [JSON.stringify(answer)]);
    const { plan, digest } = answer.plan;
    const refusal = await this.#post({ plan, verb: "approve", body: { digest } });
    expectNone(refusal !== undefined && [`the approval was refused: ${refusal}`]);
    const { state } = await this.#product.ended(plan);
    expectNone(state !== "applied" && [`the plan of ${route} is ${state}`]);
    return plan;
  }

  async #change(step: ChangeStep): Promise<void> {
    const model = this.#model;
    const value = model.newValue();
    const devices = devicesOf(placesOf(step.subject));
    const window = windowTerms(step, model.day);
    const isRequested = isRequestedWindow(step, value);
    const [route, request] = changeRequest(step, value);
    const answer = await this.#product.submit(route, isRequested ? { ...request, ...window } : request);
    if (answer.kind !== "planned") {
      const down = devices.filter((device) => model.down.has(device));
      const mayFail = step.policy === "all-or-nothing" ? down.length > 0 : down.length === devices.length;
      this.transcript.push("  no plan");
      return expectNone(!mayFail && [`refused without a reason: ${JSON.stringify(answer)}`]);
    }
    const { plan, digest } = answer.plan;
    const change = model.describe(step, value, plan);
    const asked = Object.fromEntries(Object.entries(change.shown).map(([place, old]) => [place, `${old} -> ${value}`]));
    expectNone(tableFaults("plan laws 1 and 3: the review", await reviewOf(this.#product, digest), asked));
    const terms = isRequested ? { digest } : { digest, ...window };
    const approve = (): Promise<string | undefined> => this.#post({ plan, verb: "approve", body: terms });
    const refusal = await this.#product.withApprovals({ isLasting: step.carry }, approve);
    if (refusal === undefined) return void model.changes.push(change);
    const isRight = refusal === "no-window" && !model.hasWindows(change);
    expectNone(!isRight && [`the approval was refused without a reason: ${refusal}`]);
    await this.#product.api.post(`/plans/${plan}/cancel`, {});
  }

  /** Returns the code of the refusal. */
  async #post(decision: Omit<Decision, "actor">): Promise<string | undefined> {
    const refusal = await decide(this.#product, { ...decision, actor: this.#model.approver });
    if (refusal !== undefined) this.transcript.push(`  refused: ${refusal.message}`);
    return refusal?.code;
  }

  async #drift(place: string, isChecked: boolean): Promise<void> {
    const model = this.#model;
    model.running = { ...model.running, [place]: model.newValue() };
    this.#product.configure(deviceOf(place), model.running);
    this.#product.clearLogs();
    if (isChecked) await this.#product.run("/drift-checks", { devices: [deviceOf(place)] });
  }

  async #restart(days: number): Promise<void> {
    const model = this.#model;
    await this.#product.restart(() => {
      for (let missed = 1; missed < days; missed += 1) model.miss(model.day + missed);
      if (days > 0) this.#beginDay(model.day + days);
    });
  }

  /** A rollout that waits between its batches is not started again. */
  async #loseWorkflows(): Promise<void> {
    for (const change of this.#model.unfinished())
      change.isExcused ||= plansOf(change, this.#plans).whole.some(({ state }) => state === "applying");
    await this.#product.loseWorkflows();
  }

  async #decide(kind: "except" | "cancel", pick: number): Promise<void> {
    const open = this.#model.unfinished();
    const change = open.at(-1 - (pick % open.length));
    if (change === undefined) return;
    const { whole, late } = plansOf(change, this.#plans);
    const heldLate = kind === "except" ? late.find(({ state }) => state === "held") : undefined;
    const { plan } = heldLate ?? whole.at(-1)!;
    const body = kind === "except" ? { reason: "an outage" } : {};
    if ((await this.#post({ plan, verb: kind, body })) !== undefined) return;
    if (kind === "cancel") change.isCancelled = true;
    else change.exceptedOn = this.#model.day;
  }

  async #judge(): Promise<void> {
    const model = this.#model;
    const product = this.#product;
    await product.settle();
    const writes = writesTo(product);
    product.clearLogs();
    await this.#takeOver(writes);
    this.#plans = await product.api.get<PlanSummary[]>("/plans");
    const status = await product.api.get<StatusView>("/status");
    const faults = model.changes.flatMap((change) => {
      const written = devicesOf(
        writes.filter(({ value, isTrial }) => value === change.value && !isTrial).map(({ place }) => place),
      );
      return this.#judgeChange(change, status, written);
    });
    expectNone(faults, status.holders.length > 0 && ["plan law 10: a waiting plan has locks"]);
  }

  async #takeOver(writes: readonly Write[]): Promise<void> {
    const model = this.#model;
    const revision = await this.#product.revision();
    const desired = revision === this.#revision ? model.desired : await desiredNodes(this.#product);
    this.#revision = revision;
    for (const { place, value, isTrial } of writes) {
      this.transcript.push(`  ${isTrial ? "try" : "write"} ${place} = ${value}`);
      expectNone(writeFaults(model, { place, value }, desired));
      if (isTrial) continue;
      model.running = { ...model.running, [place]: value! };
      model.changes.find((each) => each.value === value)!.written.add(deviceOf(place));
    }
    expectNone(desiredFaults(model, desired), tableFaults("running", runningNodes(this.#product), model.running));
    model.desired = desired;
    for (const change of model.changes)
      change.isCommitted ||= change.written.size > 0 || Object.values(desired).includes(change.value);
    model.noteEffects();
  }

  #judgeChange(change: Change, status: StatusView, written: readonly string[]): string[] {
    const model = this.#model;
    const plans = plansOf(change, this.#plans);
    const report = reportOf(this.#product, plans, status);
    const owed = report.owed.map(({ device, state, message }) => `${device} is ${state}: ${message}`);
    const line = `  ${change.name} is ${report.status}: ${[statesText(plans), ...owed, ...report.spoiled].join("; ")}`;
    if (this.#noted.get(change) !== line) this.transcript.push(line);
    this.#noted.set(change, line);
    const caughtUp = written.filter((device) => plans.late.some(({ devices }) => devices.includes(device)));
    const history = { isReplanned: plans.whole.length > 1, undergone: this.#undergone.get(change) ?? new Set() };
    for (const name of situationsIn({ model, change, report, written, caughtUp, ...history }))
      this.situations.add(name);
    for (const { device, state } of report.owed)
      if (state !== "waiting") change.barred.set(device, `status said that ${device} is ${state}`);
    return [...restFaults(model, change, report)];
  }
}

function daysFrom(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}

function statesText({ whole, late }: ChangePlans): string {
  const stateOf = ({ state, reason }: PlanSummary): string => (reason === undefined ? state : `${state} (${reason})`);
  return [...whole.map(stateOf), ...late.map((each) => `${each.devices.join()} ${stateOf(each)}`)].join(", ");
}
