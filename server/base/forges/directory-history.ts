/** Finds the commits that change a directory by its tree's hash. The forges' path filters can omit merge commits. */
import type { ForgeDriver, LoggedCommit } from "./driver.ts";
import { forgeError } from "./forge-error.ts";
import type { Forge } from "./forge.ts";

/** Each costs a request, once. */
const MAX_COMMITS = 1000;
const MAX_CACHED = 20_000;

export function directoryHistory(driver: ForgeDriver): Forge["commitsSince"] {
  const subtrees = new Map<string, string | undefined>();

  async function treeAt(commit: string, directory: string): Promise<string | undefined> {
    const names = directory.split("/");
    let tree: string | undefined = commit;
    for (const [depth, name] of names.entries()) {
      const key: string = `${tree}/${name}`;
      if (!subtrees.has(key)) {
        const found = await driver.entryHash({ commit, tree, path: names.slice(0, depth).join("/") }, name);
        if (subtrees.size >= MAX_CACHED) subtrees.clear();
        subtrees.set(key, found);
      }
      tree = subtrees.get(key);
      if (tree === undefined) break;
    }
    return tree;
  }

  async function changing(log: readonly LoggedCommit[], base: string, directory: string): Promise<LoggedCommit[]> {
    if (log.length > MAX_COMMITS)
      throw forgeError("incomplete", `${driver.service} has more than ${String(MAX_COMMITS)} commits since ${base}`);
    const trees = new Map<string, string | undefined>();
    for (const each of new Set([base, ...log.flatMap(({ commit, parents }) => [commit, ...parents])]))
      trees.set(each, await treeAt(each, directory));
    const differs = (commit: string) => (other: string) => trees.get(commit) !== trees.get(other);
    const found = log.filter(({ commit, parents }) =>
      parents.length === 0 ? trees.get(commit) !== undefined : parents.every(differs(commit)),
    );
    const start = startOf(log, base);
    if (found.length > 0 || !differs(start)(log[0]?.commit ?? start)) return found;
    // A merge can undo a change by keeping the directory of its older parent.
    return log.filter(({ commit, parents }) => differs(commit)(start) && parents.some(differs(commit)));
  }

  return async (base, head, directory) => {
    if (await driver.descendsFrom(base, head)) return [];
    const log = await driver.log(base, head);
    if (log[0]?.commit !== head)
      throw forgeError("incomplete", `${driver.service} listed the commits up to ${head} without it; try again`);
    return (directory === "." ? log : await changing(log, base, directory))
      .map(({ commit, message }) => ({ commit, title: message.replace(/[\r\n].*/su, "") }))
      .reverse();
  };
}

/** `base` if it is an ancestor; otherwise the commit at which the line of first parents leaves the log. */
function startOf(log: readonly LoggedCommit[], base: string): string {
  if (log.some(({ parents }) => parents.includes(base))) return base;
  const firstParents = new Map(log.map(({ commit, parents }) => [commit, parents[0]]));
  return log.reduce((commit) => firstParents.get(commit) ?? commit, log[0]?.commit ?? base);
}
