/** Settings of a profile that name a CLI line by its text still cover it once it has a pattern. */
import { type DialectSource, dialectOf, readDialect } from "../../../codec/cli/dialect.ts";
import { CLI_MODULE, type Pattern, UNMATCHED, idOf } from "../../../codec/cli/pattern.ts";
import { namedPattern } from "../../../codec/cli/reread/text-path.ts";
import { type Statement, statementsIn, wholeText } from "../../../codec/cli/statements.ts";
import { type InstancePath, formatInstancePath, localName } from "../../../model/path.ts";
import { type Children, type DataTree, childrenIn, segmentOf } from "../../../model/tree.ts";
import { matchesWildcard } from "../../../model/wildcard.ts";
import type { DeviceQuirks, VolatileRule } from "../device-quirks.ts";
import { patternOf } from "./profile-path.ts";

export function withNamedPaths(paths: readonly string[], dialect: DialectSource | undefined): readonly string[] {
  if (dialect === undefined) return paths;
  const named = paths
    .filter((text) => text.startsWith(`/${CLI_MODULE}:`) && text.includes(`${UNMATCHED}[`))
    .flatMap((text) => {
      const path = patternOf(text);
      const found = typeof path === "string" ? undefined : namedPattern(readDialect(dialect).root, path);
      return found === undefined ? [] : formatInstancePath(found);
    });
  return [...new Set([...paths, ...named])];
}

export function withNamedQuirks(quirks: DeviceQuirks, dialect: DialectSource | undefined): DeviceQuirks {
  return {
    ...quirks,
    reserved: withNamedPaths(quirks.reserved, dialect),
    undeletable: withNamedPaths(quirks.undeletable, dialect),
    deviceMade: withNamedPaths(quirks.deviceMade, dialect),
  };
}

/** The paths of the lines with a pattern whose text a `volatile` rule selects. */
export function volatileLines(tree: DataTree, rules: readonly VolatileRule[]): readonly string[] {
  return rules.flatMap(({ path, keys, without }) => {
    const text = keys?.["text"];
    const dialect = path.endsWith(idOf(UNMATCHED)) ? dialectOf(tree.schema) : undefined;
    if (dialect === undefined || text === undefined || without !== undefined) return [];
    const blocks = path.split("/").slice(1, -1).map(localName);
    return linesAt({ pattern: dialect.root, children: tree.roots, path: [] }, blocks, [])
      .filter((line) => matchesWildcard(text, line.text))
      .map((line) => formatInstancePath(line.path));
  });
}

interface Block {
  readonly pattern: Pattern;
  readonly children: Children;
  readonly path: InstancePath;
}

/** Descends into the blocks with these names. The name `line` stands for any block. */
function linesAt(
  block: Block,
  [name, ...below]: readonly string[],
  groups: readonly Statement[],
): readonly { readonly text: string; readonly path: InstancePath }[] {
  return statementsIn(block.pattern, block.children).flatMap((line) => {
    const { pattern, node } = line;
    const inner = { pattern, children: childrenIn(node), path: [...block.path, segmentOf(node)] };
    if (name !== undefined) return name === pattern.name || name === UNMATCHED ? linesAt(inner, below, []) : [];
    if (pattern.has.inline !== undefined) return linesAt(inner, [], [...groups, line]);
    return { text: wholeText([...groups, line]), path: inner.path };
  });
}
