/** The desired state that a pull writes down: the present one, or the one after a load that is not made. */
import type { PullRequest } from "../../../contract/api/pulls/routes.ts";
import { ok } from "../../../model/diagnostic.ts";
import type { DeviceWrites, RevisionBody } from "../../../services/desired-state.ts";
import type { Load } from "../../../services/pull/contradicted-edits.ts";
import type { Goal } from "../../../services/pull/pull-sources.ts";
import { written } from "../../../services/put/memory/state-after.ts";
import { storeEdit } from "../../base/stored/stored-edit.ts";
import { compileStoredEdit } from "../../delivery/changes/edit.ts";
import { resolveEdit } from "../../delivery/changes/edit-devices.ts";
import { fileEdits } from "../../intent/services/overrides/file-edits.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { unlessRefused } from "./unless-refused.ts";

export interface CompiledLoad extends Load {
  readonly devices: readonly string[];
  readonly statuses: RevisionBody["statuses"];
  readonly warnings: readonly string[];
}

export function presentGoal(context: ServerContext, services: Goal["services"], targetOf: Goal["targetOf"]): Goal {
  return { services, targetOf, searchEdits: (service) => fileEdits(context, service) };
}

export async function compileLoad(
  context: ServerContext,
  { devices: given, ...load }: NonNullable<PullRequest["load"]>,
  actor: string,
): Promise<CompiledLoad> {
  const resolved = await resolveEdit(context.store, given, { kind: "load", ...load, refusesUnmatched: true });
  const devices = resolved.ids;
  const edit = await storeEdit(context.store, devices, resolved.edit);
  const { proposal, warnings = [], terms } = await compileStoredEdit(context, edit, { actor });
  const notices = (terms?.notices ?? []).map(({ text }) => text);
  return {
    devices,
    statuses: proposal.body.statuses,
    writes: proposal.body.devices,
    writesTo: (supposed) =>
      unlessRefused(async () => {
        const trial = await compileStoredEdit(context, edit, { actor }, supposed);
        return ok(trial.proposal.body.devices);
      }),
    warnings: [...warnings.map(({ name, message }) => `${name}: ${message}`), ...notices],
  };
}

export function goalAfter(context: ServerContext, present: Goal, load: CompiledLoad, revision: number): Goal {
  const statuses = new Map(load.statuses.map(({ service, status }) => [service, status]));
  const writes = new Map<string, DeviceWrites>(load.writes.map((each) => [each.device, each]));
  return {
    services: present.services.map((each) => ({ ...each, status: statuses.get(each.name) ?? each.status })),
    targetOf: async (id) => {
      const target = await present.targetOf(id);
      const own = writes.get(id);
      return target && own ? { ...target, desired: written(target.desired, own, revision + 1) } : target;
    },
    searchEdits: (service) => fileEdits(context, service, load.writes),
  };
}
