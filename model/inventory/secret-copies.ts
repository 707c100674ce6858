/** Finds the passwords of a host in its other values. */
import { getOrCreate } from "../grouped.ts";

/** A shorter password is looked for only as a whole value, and only on its own host. */
export const DISTINCTIVE_LENGTH = 8;

/** The passwords are indexed by their start, so that a test does not take longer with their number. */
export function copyTest(secrets: readonly string[]): (text: string) => boolean {
  const all = new Set(secrets);
  const lengths = new Map<string, Set<number>>();
  for (const each of secrets.filter(({ length }) => length >= DISTINCTIVE_LENGTH))
    getOrCreate(lengths, each.slice(0, DISTINCTIVE_LENGTH), () => new Set<number>()).add(each.length);
  return (text) => {
    for (let at = 0; lengths.size > 0 && at + DISTINCTIVE_LENGTH <= text.length; at += 1)
      for (const length of lengths.get(text.slice(at, at + DISTINCTIVE_LENGTH)) ?? [])
        if (at + length <= text.length && all.has(text.slice(at, at + length))) return true;
    return all.has(text);
  };
}
