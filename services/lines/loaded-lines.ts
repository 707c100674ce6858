/** Configuration text for `tenure load`. A negated line deletes its node. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { treeOfLines } from "../../codec/cli/read-lines.ts";
import { CliTextError, type Line, located, splitLines } from "../../codec/cli/split-lines.ts";
import type { Result } from "../../model/diagnostic.ts";
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { type DataNode, type DataTree, walkNode } from "../../model/tree.ts";
import { plainLines } from "./line-template.ts";
import { type Place, UNINDENTED, placeLine, unindented } from "./line-yields.ts";
import type { Schema } from "../../model/schema.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { sameText } from "../../model/value.ts";
import { UNMATCHED } from "../../codec/cli/pattern.ts";

export interface LoadedLines {
  readonly tree: DataTree;
  /** Subtrees in which everything that the text lacks is deleted. */
  readonly clear: readonly string[];
}

export function loadedLines(
  dialect: Dialect,
  { name, text }: { readonly name: string; readonly text: string },
  { schema, desired }: { readonly schema: Schema; readonly desired: DesiredDevice },
): Result<LoadedLines> {
  const clear = new Set<string>();
  const absent = new Map<string, boolean>();
  const hasOtherValue = ({ path, node }: { readonly path: InstancePath; readonly node: DataNode }): boolean => {
    const item = desired.items.get(formatInstancePath(path))?.item;
    return (
      node.kind === "leaf-list-entry" ||
      (node.kind === "leaf" && item?.kind === "leaf" && !sameText(item.value, node.value))
    );
  };
  /** `no` before an unmatched line that the device has states its absence. */
  const placedAt = (place: Place, line: Line): ReturnType<typeof placeLine> => {
    const forms = plainLines(name, [line, { ...line, text: line.text.replace(/^no\s+/u, "") }]);
    const [own, positive] = forms.map((each) => placeLine(place, each));
    const isUnmatched = [own, positive].every(
      (each) => each?.match.step.pattern.name === UNMATCHED && each.match.step.value === undefined,
    );
    return positive &&
      isUnmatched &&
      /^no\s/u.test(line.text) &&
      desired.items.has(formatInstancePath(positive.own.path))
      ? { ...positive, match: { ...positive.match, isAbsent: true } }
      : own;
  };
  const stated = (place: Place, lines: readonly Line[]): readonly Line[] => {
    const flat = lines[unindented(place, plainLines(name, lines))];
    if (flat !== undefined) throw new CliTextError(flat, UNINDENTED);
    return lines.flatMap((line) => {
      const placed = placedAt(place, line);
      if (placed === undefined) return line;
      const {
        match: { step, isAbsent },
        own,
      } = placed;
      const path = formatInstancePath(own.path);
      if (absent.get(path) === !isAbsent)
        throw new CliTextError(line, "the line contradicts an earlier one; state only the result");
      absent.set(path, isAbsent);
      const negatesValue = isAbsent && step.value !== undefined && step.value !== step.pattern.has.default;
      if (negatesValue && [...walkNode(own.path, own.node)].some(hasOtherValue))
        throw new CliTextError(
          line,
          "the line has another value on the device; to remove it whatever its value, leave the value out",
        );
      const adds = step.pattern.kind === "numbers" && step.value?.startsWith("add ") === true;
      if (adds && !clear.has(path) && !desired.items.has(path))
        throw new CliTextError(line, "the device has no list to add to, so it allows everything; state the whole list");
      if (isAbsent || (step.pattern.kind === "numbers" && !adds)) clear.add(path);
      return isAbsent ? [] : { ...line, children: stated(own, line.children) };
    });
  };
  return located(name, () => {
    const lines = stated({ schema, pattern: dialect.root, schemas: schema.roots, path: [] }, splitLines(text, dialect));
    return { tree: treeOfLines(schema, dialect, lines), clear: [...clear] };
  });
}
