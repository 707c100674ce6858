/** Finds the services to blame for a node. */
import type { ServiceLink } from "../../desired-state.ts";

/** Those whose links have the longest prefix in common with the path. */
export function nearestServices(links: readonly ServiceLink[], path: string): readonly string[] {
  const lengths = links.map((link) => commonPrefixLength(link.path, path));
  const longest = lengths.reduce((a, b) => Math.max(a, b), 0);
  return [...new Set(links.flatMap(({ service }, at) => (lengths[at] === longest ? service : [])))];
}

function commonPrefixLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
}
