/** Takes the steps of a week with procedures on the product, and judges the result after each. */
import type { CheckView } from "../../../../contract/api/history/maintenance.ts";
import type { PlanDetail } from "../../../../contract/api/plans/views.ts";
import { setClock } from "../../../support/shifted-clock.ts";
import { tableFaults } from "../../laws.ts";
import type { Product } from "../../product.ts";
import { filesOf } from "../../requests.ts";
import { deviceOf } from "../../tables.ts";
import { expectNone } from "../../trial.ts";
import { runningNodes, desiredNodes } from "../observe.ts";
import { FIRST_NODES, placesOf } from "../reference.ts";
import { changeRequest, windowCalendars } from "../requests.ts";
import type { Windows } from "../steps.ts";
import {
  type Act,
  type Authored,
  type Report,
  actFaults,
  reservationFaults,
  restFaults,
  desiredFaults,
} from "./laws.ts";
import { commitsTo, reportOf, reviewedWrites } from "./observe.ts";
import { DAY, HOUR, LEAF, type Procedure, ProcedureModel, type ReviewedWrite, type Write } from "./reference.ts";
import { procedureRequest, timeOf } from "./requests.ts";
import { PROCEDURE_SITUATIONS } from "./situations.ts";
import type { DecisionStep, EventStep, ProcedureStep, RivalStep, Step } from "./steps.ts";
import { type Decision, decide } from "../decide.ts";

/** Steps happen at minutes 2, 6, 10 and so on. No timer and no end of a window is then less than two minutes away. */
const MINUTES = { first: 2, step: 4 };

type Refusal = string | undefined;

export class ProcedureWeek {
  readonly transcript: string[] = [];
  readonly situations = new Set<string>();
  readonly #product: Product;
  readonly #model: ProcedureModel;

  constructor(product: Product, windows: Windows) {
    this.#product = product;
    this.#model = new ProcedureModel(windows);
  }

  async run(steps: readonly Step[]): Promise<void> {
    const product = this.#product;
    await product.reset({ running: FIRST_NODES });
    await product.setLastingApprovals(true);
    product.watchers.arePaused = true;
    product.clearLogs();
    this.#moveTo(MINUTES.first);
    await this.#putCalendars();
    for (const step of steps) {
      this.#moveTo(this.#model.now + MINUTES.step);
      this.transcript.push(`${timeOf(this.#model.now).slice(5, 16)} ${JSON.stringify(step).replaceAll('"', "")}`);
      await this.#judge(step, await this.#act(step));
    }
    const { findings } = await product.api.get<CheckView>("/check");
    expectNone(findings.map(({ code, place }) => `tenure check: ${code} at ${place}`));
  }

