/** The warnings about a section's commands. Their sentences and their codes are stored in separate members. */
import { type CodedText, type StoredText, codeOf, meaningOf, messagesOf } from "../../model/coded-text.ts";
import type { SectionCli } from "./section-write.ts";

export interface CliNotes<Text = CodedText> {
  readonly unsure: readonly Text[];
  readonly warnings: readonly Text[];
}

type StoredNotes = Pick<SectionCli, "unsure" | "unsureCodes" | "warnings" | "warningCodes">;

export function storedNotes({ unsure, warnings }: CliNotes): StoredNotes {
  return {
    unsure: messagesOf(unsure),
    ...(unsure.length > 0 && { unsureCodes: unsure.map(codeOf) }),
    warnings: messagesOf(warnings),
    ...(warnings.length > 0 && { warningCodes: warnings.map(codeOf) }),
  };
}

export function cliNotes(cli: SectionCli | undefined): CliNotes<StoredText> {
  const { unsure = [], unsureCodes, warnings = [], warningCodes } = cli ?? {};
  return {
    unsure: unsure.map((message, at) => ({ ...unsureCodes?.[at], message })),
    warnings: warnings.map((message, at) => ({ ...warningCodes?.[at], message })),
  };
}

/** For comparisons: with the meaning of each warning in place of its sentence. */
export function withMeanings(cli: SectionCli): SectionCli {
  const { unsureCodes: _unsure, warningCodes: _warnings, ...others } = cli;
  const { unsure, warnings } = cliNotes(cli);
  return { ...others, unsure: unsure.map(meaningOf), warnings: warnings.map(meaningOf) };
}
