/**
 * Finds the mistakes in a condition that CEL would answer with `false`: a member that the model lacks, a secret, and a
 * comparison of different types.
 */
import { type ASTNode, parse } from "@marcbachmann/cel-js";
import { nearNames } from "../../model/near-names.ts";
import { ANY_SHAPE, type ValueShape, type ValueType, eitherShape } from "./value-shape.ts";
import { getOrCreate } from "../../model/grouped.ts";

const BOOL: ValueShape = { types: ["bool"] };
const COMPARISONS: ReadonlySet<string> = new Set(["==", "!=", "<", "<=", ">", ">="]);
const ARITHMETIC: ReadonlySet<string> = new Set(["+", "-", "*", "/", "%", "-_"]);
const LOOPS: ReadonlySet<string> = new Set(["all", "exists", "exists_one", "map", "filter"]);
const SHOWN_MEMBERS = 20;

type Scope = ReadonlyMap<string, ValueShape>;

/** The first mistake in an expression that `readCel` has accepted, if `value` has this shape. */
export function conditionMistake(expression: string, value: ValueShape): string | undefined {
  const check = new Check();
  const { types } = check.shapeOf(parse(expression).ast, new Map([["value", value]]));
  if (!types.includes("bool") && !types.includes("any")) check.mistakes.push("the result is not a boolean");
  return check.mistakes[0];
}

/** The same for an expression with any result. */
export function expressionMistake(expression: string, value: ValueShape): string | undefined {
  const check = new Check();
  check.shapeOf(parse(expression).ast, new Map([["value", value]]));
  return check.mistakes[0];
}

class Check {
  readonly mistakes: string[] = [];
  readonly #shapes = new Map<ASTNode, ValueShape>();

  shapeOf(ast: ASTNode, scope: Scope): ValueShape {
    return getOrCreate(this.#shapes, ast, () => this.#find(ast, scope));
  }

  #find(ast: ASTNode, scope: Scope): ValueShape {
    switch (ast.op) {
      case "value":
        return literalShape(ast.args);
      case "id":
        return scope.get(ast.args) ?? ANY_SHAPE;
      case ".":
        return this.#member(ast.args[0], ast.args[1], scope);
      case "[]": {
        const [of, index] = ast.args;
        if (index.op === "value" && typeof index.args === "string") return this.#member(of, index.args, scope);
        this.shapeOf(index, scope);
        return this.shapeOf(of, scope).element ?? ANY_SHAPE;
      }
      case "in":
        return this.#contains(ast.args[0], ast.args[1], scope);
      case "call":
        for (const each of ast.args[1]) this.shapeOf(each, scope);
        return ast.args[0] === "size" ? { types: ["number"] } : ANY_SHAPE;
      case "rcall":
        return this.#method(...ast.args, scope);
      case "list":
        return { types: ["list"], element: eitherShape(ast.args.map((each) => this.shapeOf(each, scope))) };
      case "map":
        for (const each of ast.args.flat()) this.shapeOf(each, scope);
        return ANY_SHAPE;
      case "!_":
      case "-_":
        this.shapeOf(ast.args, scope);
        return ast.op === "!_" ? BOOL : { types: ["number"] };
      case ".?":
        return ANY_SHAPE;
      default:
        return this.#operator(ast.op, ast.args, scope);
    }
  }

  #operator(operator: string, operands: readonly ASTNode[], scope: Scope): ValueShape {
    const [left, right] = operands;
    const [first = ANY_SHAPE, second = ANY_SHAPE] = operands.map((each) => this.shapeOf(each, scope));
    if (COMPARISONS.has(operator) && left !== undefined && right !== undefined) {
      this.#compare(left, first, right, second);
      return BOOL;
    }
    return ARITHMETIC.has(operator) ? { types: ["number", "string", "list"] } : ANY_SHAPE;
  }

  #compare(left: ASTNode, first: ValueShape, right: ASTNode, second: ValueShape): void {
    const [a, b] = [comparable(first), comparable(second)];
    if (a.length === 0 || b.length === 0 || a.includes("any") || b.includes("any")) return;
    if (!a.some((type) => b.includes(type)))
      this.mistakes.push(`${textOf(left)} is a ${a.join(" or ")}, but is compared with a ${b.join(" or ")}`);
    const isQualified = right.op === "value" && typeof right.args === "string" && right.args.includes(":");
    if (isQualified && first.types.every((type) => type === "identity"))
      this.mistakes.push(`${textOf(left)} is an identity; compare it with a name without its module`);
  }

  #contains(element: ASTNode, collection: ASTNode, scope: Scope): ValueShape {
    const shape = this.shapeOf(collection, scope);
    if (shape.types.every((type) => type === "map") && element.op === "value" && typeof element.args === "string")
      this.#member(collection, element.args, scope);
    else this.#compare(element, this.shapeOf(element, scope), collection, shape.element ?? ANY_SHAPE);
    return BOOL;
  }

  #method(name: string, receiver: ASTNode, args: readonly ASTNode[], scope: Scope): ValueShape {
    const shape = this.shapeOf(receiver, scope);
    const [variable] = args;
    const inside =
      LOOPS.has(name) && variable?.op === "id"
        ? new Map([...scope, [variable.args, shape.element ?? ANY_SHAPE]])
        : scope;
    for (const each of args) this.shapeOf(each, inside);
    if (name === "size") return { types: ["number"] };
    return name === "filter" && shape.element !== undefined ? shape : ANY_SHAPE;
  }

  #member(of: ASTNode, name: string, scope: Scope): ValueShape {
    const { types, members } = this.shapeOf(of, scope);
    if (types.includes("any")) return ANY_SHAPE;
    const all = members?.() ?? [];
    const found = all.filter(([each]) => each === name).map(([, shape]) => shape);
    if (found.some((shape) => !shape.types.includes("secret"))) return eitherShape(found);
    if (found.length > 0) this.mistakes.push(`${name} is a secret or anydata and cannot be queried`);
    else if (all.length === 0)
      this.mistakes.push(`${textOf(of)} is a ${comparable({ types }).join(" or ")} and has no member ${name}`);
    else this.mistakes.push(`${textOf(of)} has no member ${name}; expected ${suggestions(name, all)}`);
    return ANY_SHAPE;
  }
}

function suggestions(name: string, members: readonly (readonly [string, ValueShape])[]): string {
  const names = [...new Set(members.map(([each]) => each))];
  const near = nearNames(name, names);
  const shown = (near.length > 0 ? near : names).map((each) => (/^\w+$/u.test(each) ? each : `["${each}"]`));
  return shown.slice(0, SHOWN_MEMBERS).join(", ") + (shown.length > SHOWN_MEMBERS ? ", ..." : "");
}

function comparable({ types }: ValueShape): readonly ValueType[] {
  return [...new Set(types.map((type) => (type === "identity" ? "string" : type)))];
}

function literalShape(literal: unknown): ValueShape {
  if (typeof literal === "bigint" || typeof literal === "number") return { types: ["number"] };
  if (typeof literal === "boolean") return BOOL;
  return typeof literal === "string" ? { types: ["string"] } : ANY_SHAPE;
}

function textOf({ input, start, end }: ASTNode): string {
  return input.slice(start, end);
}
