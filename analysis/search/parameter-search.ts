import { entriesOf, isCollection } from "../../services/discovery/document-text.ts";
import { hideSecrets, isPlaceholder, isReference } from "../../services/review/parameter-secrets.ts";
import type { Found } from "./node-search.ts";
import type { TextMatcher } from "./text-matcher.ts";

export interface FoundParameter extends Found {
  /** Such as `peers[0].address`. */
  readonly parameter: string;
}

/** Searches values, and the keys of nested maps. Secrets are removed first. */
export function searchParameters(
  parameters: unknown,
  secretNames: readonly string[],
  { test }: TextMatcher,
): readonly FoundParameter[] {
  const found: FoundParameter[] = [];
  const look = (text: string, parameter: string): void => {
    const hit = test(text);
    if (hit !== undefined) found.push({ ...hit, text, parameter });
  };
  const visit = (value: unknown, at: string): void => {
    if (value === null || isPlaceholder(value) || isReference(value)) return;
    if (Array.isArray(value)) for (const [index, each] of value.entries()) visit(each, `${at}[${String(index)}]`);
    else if (!isCollection(value)) look(typeof value === "string" ? value : JSON.stringify(value), at);
    else
      for (const [key, each] of entriesOf(value)) {
        if (at !== "") look(key, at);
        visit(each, at === "" ? key : `${at}.${key}`);
      }
  };
  visit(hideSecrets(parameters, secretNames).parameters, "");
  return found;
}
