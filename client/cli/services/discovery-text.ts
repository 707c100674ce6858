import { dirname } from "node:path";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { grouped } from "../../../model/grouped.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { namesOf } from "../../../services/compile/device-results.ts";
import type { Difference } from "../../../services/discovery/findings.ts";
import type {
  DeviceFindings,
  DiscoveredFile,
  DiscoveredService,
  Discovery,
} from "../../../services/discovery/merge-findings.ts";
import type { SharedMatch } from "../../../services/discovery/shared-services.ts";
import { type KindCount, objectCounts } from "../../../services/discovery/object-counts.ts";
import { NATIVE } from "../../../resources/kinds/native.ts";
import { type ObjectFinding, findingLines } from "./finding-lines.ts";
import { relatedLines } from "./related-text.ts";
import { type DeviceShare, shareSections } from "./share-text.ts";

/** The `--json` output of `tenure discover`. */
export interface DiscoveryReport extends Pick<Discovery, "skipped" | "unreadFields"> {
  readonly devices: readonly string[];
  readonly files: readonly Omit<DiscoveredFile, "text">[];
  /** The directories to put, one at a time. Empty without `--out`, or if nothing was found. */
  readonly submissions: readonly string[];
  /** Existing services that describe objects, for which no document was written. */
  readonly matches: readonly SharedMatch[];
  /** Existing services that may describe the same objects, but are not known to be equal. Absent if there is none. */
  readonly related?: Discovery["related"];
  /** Devices whose last check found drift. */
  readonly drifted: readonly string[];
  /** About the files of `--from`. Absent if there is none. */
  readonly warnings?: readonly Diagnostic[];
  readonly counts: readonly KindCount[];
  /** Empty with `--kind` or `--definition`. */
  readonly shares: readonly DeviceShare[];
}

interface Mode {
  readonly usesSelectors: boolean;
  readonly isOffline: boolean;
}

const MAX_OWNED_LISTED = 10;
const MAX_FILES_LISTED = 12;

/** Without the unread fields of kinds that a device does not have. Its share names any value that is not in the files. */
export function withPresentKinds(report: DiscoveryReport, findings: readonly DeviceFindings[]): DiscoveryReport {
  const kinds = new Map(findings.map((each) => [each.device, new Set(objectCounts([each]).map(({ kind }) => kind))]));
  const unreadFields = report.unreadFields
    .map((each) => ({ ...each, devices: each.devices.filter((device) => kinds.get(device)?.has(each.kind)) }))
    .filter(({ devices }) => devices.length > 0);
  return { ...report, unreadFields };
}

export function discoveryLines(report: DiscoveryReport, mode: Mode): TextLine[] {
  const { devices, files, submissions, matches, skipped, unreadFields, drifted } = report;
  const services = files.flatMap((file) => file.services);
  const objects = services.reduce((sum, { targets }) => sum + targets.length, 0);
  const found = `${counted(objects, "object")} on ${counted(devices.length, "device")}`;
  const sections: TextLine[][] = [
    [`Discovered ${found} as ${counted(services.length, "service")}; ${objectCount(skipped)} skipped.`],
    submissions.length === 0 ? services.map(foundLine) : writtenLines(files),
    matches.length === 0
      ? []
      : [{ style: "heading", text: "Equal to an existing service:" }, ...matches.map(matchLine)],
    relatedLines(report.related ?? []),
    countLines(report.counts),
    nativeLines(services),
    skipped.length === 0 ? [] : [{ style: "heading", text: "Skipped:" }, ...skippedSection(skipped)],
    unreadFields.length === 0
      ? []
      : [{ style: "heading", text: "Fields not read:" }, ...findingLines(unreadFields.map(unreadFinding))],
    ...shareSections(report.shares),
    drifted.length === 0 ? [] : [{ style: "warning", text: driftWarning(drifted) }],
    submissions.length === 0 ? [] : commentNotes(services, mode),
    services.length + matches.length === 0 ? [] : nextStep(submissions, mode),
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ["", ...lines]));
}

function writtenLines(files: DiscoveryReport["files"]): TextLine[] {
  const line = (subject: string, some: DiscoveryReport["files"]): string =>
    `Wrote ${subject} (${counted(some.flatMap(({ services }) => services).length, "service")})`;
  return [...grouped(files, ({ path }) => dirname(path))].flatMap(([directory, own]) =>
    own.length > MAX_FILES_LISTED
      ? line(`${counted(own.length, "file")} in ${directory}/`, own)
      : own.map((file) => line(file.path, [file])),
  );
}

function foundLine({ targets, kind, name, omitted }: DiscoveredService): TextLine {
  const rest = omitted === undefined ? "" : ` (${counted(omitted.length, "setting")} without a field)`;
  return `  ${namesOf(targets)}: ${`${kind} ${name}`.trim()}${rest}`;
}

