/** A line of the exported text, without its secrets. It may continue over several rows, as a banner does. */
export interface SearchedLine {
  readonly text: string;
  readonly path: string;
  /** Of the other nodes whose values are in it. */
  readonly valuePaths: readonly string[];
  /** It joins lines that are also visited one by one. */
  readonly isRange?: true;
}

/** Returns whether the line matches. */
export type LineVisitor = (line: SearchedLine) => boolean;
