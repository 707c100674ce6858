/** Reads the output of a show command with the regular expressions of a profile. */

export type Groups = Readonly<Record<string, string | undefined>>;

const REFUSAL =
  /^(?:% ?(?:Invalid|Unknown|Incomplete|Ambiguous|Permission)|.{0,20}uthorization (?:failed|denied)|\w+ is not running).*/mu;

export function refusalIn(output: string): string | undefined {
  return REFUSAL.exec(output)?.[0];
}

/** The named groups of each match, by line and then by pattern. */
export function groupsIn(output: string, patterns: readonly string[]): readonly Groups[] {
  const tests = patterns.map((each) => new RegExp(each, "u"));
  return output.split("\n").flatMap((line) => tests.flatMap<Groups>((test) => test.exec(line)?.groups ?? []));
}

/** Each match with the group `start` begins a record. */
export function recordsOf(found: readonly Groups[], start: string): readonly (readonly Groups[])[] {
  const records: Groups[][] = [];
  for (const groups of found) {
    if (groups[start] !== undefined) records.push([]);
    records.at(-1)?.push(groups);
  }
  return records;
}

export function valuesOf(found: readonly Groups[], name: string): readonly string[] {
  return found.flatMap((groups) => groups[name] ?? []);
}
