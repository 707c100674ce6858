/** The blocks that are open at a row of configuration text. */

export interface Line {
  readonly text: string;
  /** From 1. */
  readonly number: number;
  /** The text of a banner or policy. */
  readonly body?: string | undefined;
  readonly children: readonly Line[];
}

/** A block that ends with a line of its own, whatever the indentation. */
export interface Bracket {
  readonly start: RegExp;
  readonly end: string;
}

export interface Nesting {
  readonly brackets?: readonly Bracket[];
  /** The lines after such a line belong to it, although they are not indented. */
  readonly sections?: RegExp | undefined;
  /** A row that ends all blocks. */
  readonly separator?: string | undefined;
}

interface OpenBlock {
  readonly line: Line;
  readonly children: Line[];
  readonly indent: number;
  readonly end: string | undefined;
}

export class Outline {
  readonly top: Line[] = [];
  readonly #open: OpenBlock[] = [];
  readonly #nesting: Nesting;
  readonly #brackets: readonly Bracket[];

  constructor(nesting: Nesting) {
    this.#nesting = nesting;
    this.#brackets = nesting.brackets ?? [];
  }

  get depth(): number {
    return this.#open.length;
  }

  /** The lines of the open blocks, outermost first. */
  get above(): readonly string[] {
    return this.#open.map(({ line }) => line.text);
  }

  /** The innermost block that still lacks its last line. */
  get unclosed(): Line | undefined {
    return this.#brackets.length === 0 ? undefined : this.#open.at(-1)?.line;
  }

  /** True if the row ends a block. The blocks inside that one end with it. */
  close(row: string): boolean {
    const ends = this.#brackets.length === 0 ? [] : this.#open.map(({ end }) => end);
    const depth = row === this.#nesting.separator ? 0 : ends.lastIndexOf(row.trimStart());
    if (depth >= 0) this.#open.length = depth;
    return depth >= 0;
  }

  /** Leaves the blocks that a row with this indentation is not in. */
  moveTo(row: string): void {
    if (this.#brackets.length > 0) return;
    const indent = this.#indentOf(row);
    while ((this.#open.at(-1)?.indent ?? -1) >= indent) this.#open.pop();
  }

  /** A text block has no lines below it. */
  add(row: string, content: Omit<Line, "children">, isTextBlock: boolean): void {
    const children: Line[] = [];
    const line = { ...content, children };
    (this.#open.at(-1)?.children ?? this.top).push(line);
    const end = this.#brackets.find(({ start }) => start.test(line.text))?.end;
    const mayHaveLines = this.#brackets.length === 0 || end !== undefined;
    if (mayHaveLines && !isTextBlock) this.#open.push({ line, children, indent: this.#indentOf(row), end });
  }

  #indentOf(row: string): number {
    const isInSection = this.#nesting.sections?.test(row) === false;
    return row.search(/\S/u) + Number(isInSection);
  }
}
