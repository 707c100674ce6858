/** Names for temporary filters. */
import { type FilterName, filterId } from "../policy/policy-lines.ts";
import type { Script } from "./script.ts";

export function freeName(script: Script, { name, source }: Pick<FilterName, "name" | "source">): string {
  for (let count = 1; ; count += 1) {
    const candidate = `${name}-tenure-tmp${count === 1 ? "" : String(count)}`;
    if (!isNameTaken(script, { name: candidate, source })) return candidate;
  }
}

export function isNameTaken({ judge }: Script, { name, source }: Pick<FilterName, "name" | "source">): boolean {
  const id = filterId(source, name);
  return [judge.old, judge.now, judge.goal].some(({ filters }) => filters.has(id) || filters.usersOf(id).length > 0);
}
