/** The lines to remove and to set between two configurations, in an order that a device accepts. */
import { type Pattern, UNMATCHED, idOf, needsChild } from "../../codec/cli/pattern.ts";
import {
  type Statement,
  bodyOf,
  inPatternOrder,
  keysIn,
  negation,
  ownText,
  statementsIn,
} from "../../codec/cli/statements.ts";
import type { InstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { type Children, type DataNode, childrenIn, nodeKey, segmentOf } from "../../model/tree.ts";
import { isPermanent } from "./permanent-blocks.ts";
import { displayValue } from "../../model/value.ts";

export interface LineEdit extends Statement {
  readonly action: "remove" | "set";
  /** Why the lines around it rule it out. */
  readonly problem?: string | undefined;
  /** The blocks and groups around it, outermost first. */
  readonly above: readonly Statement[];
  /** What the device has in its place when it is set. */
  readonly old?: DataNode | undefined;
}

interface Sides {
  readonly above: readonly Statement[];
  readonly pattern: Pattern;
  readonly before: Children;
  readonly after: Children;
}

/** What the device loses on the way, by path: equal lines of different blocks may be one object. */
type Gone = PathIndex<true>;

/** For each top-level pattern, removals come before additions. Objects that others refer to (`%late`) are removed last. */
export function lineEdits(root: Pattern, before: Children, after: Children): readonly LineEdit[] {
  const top = { above: [], pattern: root, before, after };
  const gone: Gone = new PathIndex();
  const edits = [...removals(top, gone), ...additions(top, gone)];
  const startOf = (edit: LineEdit): string => ownText(edit).split(" ", Number(edit.pattern.has.late)).join(" ");
  const added = new Set(edits.filter(({ action }) => action === "set").map(startOf));
  const rankOf = (edit: LineEdit): number => {
    const { pattern, node } = edit.above[0] ?? edit;
    // A port or session comes up, and a trunk loses its list, only after the other lines are in place.
    const opens = edit.pattern.name === "shutdown" || edit.pattern.kind === "numbers";
    if (edit.action === "remove" && opens && isKept(edit, after)) return pattern.rank + 0.5;
    const isLate = pattern.has.late !== undefined && !after.has(nodeKey(node));
    return isLate && (pattern.has.late === true || !added.has(startOf(edit))) ? root.children.size : pattern.rank;
  };
  return edits.sort((a, b) => rankOf(a) - rankOf(b));
}

function pathOf(above: readonly Statement[], line: Statement): InstancePath {
  return [...above, line].map(({ node }) => segmentOf(node));
}

function isKept({ above }: LineEdit, after: Children): boolean {
  return above.reduce((children, { node }) => childrenIn(children.get(nodeKey(node))), after).size > 0;
}

/** Adds to `gone` the nodes that the device loses on the way. */
function* removals(sides: Sides, gone: Gone): Iterable<LineEdit> {
  for (const path of erased(sides)) gone.add(path, true);
  // A neighbor goes before the blocks that hold its policies.
  const isLater = ({ pattern }: Statement): number =>
    Number(pattern.kind === "leaf" || pattern.has.erases === undefined);
  for (const old of [...changed(sides.pattern, sides.before, sides.after)]
    .reverse()
    .sort((a, b) => isLater(a) - isLater(b))) {
    const path = pathOf(sides.above, old);
    if (gone.at(path).length > 0) continue;
    const next = sides.after.get(nodeKey(old.node));
    const isEmptied = old.pattern.has.remove === undefined && (needsChild(old.pattern) || isPermanent(old));
    if (mustGo(old, next) && !isEmptied) {
      gone.add(path, true);
      yield {
        ...old,
        action: "remove",
        above: sides.above,
        problem: membersProblem(old, sides) ?? leftoverProblem(old, sides),
      };
    } else yield* removals(within(sides, old, old.node, next), gone);
  }
}

function* additions(sides: Sides, gone: Gone): Iterable<LineEdit> {
  const { above, pattern, before, after } = sides;
  // An unchanged line may have been erased by another line.
  const statements = changed(pattern, after, before, (line) => gone.overlaps(pathOf(above, line)));
  yield* misplaced(sides);
  for (const next of statements) {
    const isGone = gone.at(pathOf(above, next)).length > 0;
    const old = isGone ? undefined : before.get(nodeKey(next.node));
    if (!needsChild(next.pattern) && differs(next, old))
      yield { ...next, action: "set", above, old, problem: oppositeProblem(next, sides) };
    yield* additions(within(sides, next, old, next.node), gone);
  }
}

/** A peer group takes its members with it. */
function membersProblem({ pattern, node }: Statement, sides: Sides): string | undefined {
  if (pattern.has.members === undefined) return undefined;
  const isMember = (each: DataNode | undefined): boolean => {
    const leaf = childrenIn(each).get(idOf(String(pattern.has.members)));
    return leaf?.kind === "leaf" && displayValue(leaf.value) === keysIn(node)[0];
  };
  const member = [...sides.before].find(([key, each]) => isMember(each) && isMember(sides.after.get(key)))?.[1];
  return (
    member &&
    `the change removes the group, and with it the member ${keysIn(member).join(" ")}; move its members to a new group`
  );
}

/** The device erases a removed neighbor in the address families too. */
function leftoverProblem(old: Statement, { pattern, after }: Sides): string | undefined {
  const key = nodeKey(old.node);
  if (old.pattern.kind === "leaf" || old.pattern.has.erases === undefined || after.has(key)) return undefined;
  const block = erasable(old, statementsIn(pattern, after)).find(({ node }) => childrenIn(node).has(key));
  return block && `it still has lines under ${ownText(block)}; write no ${ownText(old)} there too`;
}

function oppositeProblem(next: Statement, { after }: Sides): string | undefined {
  const { pattern, node } = next;
  if (pattern.name !== UNMATCHED || node.kind !== "entry") return undefined;
  const opposite = negation(ownText(next));
  const keys = node.keys.map((key) => ({ ...key, text: opposite }));
  return after.has(nodeKey({ ...node, keys })) ? `it would remove the line ${opposite}; delete that line` : undefined;
}

function erasable(cause: Statement, siblings: readonly Statement[]): readonly Statement[] {
  const starts = String(cause.pattern.has.erases).split(",");
  return siblings.filter((each) =>
    starts.some((start) => start === each.pattern.name || `${ownText(each)} `.startsWith(`${start} `)),
  );
}

function changed(
  parent: Pattern,
  own: Children,
  other: Children,
  also?: (line: Statement) => boolean,
): readonly Statement[] {
  return inPatternOrder(
    statementsIn(parent, own).filter((line) => other.get(nodeKey(line.node)) !== line.node || also?.(line)),
  );
}

function within(
  { above }: Sides,
  statement: Statement,
  before: DataNode | undefined,
  after: DataNode | undefined,
): Sides {
  return {
    above: [...above, statement],
    pattern: statement.pattern,
    before: childrenIn(before),
    after: childrenIn(after),
  };
}

function differs(own: Statement, node: DataNode | undefined): boolean {
  if (node === own.node) return false;
  return node === undefined || ownText(own) !== ownText({ ...own, node }) || bodyOf(own.node) !== bodyOf(node);
}

/** A group goes with a line that defines it, and is then written again. */
function mustGo(old: Statement, next: DataNode | undefined): boolean {
  if (next === undefined || (old.pattern.has.unset !== undefined && differs(old, next))) return true;
  return statementsIn(old.pattern, childrenIn(old.node)).some(
    (child) => child.pattern.has.defines !== undefined && mustGo(child, childrenIn(next).get(nodeKey(child.node))),
  );
}

/** A changed leaf erases the lines that start with the given words. A removed group erases its namesakes in those blocks. */
function* erased({ above, pattern, before, after }: Sides): Iterable<InstancePath> {
  const present = statementsIn(pattern, before);
  for (const [own, other] of [
    [before, after],
    [after, before],
  ] as const) {
    for (const cause of statementsIn(pattern, own).filter((each) => each.pattern.has.erases !== undefined)) {
      const [key, isLeaf] = [nodeKey(cause.node), cause.pattern.kind === "leaf"];
      if (!(isLeaf ? differs(cause, other.get(key)) : own === before && mustGo(cause, other.get(key)))) continue;
      yield* erasable(cause, present).map((each) => (isLeaf ? pathOf(above, each) : pathOf([...above, each], cause)));
    }
  }
}

function misplaced({ above, pattern, before, after }: Sides): readonly LineEdit[] {
  if (before === after || pattern.children.get(UNMATCHED)?.isOrdered !== true) return [];
  const ordered = (children: Children): readonly Statement[] =>
    statementsIn(pattern, children).filter((each) => each.pattern.isOrdered);
  const kept = ordered(before)
    .map(({ node }) => nodeKey(node))
    .filter((key) => after.has(key));
  const first = ordered(after).find(({ node }, at) => at < kept.length && kept[at] !== nodeKey(node));
  return first === undefined
    ? []
    : [
        {
          ...first,
          action: "set",
          above,
          problem: "the device would put it at the end of its block; use sequence numbers, or a new list",
        },
      ];
}
