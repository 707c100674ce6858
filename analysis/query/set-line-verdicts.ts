/**
 * What the `set` lines of a compliance rule say of a Junos or SR Linux configuration.
 *
 *     set system ntp server 192.0.2.1     that node
 *     set system syslog host *            any host
 *     set interfaces ge-* mtu 9000        one verdict for each interface that `ge-*` selects
 */
import { type Step, stepsTo } from "../../codec/set-text/match-words.ts";
import { nodeWords } from "../../codec/set-text/print-set-text.ts";
import type { SetSyntax } from "../../codec/set-text/syntax.ts";
import { valueText } from "../../codec/set-text/values.ts";
import { type DataSchemaNode, childSchemas, isParentSchema } from "../../model/schema.ts";
import { type DataNode, type DataTree, NO_CHILDREN, hasChildren, segmentOf } from "../../model/tree.ts";
import { Conditions } from "../../model/validation/conditions.ts";
import { Findings } from "../../model/validation/finding.ts";
import { type Value, displayValue, plainValue } from "../../model/value.ts";
import { matchesWildcard } from "../../model/wildcard.ts";
import type { XPathNode } from "../../model/xpath/data-document.ts";
import type { HiddenTest } from "./query-model.ts";
import { hasWildcard, isGroupPattern, selectingSteps, valuesOf } from "./set-line-rule.ts";

/** What one line of a rule says of one list entry that it selects, or of the device. */
export interface SetVerdict {
  /** The rule's line, with the keys of the selected entries. */
  readonly line: Step;
  /** The configured nodes that match it. */
  readonly found: readonly Step[];
  /** True also for a default that is in effect. Undefined: it depends on a secret. */
  readonly isPresent: boolean | undefined;
}

/** A node of the device, and the way to it. */
export interface Place {
  readonly node: XPathNode;
  readonly step?: Step | undefined;
}

const SECRET = plainValue("string", "(secret)");

export class SetLineJudge {
  readonly syntax: SetSyntax;
  /** Of the accessible tree, which has the defaults in effect. */
  readonly root: XPathNode;
  readonly #isHidden: HiddenTest;

  constructor(syntax: SetSyntax, tree: DataTree, isHidden: HiddenTest) {
    this.syntax = syntax;
    this.root = new Conditions(tree, { nodes: "config", findings: new Findings(1) }).configuration.root;
    this.#isHidden = isHidden;
  }

  verdicts(rule: Step): readonly SetVerdict[] {
    const selecting = selectingSteps(rule);
    const rest = stepsTo(rule).slice(selecting.length);
    return this.matches({ node: this.root }, selecting).map((selected) => {
      const line = rest.reduce<Step | undefined>((parent, step) => ({ ...step, parent }), selected.step) ?? rule;
      const matches = this.matches(selected, rest);
      if (matches.some(({ node }) => this.#comparesSecret(rule, node)))
        return { line, found: [], isPresent: undefined };
      const found = matches.flatMap(({ node, step }) => (step !== undefined && isConfigured(node) ? step : []));
      return { line, found, isPresent: matches.length > 0 };
    });
  }

  /** The nodes that match the steps below `start`. A secret matches every value. */
  matches(start: Place, steps: readonly Step[]): readonly Place[] {
    let places = [start];
    for (const wanted of steps)
      places = places.flatMap(({ node: parent, step }) =>
        childrenLike(parent, wanted.schema)
          .filter((node) => this.#fits(node, wanted))
          .map((node) => ({ node, step: foundStep(wanted, step, node) })),
      );
    // The accessible tree also has the non-presence containers without content.
    return places.filter(({ node }) => node.schema?.kind !== "container" || node.data !== undefined);
  }

  /** Without secrets. */
  textOf(line: Step): string {
    const words = stepsTo(line).map(({ schema, node }) => nodeWords(this.syntax, schema, node && this.#redacted(node)));
    const text = `set${this.syntax.vendor === "junos" ? "" : " /"}${words.join("")}`;
    return text.replace(/ "([\w./:@+*()-]+)"/gu, " $1");
  }

  #fits(node: XPathNode, wanted: Step): boolean {
    const isPattern = hasWildcard(wanted);
    const isDefault = node.value !== undefined && !isConfigured(node);
    if (isDefault && (isPattern || wanted.node === undefined)) return false;
    const { schema } = wanted;
    const present = node.value === undefined ? valuesOf(node.data) : [node.value];
    const isInGroup = node.schema !== schema;
    return valuesOf(wanted.node).every((each, at) => {
      const value = present[at];
      const leaf = schema.kind === "list" ? schema.keys[at] : schema;
      if (value === undefined || leaf === undefined || !("type" in leaf)) return false;
      if (this.#isSecret(schema, value)) return true;
      const text = displayValue(each);
      if (isInGroup && isGroupPattern(value)) return isPattern || mayInherit(displayValue(value), text);
      return text === displayValue(value) || (isPattern && matchesWildcard(text, valueText(this.syntax, leaf, value)));
    });
  }

  #comparesSecret(rule: Step, { value }: XPathNode): boolean {
    return stepsTo(rule).some((step) =>
      valuesOf(step.node).some(
        (each) => displayValue(each) !== "*" && this.#isSecret(step.schema, step === rule ? (value ?? each) : each),
      ),
    );
  }

  #redacted(node: DataNode): DataNode {
    const shown = (value: Value): Value =>
      displayValue(value) !== "*" && this.#isSecret(node.schema, value) ? SECRET : value;
    if (node.kind === "entry") return { ...node, keys: node.keys.map(shown) };
    return "value" in node ? { ...node, value: shown(node.value) } : node;
  }

  #isSecret(schema: DataSchemaNode, value: Value): boolean {
    return value.kind === "sealed" || (value.type !== "empty" && this.#isHidden(schema));
  }
}

/** Whether a group's key, such as `<ge-*>`, may match. One with `?` or a class of characters is taken to. */
function mayInherit(groupKey: string, key: string): boolean {
  return /[?[]/u.test(groupKey) || matchesWildcard(groupKey.slice(1, -1), key);
}

/** A Junos group repeats the schema, so its nodes are found by name. */
function childrenLike(parent: XPathNode, schema: DataSchemaNode): readonly XPathNode[] {
  return parent.schema === schema.parent
    ? parent.document.childrenOf(parent, schema)
    : childrenNamed(parent, schema.name);
}

export function childrenNamed(parent: XPathNode, name: string): readonly XPathNode[] {
  const { schema, document } = parent;
  if (schema !== undefined && !isParentSchema(schema)) return [];
  const named = [...childSchemas(document.schema, schema).values()].filter((each) => each.name === name);
  return named.flatMap((each) => document.childrenOf(parent, each));
}

export function isConfigured({ data }: XPathNode): boolean {
  return data !== undefined && !(data.kind === "leaf" && data.origin === "default");
}

function foundStep(wanted: Step, parent: Step | undefined, { data }: XPathNode): Step {
  if (data === undefined) return { ...wanted, parent };
  const node = hasChildren(data) ? { ...data, children: NO_CHILDREN } : data;
  return { ...wanted, parent, node, segment: segmentOf(data) };
}
