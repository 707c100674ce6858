/** Shortens JSON to a size that an agent can read, and reports what is missing. */

export interface Cut {
  /** Member names and indexes, such as `/rows/3/text`. */
  readonly at: string;
  /** Items of a list, members of an object or characters of a string. */
  readonly shown: number;
  readonly total: number;
}

export interface Bounded {
  readonly data: unknown;
  readonly cut: readonly Cut[];
}

export const MAX_BYTES = 40_000;
/** No reply has so many fields, so only maps lose members. */
const MIN_MEMBERS = 50;
const MIN_CHARACTERS = 1000;
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;

/** JSON in which no character is hidden from a person who reads along. */
export function visibleJson(value: object): string {
  return JSON.stringify(value).replace(INVISIBLE, (character) =>
    character.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`),
  );
}

export function bounded(value: object): Bounded {
  for (let items = 2048; items >= 1; items /= 2) {
    const result = shortened(value, items);
    if (Buffer.byteLength(visibleJson(result)) <= MAX_BYTES) return result;
  }
  return { data: {}, cut: [{ at: "", shown: 0, total: Object.keys(value).length }] };
}

function shortened(root: object, items: number): Bounded {
  const cut: Cut[] = [];
  function visit(value: unknown, at: string): unknown {
    const head = <T>(all: readonly T[], shown: number): readonly T[] => {
      if (all.length > shown) cut.push({ at, shown, total: all.length });
      return all.slice(0, shown);
    };
    if (typeof value === "string") return head(Array.from(value), Math.max(MIN_CHARACTERS, items * 16)).join("");
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return head(value, items).map((each, index) => visit(each, `${at}/${index}`));
    const members = head(Object.entries(value), Math.max(MIN_MEMBERS, items));
    return Object.fromEntries(members.map(([name, each]) => [name, visit(each, `${at}/${name}`)]));
  }
  return { data: visit(root, ""), cut };
}
