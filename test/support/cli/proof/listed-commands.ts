/** Sample lines for the commands that FRR's `list` prints, such as `bgp max-med on-startup (5-86400) [(0-9)]`. */
import { type Samples, WORDS, inAnyOrder, inSequence, numbersIn, repeated } from "./samples.ts";

/** Every mode has these, and none of them configures. */
const NAVIGATION = /^(?:no )?(?:end$|exit|quit$|list |find |output file|show |do )/u;

export function listedCommands(output: string): readonly string[] {
  const rows = output.split("\n").map((row) => row.replace(/\$\w+/gu, "").replace(/\s+/gu, " ").trim());
  return rows.filter((row) => row !== "" && !NAVIGATION.test(row));
}

export function listedSamples(command: string): Samples {
  const tokens = command.replace(/^\[no\] /u, "").match(/!\[|[[\]<>{}|]|\.\.\.|(?:(?!\.\.\.)[^\s[\]<>{}|])+/gu);
  const samples = alternatives(tokens).flat();
  return command.startsWith("[no] ") ? [...samples, `no ${samples[0]}`] : samples;
}

/** Consumes the tokens up to and including the closing bracket. */
function alternatives(tokens: string[]): readonly Samples[] {
  const sequences: Samples[][] = [[]];
  for (let token = tokens.shift(); token !== undefined && !"]>}".includes(token); token = tokens.shift()) {
    const parts = sequences.at(-1);
    if (token === "|") sequences.push([]);
    else parts.push(token === "..." ? repeated(parts.pop()) : samplesOf(token, tokens));
  }
  return sequences.map(inSequence);
}

function samplesOf(token: string, following: string[]): Samples {
  if (token === "<" || token === "![") return alternatives(following).flat();
  if (token === "[") return ["", ...alternatives(following).flat()];
  if (token === "{") return inAnyOrder(alternatives(following));
  const range = /^\((-?\d+)-(\d+)\)$/u.exec(token);
  if (range !== null) return numbersIn(Number(range[1]), Number(range[2]));
  return /^[A-Z][^a-z]*$/u.test(token) ? (WORDS[token] ?? WORDS["WORD"]) : [token];
}
