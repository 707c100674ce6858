/** Limits the texts of an audit entry, which stays for ever. */
const MAX_TEXT = 500;
const MAX_NAMES = 20;

export function auditText(text: string | undefined): string | undefined {
  return text
    ?.replace(/tenure_[\w-]{43}/gu, "(token)")
    .slice(0, MAX_TEXT)
    .replace(/\p{Cs}/gu, "\uFFFD");
}

export function auditNames(names: readonly string[]): string | undefined {
  return names.length === 0 ? undefined : auditText(names.slice(0, MAX_NAMES).join(" "));
}
