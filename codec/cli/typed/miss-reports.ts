/** What to tell the author of a line that missed. No text here has a secret. */
import type { Steps } from "../../../model/steps.ts";
import { forceNodes } from "../predict/node-commands.ts";
import { quoted } from "../predict/refusal.ts";
import { removalOf } from "../predict/relations.ts";
import { configLine, topOf } from "../predict/state.ts";
import { type Chain, findHolder } from "../predict/store.ts";
import { MASK } from "../statements.ts";
import { type LineProblem, problemAt } from "./line-problems.ts";
import { type Miss, isNewLine } from "./missed-lines.ts";
import { nearestLine } from "./similar-lines.ts";

/** Each search for a nearest line visits its whole block. */
const MOST_SEARCHES = 100;

/** A device may remove the longer line, reject the command or ignore it. The profile does not say which. */
export function shortNegation(miss: Miss): LineProblem | undefined {
  if (miss.longer === undefined || miss.isDefault) return undefined;
  const line = configLine(miss.longer);
  const { state } = forceNodes(miss.before, [{ action: "set", chain: miss.longer }]);
  const removal = removalOf(state, line.path, MASK).join(" > ");
  const reason = `it names no whole line, and may or may not remove ${JSON.stringify(line.text)}`;
  return problemAt(miss, reason, `to remove that line, write ${JSON.stringify(removal)}`);
}

/**
 * For a text without a short negation. A printed text shows defaults and unknown settings as negations.
 * `place` follows "matches no line". A device may have a line that desired state lacks, and a plan then removes it.
 */
export function* missNotes(misses: readonly Miss[], isPrinted: boolean, place = ""): Steps<readonly LineProblem[]> {
  const notes: LineProblem[] = [];
  for (const miss of misses) {
    yield;
    if (isPrinted && (miss.isDefault || isNewLine(miss))) continue;
    const nearest = miss.longer ?? (notes.length < MOST_SEARCHES ? nearestTo(miss) : undefined);
    const hint = nearest === undefined ? "" : `; the nearest is ${quoted(configLine(nearest))}`;
    notes.push(problemAt(miss, consequenceOf(miss, place) + hint));
  }
  return notes;
}

function consequenceOf(miss: Miss, place: string): string {
  if (!miss.isNegation) return "the device would ignore it";
  return isNewLine(miss) ? "it matches no line, and is added as one" : `it matches no line${place}`;
}

function nearestTo({ before, words }: Miss): Chain | undefined {
  const top = topOf(before);
  return nearestLine(findHolder(top, before.modeChain) ?? top, words)?.chain;
}
