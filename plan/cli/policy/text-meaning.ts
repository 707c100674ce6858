/** The meaning of filter lines for the order of commands. It holds on any platform: apart from prefixes, a line is known by its text. */
import { getOrCreate } from "../../../model/grouped.ts";
import { BLOCK, type Diagram, type Diagrams, PASS } from "../../filters/diagrams.ts";
import { prefixRule } from "../../filters/prefix-rule.ts";
import type { Filters, LineMeaning } from "./filters.ts";
import { type FilterName, type FilterPart, type PolicyLine, renamed } from "./policy-lines.ts";

export class TextMeaning implements LineMeaning {
  readonly #diagrams: Diagrams;
  /** For all configurations. */
  readonly #rules = new Map<string, Diagram>();
  readonly #keptFilters: ReadonlySet<string>;

  /** `keptFilters` has the ids of the old filters that the change does not delete as a whole. */
  constructor(diagrams: Diagrams, keptFilters: ReadonlySet<string>) {
    this.#diagrams = diagrams;
    this.#keptFilters = keptFilters;
  }

  rule({ filter: { source }, value }: FilterPart): Diagram {
    if (value === undefined || source.any?.includes(value) === true) return PASS;
    const text = `${source.kind} ${value}`;
    // Platforms disagree about `ge 0`.
    const isPrefix = source.prefixes === true && this.#diagrams.isExact && !value.endsWith(" ge 0");
    return getOrCreate(
      this.#rules,
      text,
      () => (isPrefix ? prefixRule(this.#diagrams, value) : undefined) ?? this.#diagrams.condition(text),
    );
  }

  match(line: PolicyLine, filters: Filters): Diagram {
    if (line.uses[0]?.isVariant === false) return filters.permittedByAny(line.uses);
    return this.#diagrams.condition(byContent(line, filters));
  }

  rejected(): Diagram {
    return BLOCK;
  }

  settings(lines: readonly PolicyLine[], filters: Filters): Diagram {
    const settings = lines.map((line) => [line.part?.value ?? "", byContent(line, filters)] as const);
    return this.#diagrams.passWith(Object.fromEntries(settings));
  }

  series(earlier: Diagram, later: Diagram): Diagram {
    return this.#diagrams.series(earlier, later);
  }

  /** Platforms disagree, so both results must be safe. */
  afterLastEntry(): Diagram {
    return this.#diagrams.condition("passes after the last entry");
  }

  missingTarget(_line: PolicyLine, later: Diagram): Diagram {
    return later;
  }

  continuedDenial(): Diagram {
    return BLOCK;
  }

  /** It is skipped. But a kept map still exists without entries, and denies. */
  missingCall({ id }: FilterName): Diagram {
    return this.#keptFilters.has(id) ? BLOCK : PASS;
  }

  withoutEntries({ source }: FilterName, isDefined: boolean): Diagram {
    return (isDefined ? source.empty : source.missing) === "permit" ? PASS : BLOCK;
  }
}

/** The line with the content of its list in place of the name, so that a copy of the list means the same. */
function byContent({ text, uses: [use] }: PolicyLine, filters: Filters): string {
  return use === undefined ? text : renamed(text, use, String(filters.diagramOf(use).id));
}
