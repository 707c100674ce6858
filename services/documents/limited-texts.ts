/** Which texts of a template a browser without users wrote. A service may be pinned to an earlier one. */
import type { DefinitionWrite } from "../desired-state.ts";
import type { UsedDocument } from "../instance-details.ts";

export function withLimitedTexts({ name, version, document }: UsedDocument, texts: readonly string[]): DefinitionWrite {
  return { name, version, document, ...(texts.length > 0 && { limitedTexts: [...new Set(texts)].sort() }) };
}

export function hasLimitedText(
  used: readonly Pick<UsedDocument, "name" | "document">[],
  definitions: ReadonlyMap<string, DefinitionWrite>,
): boolean {
  return used.some(({ name, document }) => definitions.get(name)?.limitedTexts?.includes(document));
}
