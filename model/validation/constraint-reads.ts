/** An over-approximation of what the constraints of a schema node read, found without data. */
import { getOrCreate } from "../grouped.ts";
import {
  type ChoiceSchema,
  type DataSchemaNode,
  type Schema,
  type SchemaExpression,
  childSchemas,
  isParentSchema,
} from "../schema.ts";
import { elementTest } from "../xpath/compile/element-test.ts";
import { type PossibleNode, stepPossible } from "../xpath/compile/possible-nodes.ts";
import type { XPathExpression, XPathLocationPath } from "../xpath/expression.ts";
import { depthOf } from "../xpath/looked-at.ts";
import { ExpressionNames } from "../xpath/names.ts";
import { parseXPath } from "../xpath/parse-xpath.ts";
import { plainLeafrefPath } from "./leafref-path.ts";
import type { NodeRules, ReferenceRule } from "./schema-rules.ts";

export interface Reads {
  /** The nodes whose existence, order or value counts. */
  readonly nodes: ReadonlySet<DataSchemaNode> | "any";
  /** All of them are below the constrained node's ancestor at this depth. The root has depth 0. */
  readonly depth: number;
}

const known = new WeakMap<NodeRules, readonly Reads[]>();

/** One for each constraint, because most of them read only their own list entry. */
export function readsOf(schema: Schema, rules: NodeRules): readonly Reads[] {
  return getOrCreate(known, rules, () => new Collector(schema).of(rules));
}

interface Scope {
  readonly names: ExpressionNames;
  readonly current: PossibleNode;
  readonly context: readonly PossibleNode[];
}

/** These do not take the string value of a node-set. */
const OF_NODES: ReadonlySet<string> = new Set(["not", "boolean", "count", "name", "local-name", "namespace-uri"]);
/** Without an argument, these take the string value of the context node. */
const OF_CONTEXT: ReadonlySet<string> = new Set(["string", "number", "string-length", "normalize-space"]);

class Collector {
  readonly #schema: Schema;
  #nodes = new Set<DataSchemaNode>();
  #followed = new Set<DataSchemaNode>();
  #depth = Infinity;
  #readsAny = false;

  constructor(schema: Schema) {
    this.#schema = schema;
  }

  of({ schema: node, reference, uniques }: NodeRules): readonly Reads[] {
    const all: Reads[] = [];
    const collect = (): void => {
      all.push(this.#readsAny ? { nodes: "any", depth: 0 } : { nodes: this.#nodes, depth: this.#depth });
      [this.#nodes, this.#followed, this.#depth, this.#readsAny] = [new Set(), new Set(), Infinity, false];
    };
    for (const { expression } of node.musts) {
      this.#condition(expression, node);
      collect();
    }
    this.#whens(node);
    if (isParentSchema(node)) this.#choices(node.choices.values(), node);
    collect();
    this.#reference(node, reference);
    for (const { leafs } of uniques) for (const each of [node, ...leafs.flat()]) this.#read(each);
    collect();
    return all.filter(({ depth }) => depth !== Infinity);
  }

  #whens(node: DataSchemaNode): void {
    for (const { expression, context } of node.whens)
      this.#condition(expression, context === "self" ? node : (node.parent ?? "root"));
  }

  #choices(choices: Iterable<ChoiceSchema>, parent: DataSchemaNode): void {
    for (const { whens, cases } of choices) {
      for (const { expression } of whens) this.#condition(expression, parent);
      for (const each of cases) this.#choices(each.choices, parent);
    }
  }

  #reference(leaf: DataSchemaNode, rule: ReferenceRule | undefined): void {
    if (rule?.kind === "instance") this.#readsAny = true;
    if (rule?.kind === "union") for (const { reference } of rule.members) this.#reference(leaf, reference);
    if (rule?.kind !== "leafref") return;
    const plain = plainLeafrefPath(this.#schema, leaf, rule.type);
    if (plain === undefined) this.#condition(rule.type.path, leaf);
    else for (const step of plain.steps) this.#read(step);
  }

  /** A node that exists by default does so only if its case is chosen and its `when` holds. */
  #read(node: DataSchemaNode): void {
    if (this.#followed.has(node)) return;
    this.#followed.add(node);
    this.#nodes.add(node);
    this.#depth = Math.min(this.#depth, depthOf(node) - 1);
    if (!mayBeImplied(node)) return;
    this.#whens(node);
    if (node.cases.length === 0) return;
    for (const sibling of childSchemas(this.#schema, node.parent).values())
      if (sibling.cases.length > 0) this.#nodes.add(sibling);
  }

  #condition(expression: SchemaExpression, current: PossibleNode): void {
    const parsed = parseXPath(expression.text, { prefixes: expression.prefixes });
    if (parsed.kind === "error") this.#readsAny = true;
    else
      this.#select(parsed.value, { names: new ExpressionNames(expression, this.#schema), current, context: [current] });
  }

  /** The string value of a parent is made of everything below it. */
  #takeValues(nodes: readonly PossibleNode[]): void {
    if (nodes.some((node) => node === "root" || isParentSchema(node))) this.#readsAny = true;
  }

  /** Returns the nodes that the expression may select. */
  #select(expression: XPathExpression, scope: Scope): readonly PossibleNode[] {
    const select = (each: XPathExpression): readonly PossibleNode[] => this.#select(each, scope);
    switch (expression.kind) {
      case "or":
      case "and":
        expression.operands.forEach(select);
        return [];
      case "union":
        return expression.operands.flatMap(select);
      case "comparison":
      case "arithmetic":
        this.#takeValues([expression.left, expression.right].flatMap(select));
        return [];
      case "negate":
        this.#takeValues(select(expression.operand));
        return [];
      case "path":
        return this.#path(expression, scope);
      case "filter": {
        const context = select(expression.primary);
        for (const each of expression.predicates) this.#select(each, { ...scope, context });
        return context;
      }
      case "call": {
        const { name, arguments: given } = expression;
        const nodes = given.length === 0 && OF_CONTEXT.has(name) ? scope.context : given.flatMap(select);
        if (!OF_NODES.has(name)) this.#takeValues(nodes);
        if (name === "deref" || name === "id") this.#readsAny = true;
        return name === "current" ? [scope.current] : [];
      }
      case "literal":
      case "number":
        return [];
    }
  }

  #path({ start, steps }: XPathLocationPath, scope: Scope): readonly PossibleNode[] {
    let context = start === "root" ? [start] : start === "context" ? scope.context : this.#select(start, scope);
    for (const { axis, test, predicates } of steps) {
      const isUpward = axis === "self" || axis === "parent" || axis.startsWith("ancestor");
      const next =
        isUpward || axis === "child"
          ? stepPossible(context, axis, elementTest(test, scope.names), this.#schema)
          : "any";
      if (next === "any") this.#readsAny = true;
      context = next === "any" ? [] : next;
      if (!isUpward) for (const node of context) if (node !== "root") this.#read(node);
      for (const each of predicates) this.#select(each, { ...scope, context });
    }
    return context;
  }
}

function mayBeImplied(node: DataSchemaNode): boolean {
  if (node.kind === "leaf") return node.defaultText !== undefined;
  return node.kind === "container" ? !node.presence : node.kind === "leaf-list" && node.defaultTexts.length > 0;
}
