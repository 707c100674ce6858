/** Required or forbidden lines on Junos and SR Linux. Each node's value is true, or the text of a violation. */
import { treeInSteps } from "../../codec/items.ts";
import { type Step, pathTextOf, stepsTo } from "../../codec/set-text/match-words.ts";
import type { SetSyntax } from "../../codec/set-text/syntax.ts";
import { localName } from "../../model/path.ts";
import { pathSegments, stepOf } from "../../model/paths/path-text.ts";
import type { Steps } from "../../model/steps.ts";
import type { UnmanagedNode } from "../../model/unmanaged.ts";
import { displayValue } from "../../model/value.ts";
import { matchesWildcard } from "../../model/wildcard.ts";
import { JunosTemplates } from "./junos-templates.ts";
import { hiddenTest, rootsOf } from "./query-model.ts";
import { type RuleLine, ruleLines, selectingSteps, valuesOf } from "./set-line-rule.ts";
import { SetLineJudge } from "./set-line-verdicts.ts";
import type { Answer, LinesSubject, NodeReader, QueryModel, Unanswerable } from "./subject.ts";
import { ANY_SHAPE } from "./value-shape.ts";

/** With a `doubt`, the line's result is unknown. */
type Finding = { readonly line: Step } & ({ readonly value: true | string } | { readonly doubt: string });

interface Device {
  readonly judge: SetLineJudge;
  readonly templates: JunosTemplates;
  readonly unmanaged: readonly UnmanagedNode[];
}

const SECRET = "has a secret, which rules cannot compare";

export function setLinesReader(syntax: SetSyntax, subject: LinesSubject, model: QueryModel): NodeReader | Unanswerable {
  const lines = ruleLines(syntax, subject);
  if ("reason" in lines) return lines;
  const foreign = lines
    .flatMap(({ step }) => stepsTo(step)[0]?.schema ?? [])
    .find((root) => !rootsOf(model).includes(root));
  if (foreign !== undefined)
    return { reason: "unmanaged", message: `the device's profile does not manage the module ${foreign.module}` };
  const isHidden = hiddenTest(model);
  return {
    schemaPaths: "all",
    shape: ANY_SHAPE,
    *read({ items, unmanaged = [] }): Steps<Answer> {
      const tree = yield* treeInSteps(
        model.schema,
        Array.from(items.values(), ({ item }) => item),
      );
      if (tree.kind === "error")
        return {
          nodes: [],
          gaps: [{ reason: "not-evaluated", message: "the configuration does not fit its modules" }],
        };
      const judge = new SetLineJudge(syntax, tree.value, isHidden);
      const device = { judge, templates: new JunosTemplates(judge), unmanaged };
      const findings: (readonly Finding[])[] = [];
      for (const line of lines) {
        yield;
        const own = (line.isForbidden ? forbiddenFindings : requiredFindings)(device, line);
        findings.push(line.exceptsRequired === true ? withoutRequired(judge, own, lines) : own);
      }
      return answerOf(judge, findings.flat());
    },
  };
}

function withoutRequired(judge: SetLineJudge, findings: readonly Finding[], lines: readonly RuleLine[]): Finding[] {
  const verdicts = lines.flatMap(({ step, isForbidden }) => (isForbidden ? [] : judge.verdicts(step)));
  const required = verdicts.flatMap(({ line, found }) => [line, ...found]);
  const allowed = new Set(required.flatMap((step) => stepsTo(step).map(pathTextOf)));
  return findings.filter((each) => "doubt" in each || !allowed.has(pathTextOf(each.line)));
}

function answerOf(judge: SetLineJudge, findings: readonly Finding[]): Answer {
  return {
    nodes: findings.flatMap((each) =>
      "value" in each
        ? { path: judge.textOf(each.line), value: each.value, isDefault: false, subtrees: [], schemaPaths: "all" }
        : [],
    ),
    gaps: findings.flatMap((each) =>
      "doubt" in each ? { reason: "not-evaluated", message: `${judge.textOf(each.line)} ${each.doubt}` } : [],
    ),
  };
}

function requiredFindings(device: Device, { step: rule }: RuleLine): readonly Finding[] {
  const findings = device.judge.verdicts(rule).map(({ line, isPresent }): Finding => {
    if (isPresent === true) return { line, value: true };
    const doubt = isPresent === undefined ? SECRET : unseenSource(device, line);
    return doubt === undefined ? { line, value: "the required line is missing" } : { line, doubt };
  });
  const selecting = selectingSteps(rule);
  const hidesEntry = device.unmanaged.some(({ path }) => isAtOrAbove(path, selecting));
  const source = hidesEntry ? "unmanaged configuration" : device.templates.withOtherEntry(rule);
  return source === undefined ? findings : [...findings, { line: rule, doubt: `may select more entries in ${source}` }];
}

function forbiddenFindings(device: Device, { step: rule }: RuleLine): readonly Finding[] {
  const findings = device.judge.verdicts(rule).flatMap(({ line, found, isPresent }): readonly Finding[] => {
    if (isPresent === undefined) return [{ line, doubt: SECRET }];
    if (!isPresent) return [{ line, value: true }];
    return (found.length > 0 ? found : [line]).map((hit) => ({ line: hit, value: "the line is forbidden" }));
  });
  const doubt = unseenSource(device, rule);
  return doubt === undefined ? findings : [...findings, { line: rule, doubt }];
}

/** Why the device may have the line although its tree lacks it. */
function unseenSource({ templates, unmanaged }: Device, line: Step): string | undefined {
  const steps = stepsTo(line);
  const node = unmanaged.find(({ path }) => overlaps(path, steps));
  if (node !== undefined) return `may be in unmanaged configuration (${node.reason})`;
  const template = templates.withLine(line);
  return template && `may be inherited from ${template}`;
}

function isAtOrAbove(path: string, steps: readonly Step[]): boolean {
  return stepsOfPath(path).length <= steps.length && overlaps(path, steps);
}

/** Whether the path and the steps agree as far as both go. */
function overlaps(path: string, steps: readonly Step[]): boolean {
  return stepsOfPath(path).every(({ name, keys }, at) => {
    const step = steps[at];
    if (step === undefined) return true;
    const wanted = valuesOf(step.node).map(displayValue);
    const fits = (key: string, index: number): boolean =>
      key.startsWith("<") || matchesWildcard(wanted[index] ?? "*", key);
    return localName(name) === step.schema.name && keys.map(([, key]) => key).every(fits);
  });
}

/** A node in a Junos group counts as one at the top. */
function stepsOfPath(path: string): readonly ReturnType<typeof stepOf>[] {
  return pathSegments(path)
    .map(stepOf)
    .filter(({ name }, at) => at !== 1 || name !== "groups");
}
