/** Finds the documents that definitions nest, and refuses cycles and excessive depth. */
import type { Diagnostic, Result } from "../../model/diagnostic.ts";
import type { KnownDefinition } from "../compile/prepare-instances.ts";
import type { NestedRule } from "../documents/document-types.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { chainText } from "./chain-text.ts";

export type NestingDiagnosticCode = "definition-cycle" | "definition-depth";

export type NestedFinder = (rule: NestedRule) => Promise<Result<KnownDefinition>>;

interface Step {
  readonly from: KnownDefinition;
  readonly rule: NestedRule;
}

interface Resolved {
  readonly known: KnownDefinition;
  /** The longest chain below it. */
  readonly deepest: readonly Step[];
}

/** Visits each document once, so a fault is reported once however many definitions and instances lead to it. */
export class Nesting {
  readonly errors: Diagnostic[] = [];
  readonly #find: NestedFinder;
  readonly #done = new Map<string, Resolved | undefined>();
  readonly #path: Step[] = [];
  readonly #unknown = new Set<string>();

  constructor(find: NestedFinder) {
    this.#find = find;
  }

  /** The definition with its `nested`. Undefined if `errors` says why not. */
  async resolve(known: KnownDefinition): Promise<KnownDefinition | undefined> {
    return known.definition.nested === undefined ? known : (await this.#visit(known))?.known;
  }

  async #visit(from: KnownDefinition): Promise<Resolved | undefined> {
    if (this.#done.has(from.document)) return this.#done.get(from.document);
    const rules = from.definition.nested ?? [];
    const nested: KnownDefinition[] = [];
    let deepest: readonly Step[] = [];
    for (const rule of rules) {
      this.#path.push({ from, rule });
      const inner = await this.#follow(rule);
      this.#path.pop();
      if (inner === undefined) continue;
      nested.push(inner.known);
      if (inner.deepest.length >= deepest.length) deepest = [{ from, rule }, ...inner.deepest];
    }
    const isTooDeep = deepest.length > SERVICE_LIMITS.nestingDepth;
    if (isTooDeep) this.errors.push(tooDeep(deepest));
    const resolved = isTooDeep || nested.length < rules.length ? undefined : { known: { ...from, nested }, deepest };
    this.#done.set(from.document, resolved);
    return resolved;
  }

  async #follow(rule: NestedRule): Promise<Resolved | undefined> {
    const found = await this.#find(rule);
    if (found.kind === "error") {
      if (this.#unknown.has(rule.definition.name)) return undefined;
      this.#unknown.add(rule.definition.name);
      const outer = namesOf(this.#path).slice(0, -1);
      const steps = placesOf(this.#path.slice(0, -1)).reverse();
      for (const { message, places, ...rest } of found.diagnostics)
        this.errors.push({ ...rest, message: `in ${chainText(outer)}: ${message}`, places: [...places, ...steps] });
      return undefined;
    }
    const { document } = found.value;
    const start = this.#done.has(document) ? -1 : this.#path.findIndex(({ from }) => from.document === document);
    if (start < 0) return this.#visit(found.value);
    this.errors.push(cycle(this.#path.slice(start)));
    // Other ways back to it are the same fault.
    for (const { from } of this.#path.slice(start)) this.#done.set(from.document, undefined);
    return undefined;
  }
}

function cycle(steps: readonly Step[]): Diagnostic<NestingDiagnosticCode> {
  return {
    code: "definition-cycle",
    severity: "error",
    message: `definitions nest each other in a cycle: ${chainText(namesOf(steps))}`,
    places: placesOf(steps),
    remedy: "remove one of these entries from definitions",
  };
}

function tooDeep(steps: readonly Step[]): Diagnostic<NestingDiagnosticCode> {
  return {
    code: "definition-depth",
    severity: "error",
    message: `definitions are nested more than ${String(SERVICE_LIMITS.nestingDepth)} levels deep: ${chainText(namesOf(steps))}`,
    places: placesOf(steps),
    remedy: "list the inner definitions in an outer one",
  };
}

function namesOf(steps: readonly Step[]): readonly string[] {
  return steps.flatMap(({ from, rule }, index) => [
    ...(index === 0 ? [from.definition.name] : []),
    rule.definition.name,
  ]);
}

function placesOf(steps: readonly Step[]): Diagnostic["places"][number][] {
  return steps.map(({ rule }) => ({ kind: "source", position: rule.definitionPosition }));
}
