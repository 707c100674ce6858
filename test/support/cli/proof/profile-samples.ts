/** Sample lines for the patterns and spellings of a mode. */
import { type Term, partsOf } from "../../../../codec/cli/grammar/term.ts";
import type { Pattern } from "../../../../codec/cli/pattern.ts";
import { formsOf } from "../../../../codec/cli/predict/forms.ts";
import { type Samples, WORDS, inAnyOrder, inSequence, numbersIn, repeated } from "./samples.ts";

export interface ProfileCommand {
  /** A spelling has none. */
  readonly pattern: Pattern | undefined;
  readonly samples: Samples;
}

const CANDIDATES = [...WORDS["WORD"], "12", "24", "+12", ...Object.values(WORDS).flat()];

export function profileSamples(block: Pattern): readonly ProfileCommand[] {
  return formsOf(block)
    .filter(({ meaning }) => meaning.kind !== "remove" && meaning.isNegated !== true)
    .filter(({ meaning }) => meaning.pattern?.has.readonly === undefined)
    .map(({ meaning, grammar }) => ({
      pattern: meaning.pattern,
      samples: [...samplesOf(grammar), ...defaultSamples(meaning.pattern, grammar)],
    }));
}

/** The line with each value that the profile calls a default. */
function defaultSamples(pattern: Pattern | undefined, grammar: Term): Samples {
  if (pattern?.value === undefined) return [];
  const isValue = (term: Term) => term.kind === "slot" && term.name.endsWith(`.${pattern.value.name}`);
  const lineWith = (value) => partsOf(grammar).map((term) => (isValue(term) ? value : samplesOf(term)[0]));
  return pattern.rules.filter(({ name }) => name === "default").map(({ argument }) => lineWith(argument).join(" "));
}

function samplesOf(term: Term): Samples {
  switch (term.kind) {
    case "keyword":
      return [term.word];
    case "word":
      return wordSamples(term);
    case "slot":
      return [...samplesOf(term.term), ...(term.fallback === undefined ? [] : [term.fallback])];
    case "sequence":
      return inSequence(term.terms.map(samplesOf));
    case "choice":
      return term.terms.flatMap(samplesOf);
    case "options":
      return inAnyOrder(term.terms.map(samplesOf));
    case "optional":
      return ["", ...samplesOf(term.term)];
    case "repeat":
      return repeated(samplesOf(term.term));
    default:
      return WORDS["WORD"];
  }
}

/** The type of a pattern's default is that word itself. */
function wordSamples({ type, read }): Samples {
  const range = /^(\d+)-(\d+)$/u.exec(type);
  if (range !== null) return numbersIn(Number(range[1]), Number(range[2]));
  return [...CANDIDATES, type.replaceAll("/", "")].filter((word) => read(word) !== undefined).slice(0, 2);
}
