/** The locks that keep a revision body valid from its last check until its commit. */
import type { RevisionBody } from "../../../services/desired-state.ts";

/**
 * Covers everything that the commit checks, with one exception: a device on which the body only evaluates the status
 * of a service. `rebaseStatuses` takes over changes of such a device, so it stays free for other plans.
 */
export function revisionLocks(body: RevisionBody): readonly string[] {
  const { basis, removedDefinitions = [], removedDevices = [] } = body;
  const puts = body.services.filter((write) => write.kind === "put");
  const devices = [...body.devices.map(({ device }) => device), ...removedDevices];
  const services = [...body.services, ...basis.services].map(({ name }) => name);
  const statuses = body.statuses.map(({ service }) => service);
  const definitions = [...body.definitions, ...basis.definitions, ...puts.map(({ definition }) => definition)];
  // A target on which a service has no output is outside the basis, but must not be decommissioned meanwhile.
  const known = new Set([...devices, ...basis.devices.map(({ device }) => device)]);
  const idleTargets = puts.flatMap(({ targets }) => targets).filter((device) => !known.has(device));
  return [
    ...devices.map((device) => `device/${device}`),
    ...[...services, ...statuses].map((name) => `instance/${name}`),
    ...[...definitions.map(({ name }) => name), ...removedDefinitions].map((name) => `definition/${name}`),
    ...[...idleTargets, ...removedDevices].map((device) => `target/${device}`),
  ];
}
