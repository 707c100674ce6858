import picomatch from "picomatch";

const matchers = new Map<string, (path: string) => boolean>();

/** Whether a path from the root matches one of the globs and none of those that start with `!`. */
export function matches(path: string, globs: readonly string[]): boolean {
  const excluded = globs.filter((glob) => glob.startsWith("!")).map((glob) => glob.slice(1));
  const included = globs.filter((glob) => !glob.startsWith("!"));
  const isMatch = (glob: string): boolean => matcherOf(glob)(path);
  return included.some(isMatch) && !excluded.some(isMatch);
}

function matcherOf(glob: string): (path: string) => boolean {
  if (!matchers.has(glob)) matchers.set(glob, picomatch(glob, { dot: true }));
  return matchers.get(glob)!;
}
