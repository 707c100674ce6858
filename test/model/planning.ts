/** Makes a request, and judges the refusal or the plan that answers it. */
import type { DeviceView } from "../../contract/api/devices/views.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { askOf, pickedPlan } from "./asks.ts";
import { unreadChanges } from "./holds.ts";
import { planFaults, tableFaults, warningFaults } from "./laws.ts";
import { namesServer } from "./negations.ts";
import { UNTESTED } from "./network.ts";
import type { Ask, Plan } from "./plan.ts";
import { afterSections, changesOf, placesOf } from "./notation.ts";
import type { Answer } from "./product.ts";
import { CLI } from "./reference.ts";
import { agentChangeFor, checksFor, requestFor } from "./requests.ts";
import type { Proposal } from "./separate-commits.ts";
import type { Planning, Policy, Request } from "./steps.ts";
import { type Table, devicesOf, same, unique } from "./tables.ts";
import { type Trial, expectNone } from "./trial.ts";

const POLICIES: Table<Policy> = { accept: "all-or-nothing", decommission: "all-or-nothing", sync: "per-device" };

/** Undefined if no plan was made. */
export async function request(trial: Trial, step: Request & Planning): Promise<Plan | undefined> {
  const { network, product } = trial;
  const old = step.kind === "refresh-plan" ? pickedPlan(network, step) : undefined;
  const asked = askOf(network, step);
  const change = step.byAgent && old === undefined ? agentChangeFor(asked) : undefined;
  const ask = change && asked.kind === "put" ? { ...asked, repair: false } : asked;
  const agent = change ? "unnamed" : old?.agent;
  const policy = old?.policy ?? POLICIES[ask.kind] ?? step.policy;
  const hasMode = !["enforce", "accept", "decommission", "sync"].includes(ask.kind);
  const mayCheck = hasMode && agent === undefined && step.check !== undefined && writesCli(trial, ask);
  const check = old === undefined && mayCheck ? step.check : old?.check;
  const [route, body] = requestFor(ask);
  const shown = JSON.stringify(ask, (key, value) =>
    key === "plan" || key === "completes" ? trial.nameOf(value) : key === "kind" ? undefined : value,
  );
  trial.note(
    `${old ? `refresh ${trial.nameOf(old)}: ` : ""}${ask.kind} ${shown.replaceAll('"', "")} ${policy}${agent ? ", by an agent" : ""}${check ? `, check ${check}` : ""}`,
  );
  if (network.isUnspecified(ask)) {
    trial.note("  left out: the model does not know the resulting order");
    return undefined;
  }
  if (step.isPreviewed && hasMode && old === undefined) await preview(trial, ask, route, body);
  const options = {
    ...(hasMode && { mode: "plan" }),
    ...(ask.kind !== "decommission" && { policy }),
    ...(check && { checks: checksFor(check) }),
    // The model predicts the loss of a route only under a named check.
    ...(writesCli(trial, ask) && { noCheck: true }),
  };
  const answer = await (old !== undefined
    ? product.submit(`/plans/${old.id}/refresh`, {})
    : step.kind === "sync"
      ? sync(trial, step.value)
      : change
        ? propose(trial, change, policy)
        : product.submit(route, { ...body, ...options }));
  const withdrawn = network.plans.filter(
    (each) =>
      ["waiting", "held"].includes(each.state) && (each === old || (step.kind === "sync" && each.ask.kind === "sync")),
  );
  for (const each of withdrawn) each.state = (await product.api.get<PlanDetail>(`/plans/${each.id}`)).state;
  return answer && judge(trial, { ask, policy, agent, check, refreshes: old }, answer);
}

/** A commit may leave some of its services to a held plan, so its writes are not known before it is planned. */
function writesCli({ network }: Trial, ask: Ask): boolean {
  if (ask.kind === "put" && ask.commit !== undefined) return false;
  return devicesOf(network.predict(ask, "per-device").needed).includes(CLI);
}

/** An agent's request changes neither the result of a drift check nor another plan, and is never applied by itself. */
async function propose(trial: Trial, change: object, policy: Policy): Promise<Answer> {
  const { api } = trial.product;
  const states = async (): Promise<Table<string>> =>
    Object.fromEntries([
      ...(await api.get<DeviceView[]>("/devices")).map(({ name, sync }) => [
        name,
        sync.kind === "unchecked" && sync.readFailed ? "in-sync" : sync.kind,
      ]),
      ...(await api.get<PlanDetail[]>("/plans")).map(({ plan, state }) => [plan, state]),
    ]);
  const before = await states();
  const view = await trial.product.submit("/agent-plans", { change, policy });
  const opened = view.kind === "planned" && { [view.plan.plan]: "waiting" };
  expectNone(tableFaults("state", await states(), { ...before, ...opened }));
  const isEmpty = view.kind === "failed" && view.error.message.includes("no plan was made");
  return isEmpty ? { kind: "compiled", submission: "", proposal: "" } : view;
}

