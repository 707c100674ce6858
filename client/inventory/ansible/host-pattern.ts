/** Host patterns such as `leaf[01:20:2].example.net:830` and `rack-[a:c]`. */
import { MAX_HOSTS, invalidInventory } from "../host.ts";

const MAX_LENGTH = 1_000;
const LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

export function expandPattern(
  pattern: string,
  source: string,
): { readonly names: readonly string[]; readonly port: number | undefined } {
  if (pattern.length > MAX_LENGTH)
    throw invalidInventory(source, `expected a host or a range of at most ${String(MAX_LENGTH)} characters`);
  const [, host = pattern, port] = /^((?:[^:[]|\[[^\]]*\])+):(\d+)$/u.exec(pattern) ?? [];
  let names = [""];
  for (const [index, part] of host.split(/\[([^\]]*)\]/u).entries()) {
    const values = index % 2 === 0 ? [part] : rangeOf(part);
    if (values.length === 0 || names.length * values.length > MAX_HOSTS)
      throw invalidInventory(
        source,
        `expected a range such as [01:20] or [a:f], of at most ${String(MAX_HOSTS)} hosts`,
      );
    names = names.flatMap((name) => values.map((value) => name + value));
  }
  return { names, port: port === undefined ? undefined : Number(port) };
}

/** Empty if the range is invalid. */
function rangeOf(text: string): readonly string[] {
  const [from = "", to = "", step = "1"] = text.split(":");
  const isLetters = /^[a-z]:[a-z](?::\d+)?$/iu.test(text);
  if (!isLetters && !/^\d*:\d+(?::\d+)?$/u.test(text)) return [];
  const [first, last] = isLetters ? [LETTERS.indexOf(from), LETTERS.indexOf(to)] : [Number(from), Number(to)];
  const length = Math.floor((last - first) / Number(step)) + 1;
  if (!(length <= MAX_HOSTS)) return [];
  return Array.from({ length }, (_, index) => first + index * Number(step)).map((value) =>
    isLetters ? LETTERS.charAt(value) : String(value).padStart(from.length, "0"),
  );
}
