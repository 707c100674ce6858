/** Settings of an inline group that a device prints only when they are off, such as `neighbor X send-community`. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { matchLine, wordsOf } from "../../codec/cli/match-line.ts";
import { predictLine } from "../../codec/cli/predict/predict.ts";
import type { CliState } from "../../codec/cli/predict/state.ts";
import { linesIn } from "../../codec/cli/print-lines.ts";
import { negation } from "../../codec/cli/statements.ts";
import { childrenIn } from "../../model/tree.ts";

/** Is the setting on in the state's mode? Undefined if the text is no such setting. */
export function groupDefault(dialect: Dialect, state: CliState, text: string): boolean | undefined {
  if (text.includes("*") || text.startsWith(`${dialect.negation} `)) return undefined;
  const words = wordsOf(text).map((word) => word.text);
  const match = matchLine(state.modeChain.at(-1)?.pattern ?? dialect.root, wordsOf(text), { absence: "any" });
  if (match?.isAbsent !== true || match.groups.length === 0 || match.step.pattern.tokens[0] !== dialect.negation)
    return undefined;
  const group = words.slice(0, -match.words.length);
  const setting = words.slice(group.length);
  const turnOff = (owner: readonly string[]): "refused" | "changed" | "unchanged" => {
    const command = { text: negation([...owner, ...setting].join(" "), dialect.negation) };
    const sent = predictLine(dialect, state, command, { staysInMode: true });
    if (sent.kind !== "accepted") return "refused";
    return sent.changes.length > 0 ? "changed" : "unchanged";
  };
  return turnOff(group) === "changed" && namedGroups(state, group).every((each) => turnOff(each) !== "unchanged");
}

/** The groups that it may inherit from: `neighbor G` for `neighbor X peer-group G`. */
function namedGroups({ modeChain }: CliState, group: readonly string[]): readonly (readonly string[])[] {
  return modeChain
    .flatMap(({ pattern, node }) => linesIn(pattern, childrenIn(node)))
    .filter((line) => line.group === group.join(" ") && line.pattern.rules.some(({ name }) => name === "owns"))
    .map((line) => [...group.slice(0, -1), ...line.text.split(" ").slice(-1)]);
}
