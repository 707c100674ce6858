/** The lines of a CLI device. A range is searched as it is printed, and also as its single lines. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { BODY, OPAQUE, type Pattern, idOf } from "../../../codec/cli/pattern.ts";
import { type PrintedLine, closingRows, textWithBody, withRanges } from "../../../codec/cli/print-lines.ts";
import { type Statement, bodyOf, inGroup, ownText, statementsIn, valueIn } from "../../../codec/cli/statements.ts";
import { formatSegment } from "../../../model/path.ts";
import type { Steps } from "../../../model/steps.ts";
import { type Children, type DataNode, childrenIn, segmentOf } from "../../../model/tree.ts";
import { hasSecretValue } from "../../../plan/device/secrets/possible-secrets.ts";
import type { HiddenTest } from "../../query/query-model.ts";
import type { LineVisitor } from "./searched-line.ts";

interface PlacedLine extends PrintedLine {
  readonly path: string;
}

/** Stands for a secret while a line is put together. An empty value would take its keyword along. */
const OMITTED = "\0";

export function cliLines(dialect: Dialect, isHidden: HiddenTest, roots: Children, visit: LineVisitor): Steps<void> {
  /** The lines of one block, with those of its inline groups. */
  function linesIn(parent: Pattern, children: Children, above: string, group: string): readonly PlacedLine[] {
    return statementsIn(parent, children).flatMap((line) => {
      const { node, pattern } = line;
      if (node.kind !== "leaf" && isHidden(node.schema)) return [];
      // The path would show it.
      if (node.kind === "entry" && node.keys.some((key) => key.kind !== "sealed" && hasSecretValue(key.text)))
        return [];
      const path = `${above}/${formatSegment(segmentOf(node), node.schema.parent?.module)}`;
      const text = inGroup(group, clearText(line, isHidden), parent.negation);
      if (pattern.has.inline !== undefined) return linesIn(pattern, childrenIn(node), path, text);
      return { ...line, group, text, path };
    });
  }

  function* visitBlock(lines: readonly PlacedLine[], indent: string): Steps<void> {
    for (const line of lines) {
      if (indent === "") yield;
      const { node, pattern, path } = line;
      const below = linesIn(pattern, childrenIn(node), path, "");
      const valuePaths = [`${path}/${valueNode(line).schema.name}`, `${path}/${BODY}`];
      visit({ text: textWithBody(dialect, { text: line.text, body: clearBody(node, isHidden) }), path, valuePaths });
      const closing = closingRows(dialect, line, indent, below.length > 0).trim();
      if (closing !== "") visit({ text: closing, path, valuePaths });
      if (below.length > 0) yield* visitBlock(below, indent + dialect.indent);
    }
    const ranges = withRanges(lines);
    if (ranges !== lines) for (const { text, path } of ranges) visit({ text, path, valuePaths: [], isRange: true });
  }

  return visitBlock(linesIn(dialect.root, roots, "", ""), "");
}

function valueNode({ node, pattern }: Statement): DataNode {
  const children = childrenIn(node);
  return children.get(idOf(pattern.value?.name ?? "")) ?? children.get(idOf(OPAQUE)) ?? node;
}

function clearText(line: Statement, isHidden: HiddenTest): string {
  const isSecret = isHidden(valueNode(line).schema) || valueIn(line)?.kind === "sealed";
  const words = ownText(line, isSecret ? OMITTED : undefined).split(" ");
  return words.filter((word) => word !== OMITTED && !hasSecretValue(word)).join(" ");
}

function clearBody(node: DataNode, isHidden: HiddenTest): string | undefined {
  const leaf = childrenIn(node).get(idOf(BODY));
  const body = bodyOf(node);
  if (leaf?.kind !== "leaf" || body === undefined) return undefined;
  return leaf.value.kind === "sealed" || isHidden(leaf.schema) || hasSecretValue(body) ? "" : body;
}
