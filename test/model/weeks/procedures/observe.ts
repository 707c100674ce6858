/** Reads what the devices committed, and what the product says of a procedure. */
import type { PlanDetail } from "../../../../contract/api/plans/views.ts";
import type { PlanHeader } from "../../../../plan/documents/plan-document.ts";
import type { Simulator } from "../../../../simulator/simulator.ts";
import { nodesIn } from "../../notation.ts";
import type { Product } from "../../product.ts";
import { type Table, deviceOf, differing } from "../../tables.ts";
import { lineWrite, reviewOf, workflowsOf } from "../observe.ts";
import type { Report } from "./laws.ts";
import { type Action, LEAF, type ReviewedWrite, type Write } from "./reference.ts";

/** Of the three changes of a round, and of their ways back. */
const ACTIONS: readonly (readonly [Action, Action])[] = [
  ["drain", "undrain"],
  ["change", "revert"],
  ["undrain", "drain"],
];

/** Since `clearLogs`, in the order of time. The CLI device's log has no times, so it shares no procedure with the others. */
export function commitsTo({ devices, cli }: Product, before: Table<string>): Write[] {
  const commits = Object.entries(devices).flatMap(([name, device]) => commitsOf(name, device, before));
  return [...commits.sort((a, b) => a.at - b.at), ...cli.edits().map(lineWrite)];
}

function commitsOf(name: string, device: Simulator, before: Table<string>): (Write & { readonly at: number })[] {
  let last = Object.fromEntries(Object.entries(before).filter(([place]) => deviceOf(place) === name));
  return device.events().flatMap(({ at, running }) => {
    const nodes = nodesIn(name, running);
    const places = differing(last, nodes);
    last = nodes;
    return places.map((place) => ({ at, place, value: nodes[place] }));
  });
}

/** The writes of each step and of its way back, as the approver saw them. */
export async function reviewedWrites(product: Product, digest: string): Promise<ReviewedWrite[]> {
  const { procedure } = await product.api.get<PlanHeader>(`/documents/${digest}`);
  const writes: ReviewedWrite[] = [];
  for (const { steps } of procedure!.rounds) {
    const headers = steps.flatMap((step) => (step.kind === "change" ? [step.plan, step.back!] : []));
    for (const [index, action] of ACTIONS.flat().entries()) {
      const shown = await reviewOf(product, headers[index]!);
      writes.push(...Object.entries(shown).map(([place, text]) => ({ action, place, text })));
    }
  }
  return writes;
}

export function reportOf(product: Product, detail: PlanDetail): Report {
  const { state, reason, procedure, change } = detail;
  const { finished = [], notStarted = [], inEffect = [], steps = [] } = procedure ?? {};
  const present = steps.find((step) => step.state === "waiting" || step.state === "running");
  return {
    state,
    reason,
    missingWorkflows: workflowsOf(change!.id, change!.status, [detail]).filter((id) => !product.hasRunningWorkflow(id)),
    finished,
    notStarted,
    inEffect: inEffect.flatMap(({ devices, isTemporary }) =>
      devices.map((device) => `${device} ${isTemporary ? LEAF.drain : LEAF.change}`),
    ),
    waitsFor: present && causeOfPause(present.state === "waiting", present.plan !== undefined),
  };
}

function causeOfPause(needsPerson: boolean, hasPlan: boolean): Report["waitsFor"] {
  if (hasPlan) return needsPerson ? "review" : undefined;
  return needsPerson ? "confirm" : "wait";
}
