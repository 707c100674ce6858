/** The interfaces, routing processes and key chains of a CLI device as text, which IOS, EOS and FRR word almost alike. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { Pattern } from "../../codec/cli/pattern.ts";
import { statementsIn, valueIn } from "../../codec/cli/statements.ts";
import type { DataTree } from "../../model/tree.ts";
import { type PlacedLine, blocksAround, linesFrom, nestedText, shownLine } from "../../plan/cli/placed-lines.ts";
import { type Secret, fingerprintOf } from "./facts.ts";

const HEADERS = /^(?:interface|router (?:ospf|isis|bgp)|key chain)(?: |$)/u;

export interface ConfigLine {
  /** With its secret masked. */
  readonly text: string;
  /** The headers between the outermost block and the line. */
  readonly within: readonly string[];
  readonly placed: PlacedLine;
}

export class ConfigBlock {
  readonly header: string;
  readonly lines: readonly ConfigLine[];

  constructor(header: string, lines: readonly ConfigLine[]) {
    this.header = header;
    this.lines = lines;
  }

  has(pattern: RegExp): boolean {
    return this.lines.some(({ text }) => pattern.test(text));
  }

  hasLine(text: string): boolean {
    return this.lines.some((line) => line.text === text);
  }

  /** The first group of each line that matches. */
  values(pattern: RegExp): readonly string[] {
    return this.lines.flatMap(({ text }) => pattern.exec(text)?.[1] ?? []);
  }

  value(pattern: RegExp): string | undefined {
    return this.values(pattern)[0];
  }

  number(pattern: RegExp): number | undefined {
    const value = this.value(pattern);
    return value === undefined ? undefined : Number(value);
  }

  /** The key ID is the first group, if there is one, or else what `idOf` gives. */
  secrets(pattern: RegExp, isClear: boolean, idOf?: (line: ConfigLine) => string | undefined): readonly Secret[] {
    return this.lines.flatMap((line) => {
      const match = pattern.exec(line.text);
      if (match === null) return [];
      const fingerprint = fingerprintOf(valueIn(line.placed), nestedText(line.placed));
      return { id: match[1] ?? idOf?.(line) ?? "", fingerprint, isClear };
    });
  }
}

/** None for a device that is not configured by lines. */
export function blocksOf(tree: DataTree): readonly ConfigBlock[] {
  const dialect = dialectOf(tree.schema);
  return dialect === undefined ? [] : configBlocks(dialect.root, tree);
}

function configBlocks(root: Pattern, { roots }: DataTree): readonly ConfigBlock[] {
  return statementsIn(root, roots).flatMap((statement) => {
    const block = { ...statement, above: [] };
    if (statement.pattern.children.size === 0) return [];
    const header = shownLine(block);
    return HEADERS.test(header) ? new ConfigBlock(header, linesFrom(block).slice(1).map(configLine)) : [];
  });
}

function configLine(placed: PlacedLine): ConfigLine {
  return { text: shownLine(placed), within: blocksAround(placed).slice(1).map(shownLine), placed };
}
