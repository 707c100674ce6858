/** `@fallback` lets a profile gain patterns that take no line from the profiles that extend it. */
import { NotationError } from "../grammar/term.ts";
import type { Draft } from "./draft.ts";

const TOP = "/";

/** Marks the patterns declared so far. `words` are the exceptions: `/: hostname vrf,interface: description shutdown`. */
export function markFallbacks(root: Draft, words: readonly string[]): void {
  const firm = firmNames(words);
  const mark = (blockName: string, block: Draft): void => {
    for (const [name, child] of block.children) {
      const precedence = firm.has(`${blockName} ${name}`) ? "firm" : "fallback";
      // `%like` shares a draft between blocks, whose exceptions may differ.
      const copy: Draft = { ...child, precedence, children: new Map(child.children) };
      block.children.set(name, copy);
      mark(name, copy);
    }
  };
  mark(TOP, root);
}

function firmNames(words: readonly string[]): ReadonlySet<string> {
  const names = new Set<string>();
  let blocks: readonly string[] = [];
  for (const word of words) {
    if (word.endsWith(":")) blocks = word.slice(0, -1).split(",");
    else if (blocks.length === 0) throw new NotationError(`write BLOCK: or ${TOP}: before ${word}`);
    else for (const block of blocks) names.add(`${block} ${word}`);
  }
  return names;
}
