/** Ranges and inheritance multiply: a small inventory can give each of many hosts many variables. */
import type { Variable } from "../../model/device-metadata.ts";
import { INVENTORY_VALUES, countText } from "../../model/input-limits.ts";
import type { Vars } from "../../model/inventory/variables.ts";
import { invalidInventory } from "./host.ts";

const CHARACTERS_A_VALUE = 100;

export class ValueBudget {
  #spent = 0;

  /** Call it before the work. Throws CliError. */
  spend(source: string, values: number): void {
    this.#spent += values;
    if (this.#spent <= INVENTORY_VALUES) return;
    throw invalidInventory(
      source,
      `more than ${countText(INVENTORY_VALUES)} values with ranges and inherited variables, the limit for an inventory`,
      "each host counts its groups' variables; remove large variables that Tenure does not need, or split the inventory",
    );
  }
}

/** A long string or path counts as several values, since each is searched for secrets. */
export function valuesIn(value: Variable | Vars | undefined, pathLength = 0): number {
  const own = 1 + Math.floor((pathLength + (typeof value === "string" ? value.length : 0)) / CHARACTERS_A_VALUE);
  if (typeof value !== "object") return own;
  return Object.entries(value).reduce((sum, [name, each]) => sum + valuesIn(each, pathLength + name.length), own);
}

/** The values in all layers of a host. */
export function valuesInLayers(layers: readonly (Vars | undefined)[]): number {
  return layers.reduce((sum, layer) => sum + valuesIn(layer) - 1, 0);
}