function countLines(counts: readonly KindCount[]): TextLine[] {
  const width = Math.max(4, ...counts.map(({ kind }) => kind.length));
  const row = (kind: string, ...cells: readonly (string | number)[]): string =>
    kind.padEnd(width) + cells.map((cell) => String(cell).padStart(10)).join("");
  return counts.length === 0
    ? []
    : [
        { style: "heading", text: row("KIND", "PORTABLE", "NATIVE", "UNREAD", "OWNED") },
        ...counts.map(({ kind, portable, native, unread, owned }) => row(kind, portable, native, unread, owned)),
      ];
}

function nativeLines(services: readonly DiscoveredService[]): TextLine[] {
  const lines = findingLines(
    services.flatMap(({ targets: devices, kind, name, obstacles }) =>
      obstacles === undefined || kind === NATIVE
        ? []
        : { devices, kind, name, message: "", details: obstacles.map((each) => `    ${each}`) },
    ),
  );
  return lines.length === 0 ? [] : [{ style: "heading", text: "Native, because no kind can express them:" }, ...lines];
}

function matchLine({ devices, service, path, untargeted }: SharedMatch): TextLine {
  const file = path === "" ? "" : ` in ${path}`;
  const step = untargeted.length === 0 ? "already targeted" : `add ${untargeted.join(", ")} to its targets${file}`;
  return `  ${namesOf(devices)}: ${service}: ${step}`;
}

function commentNotes(services: readonly DiscoveredService[], { usesSelectors }: Mode): TextLine[] {
  const partial = services.filter(({ omitted }) => omitted !== undefined).length;
  const selectors = services.flatMap(({ selector }) => selector ?? []);
  const selectorNote = usesSelectors
    ? `These targets also cover devices that you add or relabel later: ${[...new Set(selectors)].join("; ")}`
    : `A comment offers a selector in ${counted(selectors.length, "document")}; --selectors writes it as the target.`;
  return [
    ...(partial === 0
      ? []
      : [`Settings without a field are named in a comment above ${counted(partial, "document")}.`]),
    ...(selectors.length === 0 ? [] : [selectorNote]),
  ];
}

function nextStep(submissions: readonly string[], { isOffline }: Mode): TextLine[] {
  if (submissions.length === 0) return ["Nothing was written. To write the documents, add --out DIR."];
  const when = isOffline ? " once the devices are added under these names and imported" : "";
  return [
    `To adopt${when}${submissions.length === 1 ? "" : ", in parts that stay within the limits of a submission"}:`,
    ...submissions.map((path) => `  ${adoptionCommand(path)}`),
  ];
}

/** In the layout of `tenure init`, it is the command of that repository's README, with the origin that CI will use. */
export function adoptionCommand(path: string): string {
  const directory = /^(?:\.\/)?(?<name>\w[\w./-]*)\/services\/?$/u.exec(path)?.groups?.["name"];
  if (directory === undefined) return `tenure service put ${shellWord(path)} --adopt`;
  return `tenure service put ${directory}/ --origin net/${directory} --adopt`;
}

function objectCount(skipped: Discovery["skipped"]): number {
  return skipped.reduce((sum, { devices }) => sum + devices.length, 0);
}

function skippedSection(skipped: Discovery["skipped"]): TextLine[] {
  const owned = skipped.filter(({ reason }) => reason === "owned");
  if (owned.length <= MAX_OWNED_LISTED) return findingLines(skipped.map(skippedFinding));
  return [
    `  ${counted(objectCount(owned), "object")} that services already own; --json lists them`,
    ...findingLines(skipped.filter(({ reason }) => reason !== "owned").map(skippedFinding)),
  ];
}

function driftWarning(devices: readonly string[]): string {
  return `Warning: drift on ${namesOf(devices)}. The documents describe desired state, not the running configuration. Run: tenure drift`.concat(
    devices.length > 3 ? " --all" : ` ${devices.join(" ")}`,
  );
}

function skippedFinding({ differences = [], ...skipped }: Discovery["skipped"][number]): ObjectFinding {
  return { ...skipped, details: differences.map(differenceLine) };
}

function unreadFinding({ field, message, ...subject }: Discovery["unreadFields"][number]): ObjectFinding {
  return { ...subject, message: `${field}: ${message}`, details: [] };
}

function differenceLine({ change, path, before, after }: Difference): TextLine {
  const values = [before, after].flatMap((each) => (each === undefined ? [] : JSON.stringify(each))).join(" -> ");
  if (change === "reorder") return { style: "move", text: `    ~ ${path} (order)` };
  return {
    style: change,
    text: `    ${{ create: "+", update: "~", delete: "-" }[change]} ${path} ${values}`.trimEnd(),
  };
}

export function shellWord(text: string): string {
  return /^[\w./-]+$/u.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
