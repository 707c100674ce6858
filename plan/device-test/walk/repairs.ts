/** The changes to a profile that might explain a mismatch, the most general first. Judging the walk again decides. */
import { termText } from "../../../codec/cli/grammar/term.ts";
import { type Pattern, type Property, UNMATCHED, hasAnyRule, isBlock } from "../../../codec/cli/pattern.ts";
import { readingsOf } from "../../../codec/cli/predict/forms.ts";
import { groupText, hasSecret, keysIn, negation, ownText, valueText } from "../../../codec/cli/statements.ts";
import { wordsOf } from "../../../codec/cli/words.ts";
import { lineText } from "../../cli/placed-lines.ts";
import type { Amendment, Repair } from "./amendments.ts";
import type { Mismatch } from "./judge-walk.ts";
import { isNotation, routeTo, slotsOf, spellingsOf, variablesOf } from "./repair-notation.ts";
import { type PrintedLine, isGroup } from "./printed.ts";

const REPAIRS: Readonly<Record<Mismatch["kind"], (mismatch: Mismatch) => readonly Repair[]>> = {
  default: (mismatch) => [...forgetting(mismatch, []), ...defaultRepairs(mismatch)],
  spelling: spellingRepairs,
  removal: removalRepairs,
  effect: effectRepairs,
  pattern: ({ subject }) => (subject === undefined ? [] : newPatterns(subject, "")),
  refusal: () => [],
};

export function repairsFor(mismatch: Mismatch): readonly Repair[] {
  return REPAIRS[mismatch.kind](mismatch).filter((repair) => repair.length > 0);
}

function amend({ patterns }: Pick<PrintedLine, "patterns">, change: Omit<Amendment, "names">): Repair {
  if (patterns.some(({ name }) => name === UNMATCHED)) return [];
  const drops = (change.drops ?? []).filter((name) => patterns.slice(-1).some((each) => hasAnyRule(each, name)));
  const isEmpty = drops.length === 0 && (change.properties ?? change.row) === undefined;
  return isEmpty ? [] : [{ ...change, drops, names: patterns.map(({ name }) => name) }];
}

function modeOf({ typed }: Mismatch): Pick<PrintedLine, "patterns"> {
  return { patterns: typed.before.modeChain.map(({ pattern }) => pattern) };
}

function newLines({ before, after }: Mismatch): readonly PrintedLine[] {
  const lines = after.lines.filter((line) => !isGroup(line) && !before.keys.has(line.key));
  return lines.filter(({ key }) => !lines.some((other) => other.key.startsWith(`${key} > `)));
}

function defaultRepairs(mismatch: Mismatch): readonly Repair[] {
  const { subject, extra, step } = mismatch;
  const [printed] = extra.filter(({ key }) => !mismatch.before.keys.has(key));
  if (printed !== undefined) {
    const properties: readonly Property[] = ["default", "hidden", "no", "ignored"];
    return properties.map((name) => amend(printed, { drops: [name] }));
  }
  if (subject?.placed === undefined) return isNotation(step.command) ? [hiddenCommand(mismatch)] : [];
  const { placed } = subject;
  if (placed.pattern.name === UNMATCHED) return newPatterns(subject, " %hidden");
  if (isBlock(placed.pattern)) return [amend(subject, { properties: "%vanishes" })];
  const value = valueText(placed);
  if (hasSecret(placed) || !isNotation(value ?? "")) return [];
  const conditions = slotsOf(placed).map(({ variable, text }) => ` %if="${variable} = ${text}"`);
  return [
    value === undefined ? [] : amend(subject, { drops: ["default"], properties: `%default="${value}"` }),
    isNotation(keysIn(placed.node).join(" ")) ? amend(subject, { properties: `%hidden${conditions.join("")}` }) : [],
  ];
}

/** The profile refuses the value, which is the default of the line that starts with the same words. */
function hiddenCommand(mismatch: Mismatch): Repair {
  const { step, typed } = mismatch;
  const start = step.command.replace(/ \S+$/u, "");
  const parent = typed.before.modeChain.at(-1)?.pattern ?? typed.before.top.pattern;
  const [reading] = readingsOf(parent, wordsOf(negation(start, parent.negation)), true);
  if (reading?.meaning.kind !== "remove") return [];
  const patterns = [...modeOf(mismatch).patterns, ...reading.groups, reading.meaning.pattern];
  return amend({ patterns }, { drops: ["default"], properties: `%default="${step.command.slice(start.length + 1)}"` });
}

/** Only the same words for a hidden line; otherwise its keywords, with a value or a key for the rest. */
function newPatterns({ placed, patterns }: PrintedLine, properties: string): readonly Repair[] {
  if (placed === undefined || hasSecret(placed)) return [];
  const words = ownText(placed).split(" ");
  const count = words.findIndex((word) => !/^[a-z][a-z-]*\d?$/u.test(word));
  const keywords = count < 0 || properties !== "" ? words : words.slice(0, count);
  if (keywords.length === 0 || !isNotation(keywords.join(" "))) return [];
  const name = `%name=lab-${keywords.join("-").replace(/[^\w.-]/gu, "")}${properties}`;
  const ends = keywords.length === words.length ? [""] : [" {text} %full", " <entry:text>"];
  const parent = { patterns: patterns.slice(0, -1) };
  return ends.map((end) => amend(parent, { row: `${keywords.join(" ")}${end} ${name}` }));
}

