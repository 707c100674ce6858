/** What an approver is told about how devices are written. */
import { WRITE_SEQUENCES, type WriteSequence } from "../device/write-sequence.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import type { SectionWrite } from "../documents/section-write.ts";
import { namesText } from "./value-text.ts";

export interface SectionRisk extends Pick<PlanSection, "name" | "impact"> {
  readonly write?: SectionWrite | undefined;
}

export const SEQUENCE_WARNINGS: Readonly<Record<WriteSequence, string>> = {
  ordered: "the change may be sent as several requests and is then not atomic",
  "delete-first": "deleted and replaced nodes are removed before the rest is sent, which can interrupt traffic",
};

export function writeWarnings(sections: readonly SectionRisk[]): readonly string[] {
  const warning = (applies: (section: SectionRisk) => boolean, text: string): readonly string[] => {
    const names = namesOf(sections, applies);
    return names === undefined ? [] : [`${names}: ${text}`];
  };
  return [
    ...warning(isDirect, "no automatic rollback; Tenure can undo the change only while it can reach the device"),
    ...WRITE_SEQUENCES.flatMap((each) => warning(({ write }) => write?.sequence === each, SEQUENCE_WARNINGS[each])),
    ...warning(({ write }) => write?.saving === "not-saved", "the change is not saved and will not survive a reboot"),
  ];
}

/** Undefined unless an operation could cut management access to a device that has no rollback timer. */
export function unguardedManagementRefusal(sections: readonly SectionRisk[]): string | undefined {
  const names = namesOf(sections, (section) => isDirect(section) && "management-path" in section.impact);
  if (names === undefined) return undefined;
  return `${names}: the change touches management access and there is no automatic rollback (commit class direct). No plan was made. Make sure that you have console access, then repeat the command with --allow-management-path`;
}

function isDirect({ write }: SectionRisk): boolean {
  return write?.commitClass === "direct";
}

/** Only devices that the plan writes to. */
function namesOf(sections: readonly SectionRisk[], applies: (section: SectionRisk) => boolean): string | undefined {
  const names = sections.filter((each) => Object.keys(each.impact).length > 0 && applies(each)).map(({ name }) => name);
  return names.length === 0 ? undefined : namesText(names.sort());
}
