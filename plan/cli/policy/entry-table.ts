/**
 * The numbered entries of a filter, combined so that the first match decides.
 *
 * They are the leaves of a tree over the digits of their numbers, and each node remembers the diagram of its range.
 * A change of one entry in 20,000 therefore combines a few diagrams, not 20,000.
 */
import { type Diagram, type Diagrams, NO_MATCH } from "../../filters/diagrams.ts";

interface Range {
  readonly parts: (Range | undefined)[];
  diagram: Diagram | undefined;
}

const RADIX = 4;
const NUMBERS = 2 ** 32;

export class EntryTable {
  readonly #root: Range = { parts: [], diagram: undefined };
  readonly #diagrams: Diagrams;
  readonly #entryAt: (seq: number) => Diagram;

  constructor(diagrams: Diagrams, entryAt: (seq: number) => Diagram) {
    this.#diagrams = diagrams;
    this.#entryAt = entryAt;
  }

  /** The entry was added, changed or removed. */
  invalidate(seq: number): void {
    let range = this.#root;
    range.diagram = undefined;
    for (let size = NUMBERS / RADIX; size >= 1; size /= RADIX) {
      range = range.parts[Math.floor(seq / size) % RADIX] ??= { parts: [], diagram: undefined };
      range.diagram = undefined;
    }
  }

  /** Of the entries with this number or a higher one. */
  from(seq: number): Diagram {
    return this.#combined(this.#root, 0, NUMBERS, seq);
  }

  #combined(range: Range | undefined, start: number, size: number, from: number): Diagram {
    if (range === undefined || start + size <= from) return NO_MATCH;
    const isWhole = start >= from;
    if (isWhole && range.diagram !== undefined) return range.diagram;
    const step = size / RADIX;
    // From the right, because an entry that continues needs the later ones.
    const diagram = range.parts.reduceRight<Diagram>(
      (later, part, at) => this.#diagrams.first(this.#combined(part, start + at * step, step, from), later),
      size === 1 ? this.#entryAt(start) : NO_MATCH,
    );
    if (isWhole) range.diagram = diagram;
    return diagram;
  }
}
