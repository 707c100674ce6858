/** Which service holds which value. */
import type { ServiceState } from "../desired-state.ts";
import type { Allocation } from "../instance-details.ts";

export type Holder = Pick<ServiceState, "name" | "details">;

export interface Holding extends Allocation {
  readonly service: string;
}

export function holdingsOf(services: Iterable<Holder>): readonly Holding[] {
  return [...services].flatMap(({ name, details }) =>
    (details?.allocations ?? []).map((each) => ({ service: name, ...each })),
  );
}

/** Equal for the same value of the same pool. */
export function valueId({ pool, value }: Pick<Allocation, "pool" | "value">): string {
  return `${pool} ${value}`;
}
