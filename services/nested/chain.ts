/** The way from an instance's definition to a nested one. */
import { type Diagnostic, type Result, type SourcePosition, failure, formatPlace } from "../../model/diagnostic.ts";
import { chainText } from "./chain-text.ts";

export interface Chain {
  /** Names, from the instance's own definition to the nested one. */
  readonly definitions: readonly string[];
  /** The entries of `definitions` that lead there, innermost first. */
  readonly steps: readonly SourcePosition[];
  readonly instance: SourcePosition;
}

/** The errors of a nested definition name the chain, and are also located at each step and at the instance. */
export function inChain<T>(result: Result<T>, chain: Chain | undefined): Result<T> {
  if (result.kind === "ok" || chain === undefined) return result;
  const outer = [...chain.steps, chain.instance].map((position) => ({ kind: "source", position }) as const);
  const listed = new Set(outer.map(formatPlace));
  return failure(
    result.diagnostics.map(
      (each): Diagnostic => ({
        ...each,
        message: `in ${chainText(chain.definitions)}: ${each.message}`,
        places: [...each.places.filter((place) => !listed.has(formatPlace(place))), ...outer],
      }),
    ),
  );
}

/** The errors of the parts of one instance. An error that many rounds or chains share is kept once, with its first chain. */
export class PartErrors {
  readonly #byCause = new Map<string, readonly Diagnostic[]>();
  #isOverLimit = false;

  get all(): readonly Diagnostic[] {
    return [...this.#byCause.values()].flat();
  }

  /** Further parts would only repeat the error. */
  get isOverLimit(): boolean {
    return this.#isOverLimit;
  }

  take<T>(result: Result<T>, chain: Chain | undefined): T | undefined {
    if (result.kind === "ok") return result.value;
    for (const each of result.diagnostics) {
      const cause = JSON.stringify(each);
      const located = this.#byCause.has(cause) ? undefined : inChain(failure([each]), chain);
      if (located?.kind === "error") this.#byCause.set(cause, located.diagnostics);
      this.#isOverLimit ||= each.code === "rule-limit" || each.code === "expression-limit";
    }
    return undefined;
  }
}
