/** Parses addresses within a budget. A rule compares each entry of an ACL with the same few prefixes. */
import { getOrCreate } from "../../model/grouped.ts";
import { type Prefix, parseAddressOrPrefix } from "../addresses/address.ts";
import type { WorkBudget } from "./work-budget.ts";

const PARSE_STEPS = 170;
const KEPT = 4_096;

/** Each budget has its own, so that a cost does not depend on other requests. */
const parsed = new WeakMap<WorkBudget, Map<string, Prefix>>();

/** Throws `BudgetSpentError`. */
export function addressWithin(work: WorkBudget, text: string): Prefix | undefined {
  const own = getOrCreate(parsed, work, () => new Map<string, Prefix>());
  const known = own.get(text);
  if (known !== undefined) return known;
  work.spend(PARSE_STEPS);
  const address = parseAddressOrPrefix(text);
  if (own.size >= KEPT) own.clear();
  if (address !== undefined) own.set(text, address);
  return address;
}
