/** A CI job copies the notes of a pull into a commit and a pull request, so they show nothing that may be a secret. */
import { localName } from "../../model/path.ts";
import { pathSegments, stepOf } from "../../model/paths/path-text.ts";
import { hasSecretValue } from "../../plan/device/secrets/possible-secrets.ts";
import { withoutModules } from "../discovery/omitted-comment.ts";
import { hasSecretNames } from "../discovery/withheld-nodes.ts";

const WORD = /[^\s'"]+/gu;

export function wordsOf(text: string): readonly string[] {
  return text.match(WORD) ?? [];
}

/** Also within a longer text, such as a line of configuration or a path. */
export function containsSecret(text: string): boolean {
  return hasSecretValue(text) || wordsOf(text).some(hasSecretValue);
}

/** For a message whose parts are not known. */
export function withoutSecretWords(message: string): string {
  return message.replace(WORD, (word) => (hasSecretValue(word) ? "(a secret)" : word));
}

export function namesAlong(path: string): readonly string[] {
  return pathSegments(path).map((segment) => localName(stepOf(segment).name));
}

/** Without modules, and without the keys that may be secrets. */
export function shownPath(path: string): string {
  const names = namesAlong(path);
  const segments = pathSegments(path).map((segment, at) => {
    const { name, keys } = stepOf(segment);
    const above = names.slice(0, at + 1);
    const isSecret = ([key, text]: readonly [string, string]): boolean =>
      containsSecret(text) || (key === "." ? hasSecretNames(above) : hasSecretNames([...above, key], true));
    return keys.some(isSecret) ? name : segment;
  });
  return withoutModules(`/${segments.join("/")}`);
}
