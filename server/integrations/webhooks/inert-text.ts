import { visibleText } from "../../../model/visible-text.ts";

/** What starts a mention, a link, an entity or Markdown in a chat tool. */
const MARKUP = new RegExp(
  [
    /[<@*`~|]/u,
    /(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/u,
    /(?<=\])\(/u,
    /:(?=\/\/)/u,
    /(?<=www)\./u,
    /&(?=#?\w+;)/u,
    /^[>#]/u,
  ]
    .map(({ source }) => source)
    .join("|"),
  "giu",
);

/** From an ASCII character to its full-width form. */
const FULL_WIDTH_OFFSET = 0xfee0;

/**
 * One line that chat tools show as it is: `@all` becomes `＠all`. Escapes would not do, because each tool has its own,
 * and the receiver of an event may pass its text to any of them.
 */
export function inertText(text: string): string {
  const line = visibleText(text.replace(/\s+/gu, " "));
  return line.replace(MARKUP, (character) => String.fromCharCode(character.charCodeAt(0) + FULL_WIDTH_OFFSET));
}
