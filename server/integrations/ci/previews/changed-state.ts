/** Which changes of desired state alter the plan of a pull request. Another pull request's unrelated files do not. */
import { isAtOrBelow } from "../../../../model/path.ts";
import type { DesiredState, RevisionBasis, RevisionBody, ServiceState } from "../../../../services/desired-state.ts";
import { type PresentInputs, outdatedReasons } from "../../../../services/inputs/outdated.ts";
import { instanceDifferences, instancesEqual } from "../../../../services/ownership/instance-differences.ts";
import { POOL_PREFIX } from "../../../../services/pools/extent.ts";
import { holdingsOf, valueId } from "../../../../services/pools/holdings.ts";
import { changesDevice, effectiveWrites } from "../../../base/stored/plan-scope.ts";

type Services = DesiredState["services"];

/** A put of a directory rests on all its services. This keeps the paths that it writes. */
export function writtenBasis({ basis, devices }: RevisionBody): RevisionBasis {
  const written = new Map(
    devices.filter(changesDevice).map(({ device, put, remove, putLinks, removeLinks }) => {
      const nodes = [...put.map(({ item }) => item), ...putLinks, ...removeLinks];
      return [device, new Set([...nodes.map(({ path }) => path), ...remove])];
    }),
  );
  return {
    ...basis,
    services: [],
    devices: basis.devices.flatMap((each) => {
      const paths = written.get(each.device);
      return paths === undefined ? [] : { ...each, touched: each.touched.filter(({ path }) => paths.has(path)) };
    }),
  };
}

/** The services that the body writes or redefines, and the pool values that it could now get instead. */
export function changedInputs(body: RevisionBody, then: Services, now: Services): readonly string[] {
  const written = new Set(effectiveWrites(body, then).services.map(({ name }) => name));
  const redefined = new Set(body.definitions.map(({ name }) => name).filter((name) => !name.startsWith(POOL_PREFIX)));
  const services = changedServices(then, now, instancesEqual).filter(
    ({ name, definition, details }) =>
      written.has(name) || [definition, ...(details?.documents ?? [])].some((used) => redefined.has(used.name)),
  );
  const pools = new Set(body.basis.pools?.moves.flatMap(({ takes }) => takes.map(({ pool }) => pool)));
  const held = new Set(holdingsOf(now.values()).map(valueId));
  const freed = holdingsOf(then.values()).filter((each) => pools.has(each.pool) && !held.has(valueId(each)));
  return [
    ...services.map(({ name }) => `service ${name} was changed`),
    ...freed.map(({ value, pool }) => `${value} of pool ${pool} became free`),
  ];
}

/** The comment does not show these newer puts, which the merge would list or replace. */
export function changedOutsideGit(origin: string, then: Services, now: Services): readonly string[] {
  const own = (all: Services): Services => new Map([...all].filter(([, each]) => isFrom(origin, each)));
  return changedServices(own(then), own(now), (a, b) => instanceDifferences(a, b).length === 0).map(
    ({ name }) => `service ${name} was changed outside Git`,
  );
}

/** A put compiles each service of its origin again if its targets, or the labels and variables that it read, have changed. */
export function changedInventory(
  origin: string,
  body: RevisionBody | undefined,
  now: Services,
  present: PresentInputs,
): readonly string[] {
  const writes = body?.services ?? [];
  const written = new Set(writes.map(({ name }) => name));
  const kept = [...now.values()].filter((each) => isFrom(origin, each) && !written.has(each.name));
  return [...writes.filter((each) => each.kind === "put"), ...kept]
    .filter(({ name }) => now.get(name)?.paused !== true)
    .flatMap((service) =>
      outdatedReasons(service, present)
        .filter(({ kind, devices }) => devices !== undefined && kind !== "family")
        .map(({ message }) => `service ${service.name}: ${message}`),
    );
}

function isFrom(origin: string, { details }: ServiceState): boolean {
  return details?.origin !== undefined && isAtOrBelow(details.origin, origin);
}

function changedServices(
  then: Services,
  now: Services,
  isSame: (before: ServiceState, after: ServiceState) => boolean,
): readonly ServiceState[] {
  return [...new Map([...then, ...now]).values()].filter(({ name }) => {
    const [before, after] = [then.get(name), now.get(name)];
    return !before || !after || (before.revision !== after.revision && !isSame(before, after));
  });
}

export function changedAllocations(
  earlier: RevisionBody | undefined,
  later: RevisionBody | undefined,
): readonly string[] {
  const taken = (body: RevisionBody | undefined): ReturnType<typeof holdingsOf> =>
    (body?.basis.pools?.moves ?? []).flatMap(({ service, takes }) => takes.map((each) => ({ service, ...each })));
  const before = new Map(
    taken(earlier).map(({ service, pool, key, value }) => [JSON.stringify([service, pool, key]), value]),
  );
  return taken(later).flatMap(({ service, pool, key, value }) => {
    const old = before.get(JSON.stringify([service, pool, key])) ?? value;
    return old === value ? [] : `service ${service} now gets ${value} of pool ${pool} instead of ${old}`;
  });
}
