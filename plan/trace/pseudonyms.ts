/** Gives each secret one name, and replaces it wherever else it occurs, as in an echo or an error message. */
import { getOrCreate } from "../../model/grouped.ts";
import { PSEUDONYM_STEM } from "../../model/trace.ts";

const SHORTEST = 4;
const PHRASE_WORDS = 3;
/** A small number, or an address. The end of a line that is taken for a secret often has these. */
export const ORDINARY = /^(?:\d{1,5}|\d+(?:\.\d+){3}(?:\/\d+)?|[\da-f]*:[\da-f:]*:[\da-f:]*(?:\/\d+)?)$/iu;
const WORD_START = String.raw`(?<![^\s"'\x60=,(\[>])`;
const WORD_END = String.raw`(?=$|[\s"'\x60,;:)\]/?<]|\.(?:\s|$))`;

export class Pseudonyms {
  readonly #names = new Map<string, string>();
  /** The name for each form in which a secret, or a word of it, may appear. */
  readonly #forms = new Map<string, string>();
  readonly #words = new Map<string, string>();
  readonly #keywords: ReadonlySet<string>;
  #search: RegExp | undefined;

  /** A secret that equals a keyword is replaced only where it is known to be one. */
  constructor(keywords: ReadonlySet<string> = new Set()) {
    this.#keywords = keywords;
  }

  of(secret: string): string {
    return getOrCreate(this.#names, secret, () => {
      const name = this.#forms.get(secret) ?? this.#nextName();
      const words = secret.split(/[\s"]+/u);
      // The plain words of a passphrase occur elsewhere too, as do those of a sentence that was taken for a secret.
      const unusual = words.filter((word) => /[^a-z.,]/u.test(word.slice(1)));
      const suspects = words.length - unusual.length < PHRASE_WORDS ? words : unusual;
      const parts = [secret, ...suspects].filter((each) => this.#isDistinct(each));
      for (const form of parts.flatMap(formsOf)) getOrCreate(this.#forms, form, () => name);
      this.#search = undefined;
      return name;
    });
  }

  /** For a word that may as well be an ordinary one. `conceal` does not search for it. */
  ofWord(word: string): string {
    return getOrCreate(this.#words, word, () => this.#nextName());
  }

  /** Replaces the secrets that have a name. */
  conceal(text: string): string {
    if (this.#forms.size === 0) return text;
    this.#search ??= searchFor([...this.#forms.keys()]);
    return text.replace(this.#search, (form) => this.#forms.get(form) ?? PSEUDONYM_STEM);
  }

  /** For a text that is known to have these secrets, however short, or to answer one. A device may repeat a part of a secret. */
  concealKnown(text: string, secrets: readonly string[]): string {
    const given = secrets.filter((secret) => secret !== "");
    if (given.length === 0) return text;
    return text.replace(/\S+/gu, (word) => {
      const bare = word.replace(/^["'`(]+|["'`).,:]+$/gu, "");
      const isPart = (secret: string): boolean => this.#isDistinct(bare) && secret.includes(bare);
      const whole = given.find((secret) => secret === word || secret === bare || isPart(secret));
      if (whole !== undefined) return this.of(whole);
      const inside = given.filter((secret) => this.#isDistinct(secret));
      return inside.reduce((left, secret) => left.replaceAll(secret, () => this.of(secret)), word);
    });
  }

  #nextName(): string {
    return PSEUDONYM_STEM + String(this.#names.size + this.#words.size + 1).padStart(2, "0");
  }

  #isDistinct(word: string): boolean {
    return word.length >= SHORTEST && !ORDINARY.test(word) && !this.#keywords.has(word);
  }
}

function formsOf(text: string): readonly string[] {
  const inXml = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
  return [text, inXml, JSON.stringify(text).slice(1, -1), encodeURIComponent(text.toWellFormed())];
}

/** A short or plain secret counts only as a whole word: the password `cisco` must not alter `http://cisco.com/ns`. */
function searchFor(forms: readonly string[]): RegExp {
  const expressions = forms
    .toSorted((a, b) => b.length - a.length)
    .map((form) => {
      const isRare = form.length >= 8 && /[^a-z]/u.test(form);
      return isRare ? RegExp.escape(form) : WORD_START + RegExp.escape(form) + WORD_END;
    });
  return new RegExp(expressions.join("|"), "gu");
}
