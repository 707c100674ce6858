/** Words that are no keyword at their place: abbreviations and mistakes. */
import { nearNames } from "../../model/near-names.ts";

/** Some modules lack these keywords, and have a longer one with another meaning. */
const WHOLE_KEYWORDS: readonly string[] = ["http", "enable", "inet", "ospf", "rip", "dhcp"];
const MAX_SHOWN = 3;

/** The only keyword that the word abbreviates. A word before a hyphen, such as `key` of `key-chain`, may be a keyword of its own. */
export function completionOf(word: string, keywords: readonly string[]): string | undefined {
  const [only, other] = keywords.filter((each) => each.startsWith(word));
  const isWhole = WHOLE_KEYWORDS.includes(word) || only?.[word.length] === "-";
  return other === undefined && !isWhole ? only : undefined;
}

export function keywordRemedy(word: string, keywords: readonly string[]): string | undefined {
  if (word === "enable" && keywords.includes("disable")) return "to enable it, delete its disable statement";
  const longer = keywords.filter((each) => each.startsWith(word)).slice(0, MAX_SHOWN);
  const near = longer.length > 0 ? longer : nearNames(word, keywords);
  return near.length === 0 ? undefined : `did you mean ${near.join(" or ")}?`;
}
