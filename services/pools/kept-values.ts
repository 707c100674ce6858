/** A service that leaves its configuration on the devices must not free values that its pool cannot see there. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { namesOf } from "../compile/device-results.ts";
import type { DesiredState } from "../desired-state.ts";
import { valueId } from "./holdings.ts";
import type { Pool, PoolBasis, PoolDiagnosticCode } from "./pool-types.ts";

const CODE: PoolDiagnosticCode = "pool-in-use";

/** Services from before 0.31 keep their behaviour. */
export function keptValueErrors(
  { moves }: PoolBasis,
  pools: ReadonlyMap<string, Pool>,
  services: DesiredState["services"],
  keepers: readonly string[] = [],
): readonly Diagnostic[] {
  const taken = new Set(moves.flatMap(({ takes }) => takes.map(valueId)));
  const keeping = new Set(keepers);
  const isBlind = (pool: Pool | undefined): boolean => pool?.inUse.length === 0 && pool.allowExisting !== true;
  return moves
    .filter(({ service }) => keeping.has(service) && services.get(service)?.details?.isGuarded === true)
    .flatMap(({ service, frees }) => {
      const unseen = frees.filter((each) => !taken.has(valueId(each)) && isBlind(pools.get(each.pool)));
      return [...grouped(unseen, ({ pool }) => pool)].map(
        ([pool, values]): Diagnostic => ({
          code: CODE,
          severity: "error",
          message: `service ${service} may leave ${namesOf(values.map(({ value }) => value))} on its devices, and pool ${pool} could give that to a service on another device`,
          places: [{ kind: "field", path: service }],
          remedy: `give pool ${pool} inUse paths, or allowExisting: true if its values may be used twice`,
        }),
      );
    });
}
