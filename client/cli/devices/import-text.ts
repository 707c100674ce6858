/** An import report in the form of a plan's review. */
import type { ImportOutcome } from "../../../contract/workflows/observation.ts";
import { grouped } from "../../../model/grouped.ts";
import { guessedSecretsText } from "../../../plan/text/guessed-secrets-text.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { valueToJson } from "../../../plan/documents/node-json.ts";
import { requiresText, statusNote } from "../../../plan/review/header-review.ts";
import { itemChange } from "../../../plan/review/item-change.ts";
import { type Change, nestedDiff } from "../../../plan/review/nested-diff.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { type TextLine, blockText } from "../../../plan/review/review-text.ts";
import type { Evidence } from "../../../services/desired-state.ts";
import type { ImportChange, ImportReport } from "../../../services/ownership/import-report.ts";

const SHOWN = 40;

const REMARKS: Readonly<Partial<Record<ImportChange["kind"], string>>> = {
  retyped: "type changed",
  unfit: "invalid under the new modules",
};

const TITLES = {
  "every-change": "changes to desired state",
  drift: "differences on the device, not imported",
  unfit: "nodes that are invalid under the new modules",
};

const KINDS: Readonly<Record<keyof typeof TITLES, readonly ImportChange["kind"][]>> = {
  "every-change": ["added", "changed", "removed", "retyped", "unfit"],
  drift: ["added", "changed", "removed"],
  unfit: ["unfit"],
};

/** A preview and an overwrite show `every-change`. Another import shows only deleted, contradicted and invalid nodes. */
export function importReportLines(name: string, report: ImportReport, shown: keyof typeof TITLES): readonly TextLine[] {
  const changes = (title: keyof typeof TITLES): readonly TextLine[] => {
    const kinds = KINDS[title];
    const listed = report.changes
      .filter(({ kind }) => kinds.includes(kind))
      .map((each) => ({ ...itemChange(each), ...(each.kind in REMARKS && { remark: REMARKS[each.kind] }) }));
    const total = kinds.reduce((sum, kind) => sum + report.totals[kind], 0);
    return part(`${name}: ${TITLES[title]}`, listed, total);
  };
  const unmet = report.evidence.filter(({ services }) => services.length > 0);
  const unused = report.evidence.filter(({ services }) => services.length === 0);
  return [
    ...changes(shown),
    ...(shown === "drift" ? changes("unfit") : []),
    ...part(`${name}: unmanaged nodes, not accepted`, (report.unmanaged ?? []).map(unmanagedNote)),
    ...part(`${name}: deleted nodes that no service requires`, unused.map(deletion)),
    ...part(`${name}: unmet service requirements`, unmet.map(unmetNote)),
    ...part(`${name}: services`, report.services.map(statusNote)),
  ];
}

/** One warning for the devices of each profile. */
export function guessedSecretsLines(
  outcomes: readonly (ImportOutcome & { readonly name: string })[],
): readonly string[] {
  const byProfile = grouped(outcomes, (each) => (each.kind === "imported" ? (each.secretsGuessedBy ?? "") : ""));
  return [...byProfile].flatMap(([profile, devices]) => {
    if (profile === "") return [];
    const [warning = "", ...steps] = guessedSecretsText(profile);
    return [
      `Warning: ${deviceRanges(devices.map(({ name }) => name))}: ${warning}`,
      ...steps.map((step) => `  ${step}`),
    ];
  });
}

export function unrestorableLines(
  name: string,
  lines: readonly string[],
  others: readonly string[],
): readonly string[] {
  const more = lines.length - SHOWN;
  return [
    `Warning: ${name}: a plan cannot restore these lines to a replacement, so you would enter them there. See: tenure show ${name} --secrets`,
    ...lines.slice(0, SHOWN).map((line) => `  ${line}`),
    ...(more > 0 ? [`  and ${String(more)} more`] : []),
    ...(others.length > 0 ? [`  Such lines are also on ${deviceRanges(others)}; --json gives their reports`] : []),
  ];
}

function part(title: string, entries: readonly (Change | string)[], total = entries.length): readonly TextLine[] {
  if (entries.length === 0) return [];
  const shown = entries.slice(0, SHOWN);
  const more = total - shown.length;
  const notes = shown.filter((each) => typeof each === "string");
  if (more > 0) notes.push(`and ${String(more)} more; --json gives the digest of the full report`);
  return blockText({ title, devices: [], lines: nestedDiff(shown.filter((each) => typeof each !== "string")), notes });
}

function unmanagedNote({ path, change }: NonNullable<ImportReport["unmanaged"]>[number]): string {
  return `${change} out of band: ${pathWords(path)}`;
}

function deletion({ kind, path, expected }: Evidence): Change {
  return { op: "delete", path, remark: kind, ...(expected && { before: valueToJson(expected) }) };
}

function unmetNote({ kind, path, expected, found, services }: Evidence): string {
  const [required, present] = [expected, found].map((value) => value && valueToJson(value));
  // Without a required value, the evidence does not say whether the node must be absent or at another position.
  const text =
    kind === "contradicted" && required === undefined
      ? `is contradicted by ${pathWords(path)}`
      : requiresText(path, required, present);
  return `Service ${services.join(", ")} ${text}${kind === "contradicted" ? "" : ` (${kind})`}`;
}
