/** Makes a revision body independent of the devices that it does not write. */
import { compareText } from "../../model/compare-text.ts";
import type { DesiredState, RevisionBody, StatusWrite } from "../desired-state.ts";
import { reasonsIn } from "../status.ts";
import { linkedNode } from "./link-index.ts";

/**
 * A status covers all targets of its service, so a body that writes one also depends on devices that it leaves
 * unchanged. Each inconsistency belongs to one device, so those of the other devices can be taken from `state`.
 *
 * Example: a service targets r1 and r3, and the body overrides it on r1. Meanwhile an import has found it contradicted on r3.
 *
 *     body:   [overridden on r1]                        basis: r1, r3
 *     state:  [contradicted on r3]
 *     result: [overridden on r1, contradicted on r3]    basis: r1
 */
export function rebaseStatuses(body: RevisionBody, state: Pick<DesiredState, "services">): RevisionBody {
  const written = new Set(body.devices.map(({ device }) => device));
  const planned = new Map(body.statuses.map(({ service, status }) => [service, status]));
  // A put without a status would make its service consistent on all targets.
  const puts = body.services.filter(({ kind }) => kind === "put").map(({ name }) => name);
  const services = [...new Set([...planned.keys(), ...puts])].sort(compareText);
  const statuses = services.map((service): StatusWrite => {
    const own = reasonsIn(planned.get(service)).filter(({ device }) => written.has(device));
    const others = reasonsIn(state.services.get(service)?.status).filter(({ device }) => !written.has(device));
    const because = [...own, ...others].sort((a, b) => compareText(linkedNode(a), linkedNode(b)));
    return { service, status: because.length === 0 ? { kind: "consistent" } : { kind: "inconsistent", because } };
  });
  const devices = body.basis.devices.filter(({ device }) => written.has(device));
  return { ...body, statuses, basis: { ...body.basis, devices } };
}
