/** The changes that correct the violations of a rule with `lines` on a Junos or SR Linux device. */
import { Draft } from "../../codec/set-text/draft.ts";
import { type Step, pathOf, pathTextOf } from "../../codec/set-text/match-words.ts";
import { setLines } from "../../codec/set-text/print-set-text.ts";
import type { SetSyntax } from "../../codec/set-text/syntax.ts";
import type { Steps } from "../../model/steps.ts";
import { type DataTree, NO_CHILDREN, childrenAt, segmentOf } from "../../model/tree.ts";
import type { HiddenTest } from "../query/query-model.ts";
import { hasWildcard, ruleLines } from "../query/set-line-rule.ts";
import { SetLineJudge, type SetVerdict } from "../query/set-line-verdicts.ts";
import type { LinesSubject } from "../query/subject.ts";
import type { FixInput, LineFix } from "./line-fix.ts";

export function* setLineFix(
  syntax: SetSyntax,
  subject: LinesSubject,
  { checked, desired, paths }: FixInput,
  isHidden: HiddenTest,
): Steps<LineFix> {
  const lines = ruleLines(syntax, subject);
  const judge = new SetLineJudge(syntax, checked, isHidden);
  const inDesired = new SetLineJudge(syntax, desired, isHidden);
  const fix = new Fix(syntax, desired);
  for (const { step: rule, isForbidden } of "reason" in lines ? [] : lines) {
    yield;
    const wanted = new Map(inDesired.verdicts(rule).map((each) => [inDesired.textOf(each.line), each]));
    for (const { line, found, isPresent } of judge.verdicts(rule)) {
      const path = judge.textOf(line);
      if (isForbidden && found.length > 0) fix.remove(found.filter((each) => paths.has(judge.textOf(each))));
      else if (!paths.has(path) || isPresent !== isForbidden) continue;
      else if (isForbidden) fix.leave(path, "it holds by default, so there is no line to delete");
      else fix.add(path, wanted.get(path), isHidden(rule.schema));
    }
  }
  return fix.result();
}

class Fix {
  readonly #syntax: SetSyntax;
  readonly #desired: DataTree;
  readonly #added = new Draft(NO_CHILDREN);
  readonly #removed = new Set<string>();
  readonly #unfixed: LineFix["unfixed"][number][] = [];

  constructor(syntax: SetSyntax, desired: DataTree) {
    this.#syntax = syntax;
    this.#desired = desired;
  }

  result(): LineFix {
    const lines = setLines(this.#syntax, this.#added.roots());
    return { text: lines.map((line) => `${line}\n`).join(""), remove: [...this.#removed], unfixed: this.#unfixed };
  }

  leave(path: string, reason: string): void {
    this.#unfixed.push({ path, reason });
  }

  remove(steps: readonly Step[]): void {
    for (const step of steps) this.#removed.add(pathTextOf(step));
  }

  /** The line is merged into desired state, so `wanted`, its verdict there, says what to write. */
  add(path: string, wanted: SetVerdict | undefined, isSecret: boolean): void {
    if (wanted === undefined) this.leave(path, "its entry has drifted; accept or revert that drift first");
    else if (wanted.found.length > 0) for (const step of wanted.found) this.#set(step);
    else if (hasWildcard(wanted.line)) this.leave(path, "the rule has * in place of the text to write");
    else if (isSecret) this.leave(path, "a rule cannot write a secret");
    else this.#set(wanted.line);
  }

  /** A line of SR Linux replaces a leaf-list, so it repeats the other values. */
  #set(step: Step): void {
    const replacesList = this.#syntax.vendor === "srlinux" && step.schema.kind === "leaf-list";
    const siblings = replacesList ? childrenAt(this.#desired, pathOf(step).slice(0, -1)) : NO_CHILDREN;
    for (const node of siblings.values())
      if (node.schema === step.schema) this.#added.set({ ...step, node, segment: segmentOf(node) });
    this.#added.set(step);
  }
}
