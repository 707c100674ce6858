/** What the parts of a sequence share: the product, the reference model and the transcript. */
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import { Network } from "./network.ts";
import type { Plan } from "./plan.ts";
import type { Product } from "./product.ts";
import type { Table } from "./tables.ts";

export class Trial {
  readonly network = new Network();
  readonly product: Product;
  /** What was done and what came of it. */
  readonly transcript: string[] = [];
  /** The product's revision at the last comparison, and each device's desired configuration in it. */
  revision = 0;
  desiredXml: Table<string> = {};
  /** Whether `tenure check` has run since the last comparison. */
  isChecked = true;
  /** Such as `p-7k2m4xqa on core`, with the id of the change. */
  readonly appliedWrites: string[] = [];

  constructor(product: Product) {
    this.product = product;
  }

  note(line: string): void {
    this.transcript.push(line);
  }

  noteApplied({ change }: PlanDetail, devices: readonly string[]): void {
    this.appliedWrites.push(...devices.map((device) => `${change?.id} on ${device}`));
  }

  nameOf(plan: Plan): string {
    return `plan ${this.network.plans.indexOf(plan) + 1}`;
  }
}

/** Fails the sequence with all the given faults, if there are any. */
export function expectNone(...faults: readonly (Iterable<string> | false)[]): void {
  const all = faults.flatMap((each) => (each === false ? [] : [...each]));
  if (all.length > 0) throw new Error(all.join("\n"));
}
