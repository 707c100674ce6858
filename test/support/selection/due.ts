/** Decides whether the last green run of a campaign still holds. */
import { matches } from "./globs.ts";
import type { Repository } from "./repository.ts";
import { type Area, changedAreas } from "./select.ts";

export interface Campaign {
  readonly name: string;
  readonly command: string;
  readonly areas: readonly string[];
  /** Further files that it depends on, such as its own tests. */
  readonly paths: readonly string[];
}

/** Undefined if the run at `commit` still holds for the working tree. */
export function reasonToRun(
  campaign: Campaign,
  commit: string | undefined,
  { areas, repository }: { readonly areas: readonly Area[]; readonly repository: Repository },
): string | undefined {
  if (commit === undefined) return "no green run is recorded";
  if (!repository.hasCommit(commit)) return `this clone lacks the commit of its last green run, ${commit}`;
  if (dependenciesOf(repository, commit) !== dependenciesOf(repository)) return "a dependency has changed";
  const changed = repository.changedSince(commit);
  const own = areas.filter(({ name }) => campaign.areas.includes(name));
  const [inArea] = changedAreas(own, changed).values();
  const path = inArea ?? changed.find((each) => matches(each, campaign.paths));
  return path && `${path} has changed`;
}

function dependenciesOf(repository: Repository, commit?: string): string {
  return JSON.stringify(JSON.parse(repository.read("package.json", commit) ?? "{}").dependencies);
}
