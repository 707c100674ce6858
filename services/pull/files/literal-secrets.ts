/** A document that was put through the console or the API may hold a secret in clear text, which must not reach Git. */
import { isSecretReference } from "../../compile/secret-reference.ts";
import { type Field, dataKey, isList, isMap } from "../data/document-data.ts";

/** Whether `desired` has a literal that the file lacks, in a member with one of the `hidden` names. */
export function hasNewLiteral(desired: Field, file: Field, hidden: readonly string[]): boolean {
  const isHidden = hidden.includes("params");
  const known = new Set(literalsOf(file, hidden, isHidden));
  return literalsOf(desired, hidden, isHidden).some((each) => !known.has(each));
}

function literalsOf(value: Field, hidden: readonly string[], isHidden: boolean): readonly string[] {
  if (value === undefined || isSecretReference(value)) return [];
  if (isList(value)) return value.flatMap((item) => literalsOf(item, hidden, isHidden));
  if (!isMap(value)) return isHidden ? [dataKey(value)] : [];
  return Object.entries(value).flatMap(([key, each]) => literalsOf(each, hidden, isHidden || hidden.includes(key)));
}
