/** Whether `text` matches a pattern in which `*` stands for any characters. Never backtracks. */
export function matchesWildcard(pattern: string, text: string): boolean {
  return pattern.includes("*") ? wildcardTest(pattern)(text) : pattern === text;
}

/** For many texts. The pattern must have a `*`. */
export function wildcardTest(pattern: string): (text: string) => boolean {
  const [first = "", ...middle] = pattern.split(/\*+/u);
  const last = middle.pop() ?? "";
  return (text) => {
    if (!text.startsWith(first) || !text.endsWith(last)) return false;
    let offset = first.length;
    for (const part of middle) {
      const found = text.indexOf(part, offset);
      if (found < 0) return false;
      offset = found + part.length;
    }
    return offset <= text.length - last.length;
  };
}