/** Plan law 5. A preview reads no device. */
async function preview(trial: Trial, ask: Ask, route: string, body: object): Promise<void> {
  const view = await trial.product.submit(route, { ...body, mode: "preview" });
  const scoped = trial.network.separate.scoped(ask, await proposalOf(trial, ask, view));
  const { refusal, doubt } = trial.network.predict(scoped, "per-device");
  if (refusal?.endsWith("is down") === true) return;
  if (refusal === UNTESTED && JSON.stringify(view).includes("tenure device test")) return;
  if (view.kind === "failed")
    expectNone((refusal ?? doubt) === undefined && [`the preview was refused: ${view.error.message}`]);
  else expectNone(refusal !== undefined && [`plan law 5: the preview does not show that ${refusal}`]);
}

/** Empty unless the request names a commit. */
async function proposalOf({ product: { api } }: Trial, ask: Ask, view: Answer): Promise<Proposal> {
  if (ask.kind !== "put" || ask.commit === undefined || view.kind === "failed") return {};
  const { proposal } = view.kind === "planned" ? await api.get<PlanHeader>(`/documents/${view.plan.digest}`) : view;
  return proposal ? api.get<Proposal>(`/documents/${proposal}`) : {};
}

/** The warnings of the plan, or of the proposal if there is no plan. */
async function noticesOf(
  { product: { api } }: Trial,
  view: Exclude<Answer, { kind: "failed" }>,
): Promise<readonly string[]> {
  const digest = view.kind === "planned" ? view.plan.digest : view.proposal;
  return (await api.get<Pick<PlanHeader, "notices">>(`/documents/${digest}`)).notices ?? [];
}

/** Undefined if the plan of an earlier sync is for these changes. */
async function sync(trial: Trial, value: string): Promise<Answer | undefined> {
  const { plan, planError } = await trial.product.sync(value);
  const ids = { submission: "", plan: "", proposal: "" };
  if (planError !== undefined) return { ...ids, kind: "failed", error: planError };
  if (plan === undefined) return { ...ids, kind: "compiled" };
  if (plan.action === "opened")
    return { ...ids, kind: "planned", plan: await trial.product.api.get(`/plans/${plan.plan}`) };
  expectNone(
    !trial.network.plans.some(({ id }) => id === plan.plan) && [`the sync's plan is unknown and ${plan.action}`],
  );
  return undefined;
}

export async function judge(
  trial: Trial,
  { ask: asked, policy, agent, check, refreshes }: Pick<Plan, "ask" | "policy" | "agent" | "check" | "refreshes">,
  view: Answer,
): Promise<Plan | undefined> {
  const { network } = trial;
  const { api } = trial.product;
  const proposal = await proposalOf(trial, asked, view);
  const ask = network.separate.scoped(asked, proposal);
  const predicted = network.predict(ask, policy);
  expectNone(network.separate.note(ask, proposal, network.plans));
  const { refusal, doubt, next, needed } = predicted;
  for (const device of predicted.reach) network.checked.delete(device);
  if (view.kind === "failed") {
    trial.note(`  refused: ${view.error.message}`);
    expectNone((refusal ?? doubt) === undefined && [`refused without a reason: ${JSON.stringify(view.error)}`]);
    const isShort = ask.kind === "negate" && ask.servers === "short";
    expectNone(isShort && !namesServer(network.desired, view.error.message) && ["the refusal names no longer line"]);
    return undefined;
  }
  expectNone(refusal !== undefined && [`not refused although ${refusal}`]);
  if (ask.kind === "negate") expectNone(warningFaults(await noticesOf(trial, view), predicted));
  if (view.kind === "compiled" || view.plan.state === "applied") {
    trial.note("  no changes");
    expectNone(
      (!same(next, network.desired) || needed.length > 0) && [
        `plan law 3: expected a plan; it writes ${needed.join() || "nothing"}`,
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
    id: detail.plan,
    digest: detail.digest,
    state: detail.state,
    ask,
    policy: detail.policy,
    check,
    next,
    unread,
    base: network.desired,
    seen: network.running,
    time: network.time,
    applied: new Set(),
    agent,
    writes: unique(sections.flatMap(({ name, operations }) => operations.flatMap((each) => placesOf(name, each)))),
    changes: [
      ...sections.flatMap(({ name, operations }) => operations.flatMap((each) => changesOf(name, each))),
      ...unreadChanges(network.desired.nodes, next.nodes, unread),
    ],
    refreshes,
    result: afterSections(network.running, sections),
    commands: sections.flatMap(({ cli }) => cli?.commands ?? []).map((line) => line.trim()),
    devices: [...Object.keys(header.sections), ...unread, ...decommissioned],
    approvers: Object.keys({ ...approval.groups, ...approval.teams }),
  };
  network.addPlan(plan);
  expectNone((detail.agent !== agent || header.agent !== agent) && [`the agent of the plan is not ${agent}`]);
  trial.note(
    `  ${trial.nameOf(plan)}: devices [${plan.devices.join()}], writes [${plan.writes.join()}], approvers [${plan.approvers.join()}]`,
  );
  expectNone(planFaults(network, plan, predicted, { detail, header, sections }));
  return plan;
}