  async #putCalendars(): Promise<void> {
    const { windows } = this.#model;
    this.transcript.push(`windows ${JSON.stringify(windows)}`);
    const files = filesOf(windowCalendars(windows), undefined);
    if (files.length === 0) return;
    const answer = await this.#product.submit("/services", { mode: "record", files });
    expectNone(answer.kind !== "compiled" && [JSON.stringify(answer)]);
  }

  /** The clock moves only while nothing runs, so the time of each write is known. */
  #moveTo(minutes: number): void {
    this.#model.moveTo(minutes);
    setClock(timeOf(minutes));
  }

  async #act(step: Step): Promise<Refusal> {
    switch (step.kind) {
      case "procedure":
        return this.#procedure(step);
      case "rival":
        return this.#rival(step);
      case "continue":
      case "back":
      case "cancel":
        return this.#decide(step);
      default:
        await this.#undergo(step);
        return undefined;
    }
  }

  async #undergo(step: EventStep): Promise<void> {
    const { now, down } = this.#model;
    switch (step.kind) {
      case "down":
      case "up":
        down[step.kind === "down" ? "add" : "delete"](step.device);
        return this.#product.setDown(step.device, step.kind === "down");
      case "drift":
        return this.#drift(step.place, step.isChecked);
      case "wait":
        return this.#moveTo(now + step.hours * HOUR);
      case "restart":
        return this.#product.restart(() => this.#moveTo(now + step.hours * HOUR));
      case "prune":
        return this.#product.prune();
      case "lose-workflows":
        for (const procedure of this.#model.procedures) procedure.isExcused ||= procedure.state === "applying";
        return this.#product.loseWorkflows();
      case "next-day":
        return this.#moveTo(now - (now % DAY) + DAY + MINUTES.first);
    }
  }

  async #procedure(step: ProcedureStep): Promise<Refusal> {
    const model = this.#model;
    const values = { drain: model.newValue(), change: model.newValue() };
    const answer = await this.#product.submit("/procedures", procedureRequest(step, values));
    if (answer.kind !== "planned") return this.#notPlanned(step.devices, answer);
    const { plan, digest } = answer.plan;
    const reviewed = await reviewedWrites(this.#product, digest);
    expectNone(this.#reviewFaults(step.devices, values, reviewed));
    const until = model.now - (model.now % HOUR) + (step.lastsHours ?? Infinity) * HOUR;
    const terms = { digest, until: timeOf(Math.min(until, model.now + 300 * DAY)) };
    const refusal = await this.#product.withApprovals({ isLasting: false }, () => this.#approve(plan, step, terms));
    if (refusal !== undefined) return refusal;
    const position = { changed: new Set<string>(), unconfirmed: new Set<string>(), revertsUntil: 0 };
    const isExcused = step.devices.some((device) => model.drifted.has(`${device} ${LEAF.drain}`));
    const name = `procedure ${values.change}`;
    const fields = { name, plan, values, reviewed, until, isExcused };
    model.procedures.push({ ...step, ...fields, ...position, state: "held", order: "continue" });
    return undefined;
  }

  /** The review has the drain and the change of each device with its running value, and no other node. */
  #reviewFaults(
    devices: readonly string[],
    values: Procedure["values"],
    reviewed: readonly ReviewedWrite[],
  ): Iterable<string> {
    const asked = devices.flatMap((device) =>
      (["drain", "change"] as const).map((step) => {
        const place = `${device} ${LEAF[step]}`;
        return [place, `${this.#model.running[place]} -> ${values[step]}`];
      }),
    );
    const shown = reviewed.toReversed().map(({ place, text }) => [place, text]);
    return tableFaults("plan laws 1 and 3: the review", Object.fromEntries(shown), Object.fromEntries(asked));
  }

  async #rival(step: RivalStep): Promise<Refusal> {
    const { leaf, devices, policy, carry } = step;
    const value = this.#model.newValue();
    const subject = { leaf, devices };
    const answer = await this.#product.submit(...changeRequest({ subject, policy }, value));
    if (answer.kind !== "planned") return this.#notPlanned(devices, answer);
    const { now } = this.#model;
    const at = step.isScheduled ? timeOf(now - (now % HOUR) + HOUR) : undefined;
    const approve = (): Promise<Refusal> => this.#approve(answer.plan.plan, step, { digest: answer.plan.digest, at });
    const refusal = await this.#product.withApprovals({ isLasting: carry }, approve);
    if (refusal === undefined) this.#model.rivals.push({ value, places: new Set(placesOf(subject)) });
    return refusal;
  }

  #notPlanned(devices: readonly string[], answer: object): Refusal {
    const isDown = devices.some((device) => this.#model.down.has(device));
    expectNone(!isDown && [`refused without a reason: ${JSON.stringify(answer)}`]);
    this.transcript.push("  no plan");
    return "unreachable";
  }

  async #approve(plan: string, step: ProcedureStep | RivalStep, terms: Decision["body"]): Promise<Refusal> {
    const model = this.#model;
    const refusal = await this.#post({ plan, verb: "approve", body: terms });
    if (refusal === undefined) return undefined;
    const isRight = refusal === "reserved" ? model.isReserved(step) : !model.areOpen(step.devices);
    expectNone(!isRight && [`the approval was refused without a reason: ${refusal}`]);
    await this.#product.api.post(`/plans/${plan}/cancel`, {});
    return refusal;
  }

  async #post(decision: Omit<Decision, "actor">): Promise<Refusal> {
    const refusal = await decide(this.#product, { ...decision, actor: "core-approver" });
    if (refusal !== undefined) this.transcript.push(`  refused: ${refusal.message}`);
    return refusal?.code;
  }

  async #drift(place: string, isChecked: boolean): Promise<void> {
    const model = this.#model;
    model.set(place, model.newValue());
    model.drifted.add(place);
    this.#product.configure(deviceOf(place), model.running);
    this.#product.clearLogs();
    if (isChecked) await this.#product.run("/drift-checks", { devices: [deviceOf(place)] });
  }

  async #decide({ kind, pick }: DecisionStep): Promise<Refusal> {
    const open = this.#model.procedures.filter(({ state }) => state !== "applied");
    const procedure = open.at(-1 - (pick % open.length));
    if (procedure === undefined) return undefined;
    const { plan } = procedure;
    const { next = [], procedure: status } = await this.#product.api.get<PlanDetail>(`/plans/${plan}`);
    const [verb, body, flag] = kind === "back" ? ["continue", { back: true }, " --back"] : [kind, {}, ""];
    const step = kind === "continue" ? status?.confirmation : undefined;
    const refusal = await this.#post({ plan, verb, body: { ...body, step } });
    const isOffered = next.some(({ command }) => command === `tenure plan ${verb} ${plan}${flag}`);
    expectNone(isOffered && refusal !== undefined && [`procedure law 7: it offers ${kind}, but refuses it`]);
    if (refusal !== undefined) return refusal;
    procedure.order = kind;
    procedure.isExcused ||= kind !== "continue";
    if (kind === "cancel") return undefined;
    procedure.state = "applying";
    procedure.unconfirmed.clear();
    return undefined;
  }

  async #judge(step: Step, refusal: Refusal): Promise<void> {
    const model = this.#model;
    const product = this.#product;
    await product.settle();
    const writes = commitsTo(product, model.running);
    product.clearLogs();
    this.#noteCircumstances();
    const authored = writes.map((write) => this.#takeOver(write));
    expectNone(tableFaults("running", runningNodes(product), model.running));
    for (const procedure of model.procedures) {
      const report = reportOf(product, await product.api.get<PlanDetail>(`/plans/${procedure.plan}`));
      if (report.state === "applying" && model.rivals.length > 0)
        expectNone(desiredFaults(model, procedure, await desiredNodes(product)));
      this.#noteReport(procedure, report);
      expectNone(reservationFaults(procedure, authored, report), restFaults(model, procedure, report));
      const acts = authored.flatMap(({ act }) => (act?.procedure === procedure ? [act] : []));
      for (const [name, isReached] of Object.entries(PROCEDURE_SITUATIONS))
        if (isReached({ model, procedure, report, step, refusal, acts })) this.situations.add(name);
      procedure.state = report.state;
    }
  }

  /** Of two procedures that are due on one device, either may stop. */
  #noteCircumstances(): void {
    const model = this.#model;
    for (const procedure of model.procedures) {
      model.extendDeadline(procedure);
      const others = model.procedures.filter((each) => each !== procedure && each.state !== "applied");
      const isShared = (device: string): boolean => others.some(({ devices }) => devices.includes(device));
      procedure.isExcused ||= procedure.devices.some((device) => model.down.has(device) || isShared(device));
    }
  }

  #noteReport({ name, state }: Procedure, report: Report): void {
    if (report.state === state && state !== "applying") return;
    const facts = [report.state, report.waitsFor, report.reason, ...report.inEffect];
    this.transcript.push(`  ${name}: ${facts.filter(Boolean).join("; ")}`);
  }

  #takeOver(write: Write): Authored & { readonly act?: Act } {
    const model = this.#model;
    const { place, value } = write;
    const device = deviceOf(place);
    this.transcript.push(`  write ${place} = ${value}`);
    const author = model.authorOf(write);
    if (author === undefined) {
      const isApproved = model.rivals.some((rival) => rival.value === value && rival.places.delete(place));
      expectNone(
        !isApproved && [`procedure law 1: no approver saw ${place}: ${model.running[place]} -> ${value}`],
        !model.areOpen([device]) && [`plan law 10: ${place} = ${value} while ${device} is closed`],
      );
      model.set(place, value!);
      return { place, procedure: undefined };
    }
    const act = { ...author, device };
    expectNone(actFaults(model, act));
    model.set(place, value!, act.procedure);
    model.noteAction(act.procedure, act.action, device);
    return { place, procedure: act.procedure, act };
  }
}
