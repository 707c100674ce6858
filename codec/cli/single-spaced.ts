/** People and devices align the words of their lines. */
export function singleSpaced(text: string): string {
  return text.replaceAll(/\s+/gu, " ");
}
