/** Turns a step into a request, with the files, plans and revisions that the model has at that moment. */
import { edited } from "./files.ts";
import type { Network } from "./network.ts";
import type { Ask, Plan } from "./plan.ts";
import { valueAt } from "./notation.ts";
import { SYNCED } from "./reference.ts";
import type { Request } from "./steps.ts";
import { type Table, deviceOf } from "./tables.ts";

/** The states of the plans that each step chooses from. */
const STATES: Table<readonly string[]> = {
  approve: ["waiting"],
  release: ["held"],
  cancel: ["held"],
  retry: ["aborted", "partial"],
  revert: ["applied", "partial"],
  "refresh-plan": ["waiting", "held", "stale", "aborted", "partial"],
};

const picked = <T>(list: readonly T[], pick: number): T | undefined => list.at(-1 - (pick % list.length));

export function pickedPlan(
  { plans, holds }: Network,
  { kind, pick }: { readonly kind: string; readonly pick: number },
): Plan | undefined {
  if (kind === "lift") return picked(holds.plans, pick);
  return picked(
    plans.filter(({ state }) => STATES[kind]!.includes(state)),
    pick,
  );
}

function putOf(network: Network, step: Extract<Request, { kind: "put" }>): Ask {
  if (step.of === "document") {
    const { instance } = network.desired.services[network.nameOf(step.service)]!;
    return { kind: "put", instances: [edited(instance, step.edit)] };
  }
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

export function askOf(network: Network, step: Request): Ask {
  switch (step.kind) {
    case "put":
      return putOf(network, step);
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
    case "negate":
      return { kind: step.kind, servers: step.servers };
    case "rollback":
      return { kind: step.kind, revision: picked([...network.revisions.keys()].slice(0, -1), step.pick)! };
    case "revert":
      return { kind: step.kind, plan: pickedPlan(network, step)! };
    case "enforce":
      return { kind: step.kind, devices: [step.device] };
    case "accept":
      return { kind: step.kind, device: deviceOf(step.place) };
    case "refresh-plan": {
      const plan = pickedPlan(network, step)!;
      const devices = plan.devices.filter((device) => !plan.applied.has(device) && device !== network.decommissioned);
      if (plan.ask.kind === "enforce") return { ...plan.ask, devices };
      return plan.committed === undefined ? plan.ask : { kind: "enforce", devices, completes: plan };
    }
  }
}
