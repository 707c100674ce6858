/**
 * A sentence for a reviewer, with its meaning as data. Approvals and digests use only the code and the values, so a
 * sentence can be reworded. A change to a code or its values asks for new approvals of the open plans that have it.
 */

export interface Coded {
  readonly code: string;
  /** Names, lines, addresses and numbers. The sentence may shorten a list. */
  readonly values: readonly (string | readonly string[])[];
}

export interface CodedText extends Coded {
  readonly message: string;
}

/** Plans of releases up to 0.30 have only the sentence. */
export interface StoredText extends Partial<Coded> {
  readonly message: string;
}

type Value = string | number | boolean | undefined;
export type Values = readonly (Value | readonly Value[])[];

export function coded(code: string, values: Values, message: string): CodedText {
  const textOf = (value: Value): string => String(value ?? "");
  return { code, values: values.map((each) => (typeof each === "object" ? each.map(textOf) : textOf(each))), message };
}

export function codeOf({ code, values }: Coded): Coded {
  return { code, values };
}

export function messagesOf(texts: readonly StoredText[]): readonly string[] {
  return texts.map(({ message }) => message);
}

/** Equal for all wordings of a text. */
export function meaningOf({ code, values, message }: StoredText): string {
  return code === undefined ? message : JSON.stringify([code, values]);
}

/** The texts that `others` lack. Sentences are compared only where one side has no code. */
export function furtherTexts<Text extends StoredText>(
  texts: readonly Text[],
  others: readonly StoredText[],
): readonly Text[] {
  const meanings = new Set(others.map(meaningOf));
  const sentences = new Set(messagesOf(others));
  return texts.filter((each) =>
    each.code === undefined
      ? !sentences.has(each.message)
      : !meanings.has(meaningOf(each)) && !meanings.has(each.message),
  );
}
