/** Decides whether the last green run of a campaign still holds. */
import { matches } from "./globs.ts";
import type { Repository } from "./repository.ts";

export interface Campaign {
  readonly name: string;
  readonly command: string;
  /** The files whose faults it is meant to find, and its own tests. */
  readonly judges: readonly string[];
  /** The dependencies whose behaviour it checks. */
  readonly packages?: readonly string[];
  /** It does not run with the others that are due. */
  readonly mustBeNamed?: true;
}

/** Undefined if the run at `commit` still holds for the working tree. */
export function reasonToRun(
  { judges, packages = [] }: Campaign,
  commit: string | undefined,
  repository: Repository,
): string | undefined {
  if (commit === undefined) return "no green run is recorded";
  if (!repository.hasCommit(commit)) return `this clone lacks the commit of its last green run, ${commit}`;
  const [then, now] = [dependenciesOf(repository, commit), dependenciesOf(repository)];
  const changed =
    packages.find((name) => then[name] !== now[name]) ??
    repository.changedSince(commit).find((path) => matches(path, judges));
  return changed && `${changed} has changed`;
}

function dependenciesOf(repository: Repository, commit?: string): Readonly<Record<string, string>> {
  return JSON.parse(repository.read("package.json", commit) ?? "{}").dependencies ?? {};
}