/** Each of `others`, without the inherited spelling that was applied. Empty if none was. */
function forgetting(mismatch: Mismatch, others: readonly Repair[]): readonly Repair[] {
  const { modeChain, top } = mismatch.typed.before;
  const [best] = readingsOf(modeChain.at(-1)?.pattern ?? top.pattern, wordsOf(mismatch.step.command), true);
  // A command may only abbreviate the spelling of another.
  const words = mismatch.step.command.toLowerCase().split(" ");
  if (best?.meaning.kind !== "spelling" || !best.keywords.every((word) => words.includes(word))) return [];
  const patterns = [...modeOf(mismatch).patterns, ...best.groups];
  const forget = amend({ patterns }, { row: `@forget ${termText(best.meaning.spelling.grammar)}` });
  const isAsTyped = newLines(mismatch).some(({ text }) => text === mismatch.step.command);
  return isAsTyped ? [forget] : others.map((other) => [...forget, ...other]);
}

function spellingRepairs(mismatch: Mismatch): readonly Repair[] {
  const printed = newLines(mismatch);
  const isAsTyped = printed.some(({ text }) => text === mismatch.step.command);
  const spellings = (isAsTyped ? [] : spellingsOf(mismatch, printed)).map((row) => amend(modeOf(mismatch), { row }));
  // The pattern's grammar may be what changes the words.
  const anyWords = printed.flatMap((line) => {
    const slot = line.patterns.at(-1)?.value ?? line.patterns.at(-1)?.keys.at(-1);
    return slot === undefined
      ? []
      : amend(line, { properties: `%syntax="${slot.shape === undefined ? "* ..." : "*"}"` });
  });
  const replacing = forgetting(mismatch, spellings);
  const [general = []] = spellings;
  return [...(replacing.length > 0 ? replacing : spellings), [...anyWords, ...general]];
}

function removalRepairs({ subject, instead }: Mismatch): readonly Repair[] {
  const placed = subject?.placed;
  if (subject === undefined || placed === undefined || instead === undefined) return [];
  const no = placed.pattern.negation;
  const drops: readonly Property[] = ["remove", "full"];
  const hasLastValue = placed.pattern.value !== undefined && placed.pattern.tokens.at(-1) === placed.pattern.value;
  // A group without `%remove` is only emptied.
  if (!isGroup(subject) && instead === negation(lineText(placed), no))
    return [amend(subject, { drops, ...(hasLastValue && { properties: "%full" }) })];
  if (hasLastValue && instead === negation(lineText(placed, ""), no)) return [amend(subject, { drops })];
  const group = groupText(placed.above);
  let template = ` ${group === "" ? instead : instead.replace(`${group} `, "")} `;
  for (const { variable, text } of slotsOf(placed)) template = template.replace(` ${text} `, () => ` ${variable} `);
  if (!isNotation(template.replace(/\$[\w-]+/gu, ""))) return [];
  return [amend(subject, { drops, properties: `%remove="${template.trim()}"` })];
}

function effectRepairs(mismatch: Mismatch): readonly Repair[] {
  const { subject, before, missing, extra, step } = mismatch;
  if (subject?.placed === undefined) return [];
  const variables = variablesOf([...subject.placed.above, subject.placed]);
  const isRemoval = step.purpose !== "type" || !mismatch.after.keys.has(subject.key);
  const [erases, adds] = isRemoval ? (["owns", "leaves"] as const) : (["drops", "adds"] as const);
  const wasThere = ({ key }: PrintedLine): boolean => before.keys.has(key);
  const rule = (name: Property, line: PrintedLine, text: string): Repair => {
    const route = routeTo(subject.blocks, { ...line, text }, variables);
    return route === undefined ? [] : amend(subject, { properties: `%${name}="${route}"` });
  };
  const isEmptied = ({ patterns, text }: PrintedLine): boolean =>
    patterns.slice(-1).some((each: Pattern) => isBlock(each)) && subject.blocks.includes(text);
  const anyValue = ({ placed, text }: PrintedLine): string =>
    placed?.pattern.value !== undefined && placed.pattern.tokens.at(-1) === placed.pattern.value
      ? lineText(placed, "...")
      : text;
  const own = [
    ...missing.filter(isEmptied).map((block) => amend(block, { properties: "%vanishes" })),
    ...missing.filter((line) => wasThere(line) && !isEmptied(line)).map((line) => rule(erases, line, anyValue(line))),
    ...extra.filter((line) => !wasThere(line)).map((line) => rule(adds, line, line.text)),
    missing.every(wasThere) ? [] : amend(subject, { drops: [adds] }),
    extra.some(wasThere) ? amend(subject, { drops: [erases] }) : [],
  ];
  const isTyped = step.purpose === "type";
  return [...(isTyped && forgetting(mismatch, [[]]).length > 0 ? spellingRepairs(mismatch) : []), own.flat()];
}
