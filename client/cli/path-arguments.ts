/** A path in words that is pasted without quotes arrives as several arguments. */
import { requotedWord } from "../../plan/review/path-words.ts";
import { usageError } from "../cli-error.ts";

/** Joins the arguments from `start` on, except the last `after`, into one. */
export function joinPath(args: readonly string[], start = 1, after = 0): readonly string[] {
  const end = args.length - after;
  const words = args.slice(start, end);
  if (words.length < 2) return args;
  // A shell turns both "a\\n" and "a\n" into a\n.
  if (!/^[A-Za-z_][\w.:-]*$/u.test(words[0] ?? "") || words.some((word) => word.includes("\\")))
    throw usageError("too many arguments; put the whole path in single quotes, and also a value with spaces");
  return [...args.slice(0, start), words.map(requotedWord).join(" "), ...args.slice(end)];
}
