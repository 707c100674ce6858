/** A service that leaves its configuration on the devices must not free values that its pool cannot see there. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { namesOf } from "../compile/device-results.ts";
import type { DesiredState } from "../desired-state.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { valueId } from "./holdings.ts";
import type { Pool, PoolBasis, PoolDiagnosticCode } from "./pool-types.ts";

const CODE: PoolDiagnosticCode = "pool-in-use";

export function keptValueErrors(
  { moves }: PoolBasis,
  pools: ReadonlyMap<string, Pool>,
  services: DesiredState["services"],
  explanations: readonly Explanation[],
): readonly Diagnostic[] {
  const taken = new Set(moves.flatMap(({ takes }) => takes.map(valueId)));
  const keeping = keepingServices(services, explanations);
  const isBlind = (pool: Pool | undefined): boolean => pool?.inUse.length === 0 && pool.allowExisting !== true;
  return moves
    .filter(({ service }) => keeping.has(service))
    .flatMap(({ service, frees }) => {
      const unseen = frees.filter((each) => !taken.has(valueId(each)) && isBlind(pools.get(each.pool)));
      return [...grouped(unseen, ({ pool }) => pool)].map(
        ([pool, values]): Diagnostic => ({
          code: CODE,
          severity: "error",
          message: `service ${service} would leave ${namesOf(values.map(({ value }) => value))} on its devices, and pool ${pool} could give that to a service on another device`,
          places: [{ kind: "field", path: service }],
          remedy: `give pool ${pool} inUse paths, or allowExisting: true if its values may be used twice`,
        }),
      );
    });
}

/** A single rule with `onRemove: keep` does not count. Services from before 0.31 keep their behaviour. */
function keepingServices(
  services: DesiredState["services"],
  explanations: readonly Explanation[],
): ReadonlySet<string> {
  const keeping = new Set<string>();
  for (const each of explanations) {
    if (each.kind !== "kept") continue;
    const details = services.get(each.service)?.details;
    const keepsAll =
      each.reason === "released" || (each.reason === "on-remove-keep" && details?.inputs?.onRemove === "keep");
    if (keepsAll && details?.isGuarded === true) keeping.add(each.service);
  }
  return keeping;
}
