/** What a text has to be so that the host reads what the model says. Prose is not looked at: it never gets there. */
import type { SourcePosition } from "../model/diagnostic.ts";
import { type SiteError, fault } from "./site-diagnostic.ts";

/** CFEngine expands these wherever they stand, and one of them keeps it from loading any of the host's data. */
const EXPANSIONS = ["$(", "${", "@(", "@{"];

/** Errors of a text that is rendered as it stands: `site-text`, `site-expansion`. */
export function textFaults(what: string, text: string, position: SourcePosition): readonly SiteError[] {
  const expansion = EXPANSIONS.find((each) => text.includes(each));
  return [
    ...(text === "" ? [fault("site-text", `${what} is empty`, { position, expected: "a non-empty string" })] : []),
    ...unwritableFaults(what, text, position),
    ...(expansion === undefined
      ? []
      : [
          fault("site-expansion", `${what} contains \`${expansion}\`, which CFEngine would expand`, {
            position,
            expected: `a string without ${EXPANSIONS.map((each) => `\`${each}\``).join(" ")}`,
            remedy: "move the shell commands into a script and run that",
          }),
        ]),
  ];
}

/** Errors of any text that has to have one spelling in canonical bytes: `site-text`. */
export function unwritableFaults(what: string, text: string, position: SourcePosition): readonly SiteError[] {
  if (/\p{Surrogate}/u.test(text)) return [fault("site-text", `${what} contains an unpaired surrogate`, { position })];
  if (text.normalize("NFC") === text) return [];
  return [
    fault("site-text", `${what} is not in Unicode's normal form NFC: ${JSON.stringify(text)}`, {
      position,
      expected: `${JSON.stringify(text.normalize("NFC"))} in NFC`,
      remedy: "retype it; some systems store accents as separate characters",
    }),
  ];
}

/** Error of a path that could be written in another way too: `site-working-dir`. */
export function pathFaults(what: string, path: string, position: SourcePosition): readonly SiteError[] {
  const segments = path.split("/").slice(1);
  const isCanonical =
    path === "/" ||
    (path.startsWith("/") && segments.every((segment) => segment !== "" && segment !== "." && segment !== ".."));
  if (isCanonical && Array.from(path).length <= 1024) return [];
  return [
    fault("site-working-dir", `${what} is ${JSON.stringify(path)}`, {
      position,
      expected: "an absolute path of at most 1024 characters without `//`, `.`, `..` and without a slash at its end",
    }),
  ];
}
