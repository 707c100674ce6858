/** The groups and interface ranges from which a Junos device may inherit a rule's line. Inheritance itself is not evaluated. */
import { type Step, stepsTo } from "../../codec/set-text/match-words.ts";
import { type DataNode, hasChildren } from "../../model/tree.ts";
import { displayValue } from "../../model/value.ts";
import type { XPathNode } from "../../model/xpath/data-document.ts";
import { isGroupPattern, selectingSteps, valuesOf } from "./set-line-rule.ts";
import { type SetLineJudge, childrenNamed, isConfigured } from "./set-line-verdicts.ts";

/** A group stands for `configuration`, and a range for `configuration interfaces interface`. */
const GROUP_STEPS = 1;
const RANGE_STEPS = 3;

export class JunosTemplates {
  readonly #judge: SetLineJudge;
  /** Those that are applied anywhere. */
  readonly #groups: readonly XPathNode[];
  readonly #ranges: readonly XPathNode[];

  constructor(judge: SetLineJudge) {
    const tops = judge.syntax.top === undefined ? [] : childrenNamed(judge.root, judge.syntax.top.name);
    const groups = tops.flatMap((top) => childrenNamed(top, "groups"));
    const applied = new Set(groups.length === 0 ? [] : tops.flatMap(({ data }) => appliedGroups(data)));
    // `${node}` stands for the group of each cluster member.
    const isApplied = (name: string): boolean =>
      applied.has(name) || (/^node\d$/u.test(name) && applied.has("${node}"));
    this.#judge = judge;
    this.#groups = groups.filter((group) => isApplied(keyOf(group)));
    this.#ranges = [...tops, ...this.#groups]
      .flatMap((node) => childrenNamed(node, "interfaces"))
      .flatMap((node) => childrenNamed(node, "interface-range"));
  }

  /** Names one that has the line. */
  withLine(line: Step): string | undefined {
    const steps = stepsTo(line);
    const has = (node: XPathNode, skipped: number): boolean =>
      this.#judge.matches({ node }, steps.slice(skipped)).some((each) => isConfigured(each.node));
    const group = this.#groups.find((node) => has(node, GROUP_STEPS));
    return nameOf(group ?? this.#rangesFor(steps).find((node) => has(node, RANGE_STEPS)));
  }

  /** Names one that may define an entry which the rule's `*` selects, and which the device has nowhere else. */
  withOtherEntry(rule: Step): string | undefined {
    const selecting = selectingSteps(rule);
    if (selecting.length === 0) return undefined;
    const entriesIn = (node: XPathNode, steps: readonly Step[]): readonly string[] =>
      this.#judge.matches({ node }, steps).flatMap(({ step }) => {
        const keys = stepsTo(step).flatMap((each) => valuesOf(each.node));
        return keys.some(isGroupPattern) ? [] : JSON.stringify(keys.map(displayValue));
      });
    const own = new Set(entriesIn(this.#judge.root, selecting));
    const group = this.#groups.find((node) =>
      entriesIn(node, selecting.slice(GROUP_STEPS)).some((each) => !own.has(each)),
    );
    return nameOf(group ?? this.#rangesFor(selecting)[0]);
  }

  #rangesFor([, parent, list]: readonly Step[]): readonly XPathNode[] {
    return parent?.schema.name === "interfaces" && list?.schema.name === "interface" ? this.#ranges : [];
  }
}

function keyOf({ data }: XPathNode): string {
  return valuesOf(data).map(displayValue).join();
}

function nameOf(template: XPathNode | undefined): string | undefined {
  return template && `${template.schema?.name === "groups" ? "group" : "interface-range"} ${keyOf(template)}`;
}

function appliedGroups(node: DataNode | undefined): readonly string[] {
  if (node !== undefined && hasChildren(node)) return [...node.children.values()].flatMap(appliedGroups);
  return node?.schema.name === "apply-groups" ? valuesOf(node).map(displayValue) : [];
}
