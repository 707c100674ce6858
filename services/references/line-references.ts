/** States the references of a CLI device as lines, and adds those that its dialect and roles know. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type CliState, lineAt, stateOf } from "../../codec/cli/predict/state.ts";
import { grouped } from "../../model/grouped.ts";
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { DataTree } from "../../model/tree.ts";
import { type PlacedLine, nestedText, pathOf, quotedLine } from "../../plan/cli/placed-lines.ts";
import type { MissingTarget } from "../../plan/cli/references.ts";
import { type Breakage, type BrokenReference, type Target, wordsOf } from "./breakage.ts";

export type LineFinder = (path: InstancePath) => PlacedLine | undefined;

/** Finds the line at a path, or the line whose value is there. Nothing on other devices. */
export function lineFinder(tree: DataTree): LineFinder {
  if (dialectOf(tree.schema) === undefined) return () => undefined;
  let state: CliState | undefined;
  return (path) => {
    state ??= stateOf(tree);
    return lineAt(state, path) ?? lineAt(state, path.slice(0, -1));
  };
}

/** For a node that is lost. */
export function nodeLabel(path: InstancePath, findLine: LineFinder): string {
  const line = findLine(path);
  return line === undefined ? wordsOf(path) : nestedText(line);
}

/** For a node that remains. */
export function nodeText(path: InstancePath, findLine: LineFinder): string {
  const line = findLine(path);
  return line === undefined ? wordsOf(path) : quotedLine(line);
}

/** A target that is `missing` has all its users together, each line once. */
export function withLineUsers(
  { references, unknown }: Omit<Breakage, "absent">,
  missing: readonly MissingTarget[],
  after: DataTree,
): Breakage {
  const findLine = lineFinder(after);
  const removals = missing.filter(({ removed }) => removed.length > 0);
  const byPath = new PathIndex<MissingTarget>();
  for (const each of removals) for (const path of each.removed) byPath.add(path, each);
  const removalOf = ({ definition }: Target): MissingTarget | undefined =>
    definition.flatMap((path) => [...byPath.atOrAbove(path), ...byPath.below(path)])[0];

  const byRemoval = new Map<MissingTarget, BrokenReference[]>(removals.map((each) => [each, []]));
  const others: BrokenReference[] = [];
  for (const reference of references) {
    const line = findLine(reference.from);
    const removal = removalOf(reference.target);
    const list = (removal && byRemoval.get(removal)) ?? others;
    list.push({ ...reference, line: line && quotedLine(line) });
  }
  return {
    references: [...others, ...[...byRemoval].flatMap(([removal, found]) => referencesTo(removal, found))],
    unknown: unknown.filter(({ target }) => removalOf(target) === undefined),
    absent: missing.filter(({ removed }) => removed.length === 0),
  };
}

/** The lines that the dialect knows come first. A resource that was `found` as a whole is among them. */
function referencesTo(missing: MissingTarget, found: readonly BrokenReference[]): BrokenReference[] {
  const { name, users, removed } = missing;
  const [to = []] = removed;
  const key = `${name} ${formatInstancePath(to)}`;
  const isOnlyCarried = missing.isOnlyCarried === true && found.length === 0;
  const target: Target = { key, kind: "reference", label: name, definition: removed, isLine: true, isOnlyCarried };
  const exact = found.filter(({ isWhole }) => isWhole !== true).map((each) => ({ ...each, target, user: undefined }));
  const byLine = grouped(exact, ({ line = "" }) => line);
  const known = users.map((user): BrokenReference => {
    const line = quotedLine(user);
    return byLine.get(line)?.[0] ?? { from: pathOf(user), to, kind: "soft", target, line, isWhole: true };
  });
  const listed = new Set(known.map(({ line }) => line));
  return [...known, ...exact.filter(({ line }) => !listed.has(line))];
}
