/** The fields of `value` that CEL expressions read. */
import { type ASTNode, parse } from "@marcbachmann/cel-js";
import { LOOPS } from "../../services/cost/metered-cel.ts";
import { namesIn } from "../../services/compile/expression-names.ts";

export interface Selection {
  /** The members that they can select by name. */
  readonly names: ReadonlySet<string>;
  /** Dotted paths of the parts that they compare or return whole. Each ends with a dot; that of `value` is empty. */
  readonly whole: readonly string[];
}

export const WHOLE_VALUE: Selection = { names: new Set(), whole: [""] };

/** A list and its items have the same path. */
interface Part {
  readonly path: string;
  /** It is `value` or an item of a list, so counting it or iterating over it reads its members. */
  readonly isObject: boolean;
}
type Variables = ReadonlyMap<string, Part | undefined>;

export function selectionOf(expressions: readonly string[]): Selection {
  const uses = new WholeUses();
  try {
    for (const text of expressions) uses.add(parse(text).ast, new Map([["value", { path: "", isObject: true }]]));
  } catch {
    return WHOLE_VALUE;
  }
  return { names: namesIn(expressions), whole: [...uses.paths] };
}

export function isReadWhole({ whole }: Selection, field: string): boolean {
  return whole.some((path) => field.startsWith(path));
}

class WholeUses {
  readonly paths = new Set<string>();

  /** `operands` is a syntax node, or any nesting of arrays with such nodes. */
  add(operands: unknown, variables: Variables): void {
    if (Array.isArray(operands)) for (const each of operands) this.add(each, variables);
    else if (typeof operands === "object" && operands !== null && "op" in operands) {
      const part = this.#part(operands as ASTNode, variables);
      if (part !== undefined) this.paths.add(part.path);
    }
  }

  /** The part of `value` that the node evaluates to, if any. */
  #part(node: ASTNode, variables: Variables): Part | undefined {
    if (node.op === "id") return variables.get(node.args);
    if (node.op === ".") return member(this.#part(node.args[0], variables), node.args[1]);
    if (node.op === "[]") {
      const [of, key] = node.args;
      if (isString(key)) return member(this.#part(of, variables), key.args);
      this.add(key, variables);
      return this.#item(of, variables);
    }
    if (node.op === "rcall" && LOOPS.has(node.args[0])) {
      const [macro, of, [variable, ...body]] = node.args;
      const item = this.#item(of, variables);
      this.add(body, new Map(variables).set(variable?.op === "id" ? variable.args : "", item));
      return macro === "filter" && item !== undefined ? { ...item, isObject: false } : undefined;
    }
    if (node.op === "in" && isString(node.args[0])) this.#part(node.args[1], variables);
    else if (node.op === "rcall" && node.args[0] === "size") this.#item(node.args[1], variables);
    else if (node.op === "call" && ["size", "has"].includes(node.args[0]))
      for (const each of node.args[1]) this.#item(each, variables);
    else this.add(node.args, variables);
    return undefined;
  }

  #item(node: ASTNode, variables: Variables): Part | undefined {
    const part = this.#part(node, variables);
    if (part?.isObject === true) this.paths.add(part.path);
    return part && { ...part, isObject: true };
  }
}

function member(of: Part | undefined, name: string): Part | undefined {
  return of && { path: `${of.path}${name}.`, isObject: false };
}

function isString(node: ASTNode): node is ASTNode & { readonly args: string } {
  return node.op === "value" && typeof node.args === "string";
}
