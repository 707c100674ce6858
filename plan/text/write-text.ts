/** What an approver is told about how devices are written. */
import type { PlanSection } from "../documents/plan-document.ts";
import type { SectionWrite } from "../documents/section-write.ts";
import { namesText } from "./value-text.ts";
import {
  DELETE_FIRST,
  type DeviceLimit,
  IN_PARTS,
  LINE_BY_LINE,
  NOT_SAVED,
  NO_ROLLBACK,
  isLineByLine,
} from "./device-limits.ts";

export interface SectionRisk extends Pick<PlanSection, "name" | "impact"> {
  readonly write?: SectionWrite | undefined;
  /** The path of the session to a CLI device, and the changed lines on it. */
  readonly sessionRisk?: string | undefined;
}

const WRITE_LIMITS = {
  direct: NO_ROLLBACK,
  ordered: IN_PARTS,
  "line-by-line": LINE_BY_LINE,
  "delete-first": DELETE_FIRST,
  "not-saved": NOT_SAVED,
} as const;

export function writeLimits(write: SectionWrite): readonly DeviceLimit[] {
  const { commitClass, saving } = write;
  const sequence = isLineByLine(write) ? "line-by-line" : write.sequence;
  return [
    ...(commitClass === "direct" ? [WRITE_LIMITS.direct] : []),
    ...(sequence === undefined ? [] : [WRITE_LIMITS[sequence]]),
    ...(saving === "saved" ? [] : [WRITE_LIMITS[saving]]),
  ];
}

export function writeWarnings(sections: readonly SectionRisk[]): readonly string[] {
  return Object.values(WRITE_LIMITS).flatMap((limit) => {
    const names = namesOf(sections, ({ write }) => write !== undefined && writeLimits(write).includes(limit));
    return names === undefined ? [] : [`${names}: ${limit.text}`];
  });
}

/** Undefined unless an operation could cut management access to a device that has no rollback timer. */
export function unguardedManagementRefusal(sections: readonly SectionRisk[]): string | undefined {
  const names = namesOf(sections, (section) => isDirect(section) && "management-path" in section.impact);
  if (names === undefined) return undefined;
  const traced = sections.find((section) => isDirect(section) && section.sessionRisk !== undefined);
  const detail = traced?.sessionRisk === undefined ? "" : ` On ${traced.name}, ${traced.sessionRisk}.`;
  return `${names}: the change touches management access and there is no automatic rollback (commit class direct).${detail} No plan was made. Make sure that you have console access, then repeat the command with --allow-management-path`;
}

function isDirect({ write }: SectionRisk): boolean {
  return write?.commitClass === "direct";
}

/** Only devices that the plan writes to. */
function namesOf(sections: readonly SectionRisk[], applies: (section: SectionRisk) => boolean): string | undefined {
  const names = sections.filter((each) => Object.keys(each.impact).length > 0 && applies(each)).map(({ name }) => name);
  return names.length === 0 ? undefined : namesText(names.sort());
}
