import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type FilterEntry, nameEntries, numberEntries } from "../../../resources/mapping/entry-places.ts";

interface Entry extends FilterEntry {
  readonly host: string;
  readonly port?: string | undefined;
}

/** `10:a` has a number, `web:a` a name, and `a/22` two fields. */
function entries(text: string): Entry[] {
  return (text.match(/\S+/gu) ?? []).map((word) => {
    const [, key, host = "", port] = /^(?:(\w+):)?(\w+)(?:\/(\w+))?$/u.exec(word) ?? [];
    return { host, port, ...(/^\d+$/u.test(key) ? { sequence: Number(key) } : { name: key }) };
  });
}

const keys = (places: readonly { key: number | string }[]): string => places.map(({ key }) => key).join(" ");

describe("numbered entries", () => {
  it.each([
    ["a new list", "", "a b c", "10 20 30"],
    ["a removal (case 311)", "10:a 20:b 30:c", "b c", "20 30"],
    ["an insertion", "10:a 20:b", "x a y z b w", "5 10 13 16 20 30"],
    ["an edit in place", "7:a 9:b 40:c", "a x c", "7 9 40"],
    ["the number of a removed entry", "10:a 20:b 30:c", "b c x", "20 30 40"],
    ["two entries for one", "10:a 20:b 40:c", "a x y c", "10 19 28 40"],
    ["given numbers", "10:a 20:b", "10:a 12:x y b", "10 12 16 20"],
    ["a name, which is no number", "10:a 20:b", "web:b", "20"],
  ])("moves nothing for %s", (_, present, wanted, expected) => {
    const { places, ...findings } = numberEntries(entries(present), entries(wanted));
    expect(keys(places)).toBe(expected);
    expect(findings).toEqual({});
  });

  it.each([
    ["no room before", "1:a 2:b 20:c 30:d", "a x b c d", "1 7 13 20 30", "(2 to 13)"],
    ["an edit that could pass through another entry", "10:a/22 20:b/22", "b/23 b/22", "9 20", "(10 to 9)"],
    ["no room behind", "10:a 11:b 12:c 13:d", "a x b c d", "3 6 11 12 13", "(10 to 3)"],
    ["another order", "10:a 20:b 30:c", "b c a", "20 30 40", "(10 to 40)"],
    ["a number that another entry claims", "10:a 20:last", "10:a 20:x last", "10 20 30", "(20 to 30)"],
  ])("moves the fewest entries for %s, and warns", (_, present, wanted, expected, moves) => {
    const { places, warning, duplicate } = numberEntries(entries(present), entries(wanted));
    expect(keys(places)).toBe(expected);
    expect(warning).toContain(moves);
    expect(duplicate).toBeUndefined();
  });

  it("finds an edited entry beside a removed one by its other fields", () => {
    const rule = (host: string, port: string, sequence?: number) => ({ action: "deny", host, port, sequence });
    const { places } = numberEntries([rule("a", "1", 10), rule("b", "2", 20), rule("c", "3", 30)], [rule("b", "9")]);
    expect(places).toMatchObject([{ key: 20, was: { host: "b" }, isSame: false }]);
  });

  it("avoids reserved numbers and stays below the highest", () => {
    expect(keys(numberEntries(entries("10:a 20:b"), entries("a x b"), { reserved: [15] }).places)).toBe("10 14 20");
    expect(keys(numberEntries([], entries("a b c"), { max: 9 }).places)).toBe("2 4 6");
    expect(numberEntries([], entries("1:a x 2:b")).refusal).toContain("no sequence number is free");
  });

  it("reports equal entries, unless the device has them already", () => {
    const duplicate = (present: string, wanted: string): string | undefined =>
      numberEntries(entries(present), entries(wanted)).duplicate;
    expect(duplicate("10:a", "a a")).toContain("entry 20 equals entry 10");
    expect(duplicate("10:a 20:b 30:c", "10:b 20:c")).toContain("entry 10 would equal the present entry 20");
    expect(duplicate("10:a 20:b", "10:x 20:a 30:b")).toBeUndefined();
    expect(duplicate("10:a 20:a", "a a")).toBeUndefined();
  });

  it("changes only one of 500", () => {
    const present = Array.from({ length: 500 }, (_, index) => ({ sequence: index + 1, host: String(index) }));
    const wanted = present.filter((_, index) => index !== 3).map(({ host }) => ({ host }));
    const { places } = numberEntries<Entry>(present, wanted);
    expect(places.filter(({ key, was, isSame }) => isSame && was?.sequence === key)).toHaveLength(499);
  });

  it("gives ascending numbers, and an entry's number to no other entry", async () => {
    const hosts = fc.shuffledSubarray(["a", "b", "c", "d", "e", "f", "g"]);
    const numbers = fc.uniqueArray(fc.integer({ min: 1, max: 12 }), { minLength: 7, maxLength: 7 });
    await fc.assert(
      fc.property(hosts, hosts, numbers, (before, after, unsorted) => {
        const sequences = [...unsorted].sort((a, b) => a - b);
        const present = before.map((host, index) => ({ host, sequence: sequences[index] }));
        const { places, duplicate, refusal } = numberEntries<Entry>(present, entries(after.join(" ")));
        expect([duplicate, refusal]).toEqual([undefined, undefined]);
        for (const [index, { key, was, entry }] of places.entries()) {
          expect(key).toBeGreaterThan(places[index - 1]?.key ?? 0);
          expect([undefined, was]).toContain(present.find(({ sequence }) => sequence === key));
          if (before.includes(entry.host)) expect(was?.host).toBe(entry.host);
        }
      }),
    );
  });
});

describe("named entries", () => {
  it.each([
    ["a new list", "", "a b", "10 20"],
    ["a removal (case 351)", "web:a ntp:b dns:c", "b c", "ntp dns"],
    ["an edit in place", "web:a ntp:b", "a x", "web ntp"],
    ["another order", "10:a 20:b 30:c", "c a b", "30 10 20"],
    ["an insertion", "10:a 20:b last:c", "a x b y c", "10 15 20 30 last"],
    ["no room", "1:a 2:b", "a x b", "1 12 2"],
    ["a name that another entry claims", "web:a", "web:x a", "web 10"],
  ])("keeps the names for %s", (_, present, wanted, expected) => {
    expect(keys(nameEntries(entries(present), entries(wanted)))).toBe(expected);
  });

  it("does not give the name of a deleted entry to a new one", () => {
    const present = entries("web:a ntp:b");
    expect(keys(nameEntries(present, entries("x ntp:b"), present))).toBe("10 ntp");
  });

  it("follows an entry to its new name", () => {
    expect(nameEntries(entries("web:a"), entries("www:a"))).toMatchObject([{ key: "www", was: { name: "web" } }]);
  });
});
