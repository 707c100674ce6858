/** Resolves `@define` and `@use`, and joins the rows that continue a pattern. */
import { CliTextError, type Line } from "../split-lines.ts";

export interface PatternLine extends Line {
  readonly children: readonly PatternLine[];
  /** It comes from a fragment, so a later line may replace it. */
  readonly isInserted?: boolean;
}

export type Fragments = Map<string, readonly PatternLine[]>;

/** Adds the definitions among the lines to `fragments`. Throws CliTextError. */
export function withFragments(lines: readonly Line[], fragments: Fragments): readonly PatternLine[] {
  return lines.flatMap((line) => {
    const below = withFragments(line.children, fragments);
    const [, directive, name = "", rest = ""] = /^@(define|use) (\S+)(.*)$/u.exec(line.text) ?? [];
    if (directive === undefined) return continued(line, below);
    if (directive === "define") {
      fragments.set(name, below);
      return [];
    }
    const fragment = fragments.get(name);
    if (fragment === undefined) throw new CliTextError(line, `no fragment ${name}; declare it with @define`);
    if (below.length > 0) throw new CliTextError(line, "@use can have no lines below it");
    const values = Array.from(rest.matchAll(/"([^"]*)"|\S+/gu), ([word, quoted]) => quoted ?? word);
    return fragment.map((each) => inserted(each, values, line.number));
  });
}

function continued(line: Line, below: readonly PatternLine[]): PatternLine {
  const continues = ({ text }: Line): boolean => text.startsWith("%") || /^@(?!amend )/u.test(line.text);
  const text = [line, ...below.filter(continues)].map((each) => each.text).join(" ");
  return { text, number: line.number, children: below.filter((each) => !continues(each)) };
}

function inserted(line: PatternLine, values: readonly string[], number: number): PatternLine {
  return {
    text: line.text.replace(/\$(\d)/gu, (_, digit: string) => values[Number(digit) - 1] ?? "").trim(),
    number,
    children: line.children.map((each) => inserted(each, values, number)),
    isInserted: true,
  };
}
