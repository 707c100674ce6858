import type { TextLine } from "../../../plan/review/review-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { namesOf } from "../../../services/compile/device-results.ts";
import type { Difference } from "../../../services/discovery/findings.ts";
import type { DiscoveredFile, Discovery } from "../../../services/discovery/merge-findings.ts";

/** The `--json` output of `tenure discover`. */
export interface DiscoveryReport extends Pick<Discovery, "skipped" | "unreadFields"> {
  readonly devices: readonly string[];
  readonly files: readonly Omit<DiscoveredFile, "text">[];
  /** The directories to put, one at a time. */
  readonly submissions: readonly string[];
  /** Devices whose last check found drift. */
  readonly drifted: readonly string[];
}

export function discoveryLines(report: DiscoveryReport): TextLine[] {
  const { devices, files, submissions, skipped, unreadFields, drifted } = report;
  const services = files.flatMap((file) => file.services);
  const objects = services.reduce((sum, { targets }) => sum + targets.length, 0);
  const left = skipped.reduce((sum, each) => sum + each.devices.length, 0);
  const partial = services.filter(({ omitted }) => omitted !== undefined).length;
  const found = `${counted(objects, "object")} on ${counted(devices.length, "device")}`;
  const sections: TextLine[][] = [
    files.map((file) => `Wrote ${file.path} (${counted(file.services.length, "service")})`),
    skipped.length === 0 ? [] : [{ style: "heading", text: "Skipped:" }, ...skipped.flatMap(skippedLines)],
    unreadFields.length === 0 ? [] : [{ style: "heading", text: "Fields not read:" }, ...unreadFields.map(unreadLine)],
    drifted.length === 0 ? [] : [{ style: "warning", text: driftWarning(drifted) }],
    [
      `Discovered ${found} as ${counted(services.length, "service")}; ${left} skipped.`,
      ...(partial === 0
        ? []
        : [`Settings without a field are named in a comment above ${counted(partial, "document")}.`]),
    ],
    submissions.length === 0
      ? []
      : [
          submissions.length === 1 ? "To adopt:" : "To adopt, in parts that stay within the limits of a submission:",
          ...submissions.map((path) => `  tenure service put --adopt ${shellWord(path)}`),
        ],
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ["", ...lines]));
}

function driftWarning(devices: readonly string[]): string {
  return `Warning: drift on ${namesOf(devices)}. The documents describe desired state, not the running configuration. Run: tenure drift`.concat(
    devices.length > 3 ? " --all" : ` ${devices.join(" ")}`,
  );
}

function skippedLines({ devices, kind, name, message, differences = [] }: Discovery["skipped"][number]): TextLine[] {
  const subject = `${kind} ${name}`.trim();
  return [
    `  ${namesOf(devices)}: ${subject === "" ? "" : `${subject}: `}${message}`,
    ...differences.map(differenceLine),
  ];
}

function unreadLine({ devices, kind, name, field, message }: Discovery["unreadFields"][number]): TextLine {
  return `  ${namesOf(devices)}: ${`${kind} ${name}`.trim()}: ${field}: ${message}`;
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
