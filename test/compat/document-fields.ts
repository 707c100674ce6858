/** Fields that say what a plan does. Their values are compared too. */
const ENUMERATED = /\.(kind|state|code|op|direction|policy)$/u;

function fieldsOf(value: unknown, path: string): string[] {
  if (value === null || value === undefined) return [];
  if (typeof value !== "object")
    return [ENUMERATED.test(path) ? `${path}=${String(value)}` : `${path}:${typeof value}`];
  const below = Object.entries(value).flatMap(([key, child]) =>
    fieldsOf(child, Array.isArray(value) ? `${path}[]` : `${path}.${key}`),
  );
  return [...new Set([`${path}:${Array.isArray(value) ? "array" : "object"}`, ...below])];
}

/** Each field of the stored documents that `plan show` prints, such as `.header.policy=per-device`. */
export function documentFields({ step, value }: { readonly step: string; readonly value: unknown }): string[] {
  if (!step.startsWith("plan show ")) return [];
  return fieldsOf(value, "").filter((field) => /^\.(header|sectionDocuments)\b/u.test(field));
}
