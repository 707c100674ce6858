/** What an expression asks about, found without data: to know whose change may give it another value. */
import type { DataSchemaNode, Schema, SchemaExpression } from "../schema.ts";
import { elementTest } from "./compile/element-test.ts";
import type { XPathAxis, XPathExpression, XPathLocationPath } from "./expression.ts";
import { ExpressionNames } from "./names.ts";
import { parseXPath } from "./parse-xpath.ts";
import { type PossibleNode, type PossibleNodes, stepPossible } from "./compile/possible-nodes.ts";

export interface LookedAt {
  readonly node: DataSchemaNode;
  /** So many nodes, from the top, stand above it and above the context node alike; below these it may be any instance. */
  readonly shared: number;
}

/**
 * The nodes at the ends of all paths of an expression, for context nodes of one schema node (undefined: the root). Left out is what a path
 * may find anywhere (`//*`), or by the value of a reference (`deref()`). None where it cannot be read.
 */
export function lookedAt(
  expression: SchemaExpression,
  schema: Schema,
  context: DataSchemaNode | undefined,
): readonly LookedAt[] {
  const parsed = parseXPath(expression.text, { prefixes: expression.prefixes });
  if (parsed.kind === "error") return [];
  const own: Reach = { possible: [context ?? "root"], shared: depthOf(context ?? "root") };
  const walk = new Walk(schema, new ExpressionNames(expression, schema), own);
  walk.expression(parsed.value, own);
  return walk.found;
}

/** Where a path has got to. */
interface Reach {
  readonly possible: PossibleNodes;
  readonly shared: number;
}

const ANYWHERE: Reach = { possible: "any", shared: 0 };

class Walk {
  readonly found: LookedAt[] = [];
  readonly #schema: Schema;
  readonly #names: ExpressionNames;
  /** What `current()` is. */
  readonly #own: Reach;

  constructor(schema: Schema, names: ExpressionNames, own: Reach) {
    this.#schema = schema;
    this.#names = names;
    this.#own = own;
  }

  /** Gives where the nodes are that the expression selects, `ANYWHERE` if it selects none. */
  expression(expression: XPathExpression, at: Reach): Reach {
    switch (expression.kind) {
      case "or":
      case "and":
      case "union":
        for (const each of expression.operands) this.expression(each, at);
        return ANYWHERE;
      case "comparison":
      case "arithmetic":
        this.expression(expression.left, at);
        this.expression(expression.right, at);
        return ANYWHERE;
      case "negate":
        this.expression(expression.operand, at);
        return ANYWHERE;
      case "path":
        return this.#path(expression, at);
      case "filter": {
        const reach = this.expression(expression.primary, at);
        for (const each of expression.predicates) this.expression(each, reach);
        return reach;
      }
      case "call":
        for (const each of expression.arguments) this.expression(each, at);
        return expression.name === "current" ? this.#own : ANYWHERE;
      case "literal":
      case "number":
        return ANYWHERE;
    }
  }

  #path({ start, steps }: XPathLocationPath, at: Reach): Reach {
    let reach = start === "root" ? ROOT : start === "context" ? at : this.expression(start, at);
    for (const { axis, test, predicates } of steps) {
      const possible = stepPossible(reach.possible, axis, elementTest(test, this.#names), this.#schema);
      reach = { possible, shared: Math.min(reach.shared, highest(possible, axis)) };
      for (const each of predicates) this.expression(each, reach);
    }
    const { possible, shared } = reach;
    if (possible !== "any") for (const node of possible) if (node !== "root") this.found.push({ node, shared });
    return reach;
  }
}

const ROOT: Reach = { possible: ["root"], shared: 0 };

/** How far up a step may have gone before it came to these nodes. */
function highest(nodes: PossibleNodes, axis: XPathAxis): number {
  if (nodes === "any") return 0;
  const depth = Math.min(...nodes.map(depthOf));
  switch (axis) {
    case "parent":
    case "ancestor":
    case "ancestor-or-self":
      return depth;
    case "following-sibling":
    case "preceding-sibling":
      return depth - 1;
    default:
      return Number.POSITIVE_INFINITY;
  }
}

/** The number of nodes on the way from the top to it, itself included. */
export function depthOf(node: PossibleNode): number {
  let depth = 0;
  for (let at: DataSchemaNode | undefined = node === "root" ? undefined : node; at !== undefined; at = at.parent)
    depth += 1;
  return depth;
}
