/** Where patterns are tried. Commands in one string are separated by `;`. */

export interface Mode {
  /** The commands that enter it. Empty for the top level. */
  readonly enter: string;
  /** From the top level: the lines that its commands need. List a mode again for another set-up. */
  readonly setup?: string;
  /** Selects commands, by their first sample without `no`. */
  readonly only?: RegExp;
  readonly release?: string;
  /** Applied after those of the subject. The result may be several commands. */
  readonly replace?: Subject["replace"];
  /** Sequences, for lines that affect each other. The router is compared after each command. */
  readonly stories?: readonly string[];
}

export interface Subject {
  readonly name: string;
  readonly daemons: readonly string[];
  readonly modes: readonly Mode[];
  /** Applied to each sample, where a placeholder needs a particular value. */
  readonly replace?: readonly (readonly [RegExp, string])[];
  /** Samples that are not tried, each with its reason. */
  readonly excluded?: readonly (readonly [RegExp, string])[];
}

export function commandsIn(text = ""): readonly string[] {
  return text.split(/\s*;\s*/u).filter(Boolean);
}
