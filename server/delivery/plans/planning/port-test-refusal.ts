/** Checks the port of a device test against the running configuration, also when its plan is refreshed. */
import { networkOf } from "../../../../plan/cli/roles/network.ts";
import { changeProblem, portProblem, portRefusal } from "../../../../plan/device-test/spare-port.ts";
import type { PlanSection } from "../../../../plan/documents/plan-document.ts";
import { stateFor } from "../../../../services/put/narrow-state.ts";
import { desiredNow } from "../../../inventory/devices/current-desired.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { loadSectionBase } from "../../../inventory/transactions/section-base.ts";

export async function portTestRefusal(
  context: ServerContext,
  section: PlanSection,
  port: string,
): Promise<string | undefined> {
  const schema = await context.schemaOf(section.moduleSet);
  const { profile, planned, expected } = await loadSectionBase(context.read, schema, section);
  const { roles = {} } = profile;
  const before = networkOf(roles, planned).ports.get(port);
  if (before === undefined) return portRefusal(section.name, port, "the running configuration does not have it");
  const { devices } = await stateFor(await desiredNow(context.store), [section.device], []);
  const problem =
    portProblem(before, devices.get(section.device)?.links ?? []) ??
    changeProblem(networkOf(roles, expected).ports.get(port), section.operations) ??
    section.cli?.unsure[0];
  return problem && portRefusal(section.name, port, problem);
}
