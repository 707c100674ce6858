import { sortNaturally } from "../../../model/natural-order.ts";
import type { Command } from "commander";
import type { ImportRequest } from "../../../contract/api/devices/requests.ts";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import type { DriftOutcome, ImportOutcome, ScopeSummary } from "../../../contract/workflows/observation.ts";
import { causeText } from "../../../plan/attribute.ts";
import type { ScopeReport } from "../../../plan/device/scope/scope-report.ts";
import { shellWord } from "../../../plan/device/scope/scope-text.ts";
import { findingPaths, isUndecided, isUnmanagedChange } from "../../../plan/finding.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { ImportReport } from "../../../services/ownership/import-report.ts";
import { ExitCode } from "../exit-code.ts";
import { guessedSecretsLines, importReportLines, unrestorableLines } from "./import-text.ts";
import { fetchDetails, scopeDetails, unmanagedSuffix, withScope } from "./scope-details.ts";
import type { Session } from "../session.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, allArguments, choice, deviceSelection, noWait, option } from "../command.ts";
import { waitForRun } from "../wait.ts";
import { nestedDiff } from "../../../plan/review/nested-diff.ts";
import { findingNote } from "../../../plan/review/notes.ts";
import { type TextLine, diffText, paragraphs } from "../../../plan/review/review-text.ts";
import { counted, namesText } from "../../../plan/text/value-text.ts";

interface SelectionOptions {
  readonly all?: true;
  readonly wait: boolean;
}
interface ImportOptions extends SelectionOptions {
  readonly preview?: true;
  readonly allowEmpty?: true;
  readonly keepDesired?: true;
  readonly overwriteDesired?: true;
}

export function addObserve(program: Command, cli: CliRun): void {
  addCommand<ImportOptions>(program, cli, {
    usage: "import [names...]",
    traces: allArguments,
    summary:
      "Store the running configuration of new devices as desired state, and list any unmanaged nodes. Of an imported device, take new modules and newly readable nodes, and list its drift. Exit code 3 when one has drift.",
    examples: ["tenure import r1 r2", "tenure import site=ams", "tenure import --all", "tenure import r1 --preview"],
    options: [
      option("--all", "all devices"),
      option("--preview", "show the changes without recording them"),
      option("--allow-empty", "accept an empty configuration"),
      option(
        "--keep-desired",
        "for a replaced or wiped device that is to be restored: take only its YANG modules",
      ).conflicts(["allowEmpty", "overwriteDesired"]),
      option("--overwrite-desired", "accept the drift without a plan, and list what it replaces"),
      noWait(),
    ],
    run: async ({ session, args, options }) => {
      const body: ImportRequest = {
        ...deviceSelection(args, options.all),
        mode: options.preview === true ? "preview" : "record",
        empty: options.allowEmpty === true ? "allow" : "refuse",
        ...(options.keepDesired === true ? { desired: "keep" } : {}),
        ...(options.overwriteDesired === true ? { desired: "overwrite" } : {}),
      };
      const { run } = await session.api.call("POST /v1/imports", { body });
      if (!options.wait) return started(session, run);
      const { outcomes } = await waitForRun(session, "import", run, "importing");
      const named = await withNames(session, outcomes);
      const details = await Promise.all(
        sortNaturally(named, ({ name }) => name).map((each) => importDetails(session, each, body)),
      );
      const unrestorable = await unrestorableWarning(session, named);
      session.result({ run, outcomes: named }, () =>
        paragraphs([
          outcomeTable(named.map((each) => importRow(each, body.mode))),
          details.flat(),
          scopeDetails(named),
          guessedSecretsLines(named),
          unrestorable,
          driftAdvice(named),
        ]),
      );
      if (outcomes.some((outcome) => outcome.kind === "failed")) return ExitCode.failed;
      return outcomes.some((outcome) => outcome.kind === "drift") ? ExitCode.drift : ExitCode.ok;
    },
  });

  addCommand<SelectionOptions & { readonly as?: "tree" | "cli" }>(program, cli, {
    usage: "drift [names...]",
    traces: allArguments,
    summary: "Read devices and compare them with desired state. Exit code 3 when one differs.",
    examples: ["tenure drift r1", "tenure drift role=leaf,site=ams", "tenure drift --all --json"],
    options: [
      option("--all", "all devices"),
      choice("--as <form>", "the corrections as an indented tree (default), or as all their CLI commands", [
        "tree",
        "cli",
      ]),
      noWait(),
    ],
    run: async ({ session, args, options }) => {
      const { run } = await session.api.call("POST /v1/drift-checks", { body: deviceSelection(args, options.all) });
      if (!options.wait) return started(session, run);
      const { outcomes } = await waitForRun(session, "drift", run, "reading and comparing");
      const found = await withNames(session, outcomes);
      const named = options.as === "cli" ? await withCommands(session, found) : found;
      const untested = await untestedDevices(session, named);
      const details = await Promise.all(
        sortNaturally(named, ({ name }) => name).map((each) => driftDetails(session, each, untested.has(each.name))),
      );
      const hint = await outdatedHint(session, new Set(named.map(({ name }) => name)));
      session.result({ run, outcomes: named }, () =>
        paragraphs([outcomeTable(named.map(driftRow)), scopeDetails(named), ...details, hint]),
      );
      if (outcomes.some((outcome) => outcome.kind === "drift")) return ExitCode.drift;
      return outcomes.some((outcome) => outcome.kind === "failed") ? ExitCode.failed : ExitCode.ok;
    },
  });
}

function outcomeTable(rows: readonly (readonly string[])[]): readonly string[] {
  return table(
    ["device", "outcome", "detail"],
    sortNaturally(rows, ([name = ""]) => name),
    "no devices",
  )
    .trimEnd()
    .split("\n");
}

/** A device can be in sync with a desired state that is itself behind its services. */
async function outdatedHint(session: Session, devices: ReadonlySet<string>): Promise<readonly string[]> {
  const names = (await session.api.call("GET /v1/services"))
    .filter(({ targets, outdated = [] }) =>
      outdated.some((reason) => (reason.devices ?? targets).some((name) => devices.has(name))),
    )
    .map(({ name }) => name);
  return names.length === 0
    ? []
    : [`Desired state is behind outdated services: ${namesText(names)}. Run: tenure service list`];
}

const SHOWN_OPERATIONS = 20;

type Named = Pick<DeviceView, "name" | "isReadOnly">;
type NamedDrift = DriftOutcome & Named & { readonly commands?: readonly string[] };

/** A device without a command-line form gets none, and so keeps its tree. */
async function withCommands<T extends NamedDrift>(session: Session, outcomes: readonly T[]): Promise<readonly T[]> {
  const all: T[] = [];
  for (const outcome of outcomes) {
    const {
      requests = [],
      problems = [],
      warnings = [],
    } = outcome.kind === "drift"
      ? await session.api.call("GET /v1/devices/:device/drift/:digest/commands", {
          params: { device: outcome.device, digest: outcome.section },
        })
      : {};
    for (const problem of problems) session.remark(`${outcome.name}: shown as a tree: ${problem.message}`);
    for (const warning of warnings) session.remark(`${outcome.name}: warning: ${warning}`);
    all.push(requests.length === 0 ? outcome : { ...outcome, commands: requests.map((line) => line.slice(0, -1)) });
  }
  return all;
}

/** The names of the drifted devices that Tenure may not correct yet. */
async function untestedDevices(session: Session, outcomes: readonly NamedDrift[]): Promise<ReadonlySet<string>> {
  const drifted = new Set(outcomes.filter(({ kind }) => kind === "drift").map(({ name }) => name));
  const untested = new Set<string>();
  if (drifted.size === 0 || session.form === "json") return untested;
  for (const { name, provider, isReadOnly } of await session.api.call("GET /v1/devices")) {
    if (!drifted.has(name) || provider !== "cli" || isReadOnly) continue;
    const { needsTest } = await session.api.call("GET /v1/devices/:device", { params: { device: name } });
    if (needsTest) untested.add(name);
  }
  return untested;
}

/** The changes that would correct the drift, and the next commands. */
async function driftDetails(session: Session, outcome: NamedDrift, needsTest: boolean): Promise<readonly TextLine[]> {
  if (outcome.kind !== "drift") return [];
  const section = await fetchDetails<PlanSection>(session, outcome.section);
  const operations = section?.operations ?? [];
  const shown = new Set(sortNaturally(operations, ({ path }) => path).slice(0, SHOWN_OPERATIONS));
  const lines = outcome.commands ?? diffText(nestedDiff(operations.filter((operation) => shown.has(operation))));
  const more = outcome.commands ? 0 : operations.length - SHOWN_OPERATIONS;
  return [
    ...(lines.length === 0 ? [] : [`${outcome.name}: changes that would restore the desired configuration`, ...lines]),
    ...(more > 0 ? [`  and ${more} more`] : []),
    ...recordedLines(operations),
    ...(section?.findings ?? []).filter(isUndecided).map((finding) => `  ${findingNote(finding).text}`),
    ...nextSteps(
      { ...outcome, isReadOnly: outcome.isReadOnly ?? needsTest },
      operations.length,
      section?.findings ?? [],
    ),
    ...(needsTest ? [`To let Tenure correct it, first run: tenure device test ${outcome.name}`] : []),
  ];
}

/** Accepting the drift would undo changes that were recorded and never sent. */
function recordedLines(operations: PlanSection["operations"]): readonly string[] {
  const found = operations.flatMap(({ causes }) => causes.filter(({ kind }) => kind === "recorded").slice(0, 1));
  const [cause] = found;
  if (cause === undefined) return [];
  const which = found.length === operations.length ? "all" : `${String(found.length)} of ${String(operations.length)}`;
  return [`  ${which} caused by ${causeText(cause)} that were never sent; accepting the drift would undo them`];
}

/** A difference that no plan corrects by default needs a plan for its path. */
function nextSteps(
  { name: device, isReadOnly }: Named,
  operations: number,
  findings: PlanSection["findings"],
): readonly string[] {
  const create = `tenure plan create --device ${device} --direction`;
  const correct = isReadOnly
    ? `next: correct it on the device, or run: ${create} accept`
    : `next: ${create} enforce (or accept)`;
  if (operations > 0) return [correct];
  const undecided = findings.filter((each) => isUndecided(each) && !isUnmanagedChange(each));
  const overwrite = `next: correct it on the device, or run: tenure import ${device} --overwrite-desired`;
  if (undecided.length === 0) return [findings.some(isUnmanagedChange) ? overwrite : correct];
  return undecided.flatMap((finding) => {
    const step = finding.kind === "unmanaged" ? `next: activate it on the device, or run: ${create} accept` : correct;
    return findingPaths(finding).map((path) => `${step} --path ${shellWord(path)}`);
  });
}

function started(session: Session, run: string): ExitCode {
  session.result({ run }, () => `started ${run}`);
  return ExitCode.ok;
}

async function withNames<T extends ScopeSummary & { readonly device: string }>(
  session: Session,
  outcomes: readonly T[],
): Promise<readonly (T & Named & { readonly scope?: ScopeReport })[]> {
  const devices = await session.api.call("GET /v1/devices");
  const names = new Map(devices.map(({ id, name, isReadOnly }) => [id, { name, ...(isReadOnly && { isReadOnly }) }]));
  return Promise.all(
    outcomes.map((outcome) => withScope(session, { ...outcome, name: outcome.device, ...names.get(outcome.device) })),
  );
}

function importRow(outcome: ImportOutcome & { readonly name: string }, mode: ImportRequest["mode"]): readonly string[] {
  switch (outcome.kind) {
    case "imported": {
      const retyped = outcome.retyped === 0 ? "" : `, ${outcome.retyped} with a new type`;
      const counts = `${outcome.items} nodes, ${outcome.changed} changed, ${outcome.removed} removed${retyped}`;
      return [
        outcome.name,
        recordedText(outcome, mode),
        `${counts}${affectsSuffix(outcome)}${unmanagedSuffix(outcome)}`,
      ];
    }
    case "drift": {
      const { imported } = outcome;
      const drift = `${counted(outcome.differences, "difference")}, not imported`;
      const taken =
        imported === undefined
          ? ""
          : `; ${recordedText(imported, mode)}: ${imported.changed} changed, ${imported.unfit} removed${affectsSuffix(imported)}`;
      return [outcome.name, "drift", `${drift}${taken}${unmanagedSuffix(outcome)}`];
    }
    case "unchanged":
      return [outcome.name, "unchanged", `${outcome.items} nodes${unmanagedSuffix(outcome)}`];
    case "failed":
      return [outcome.name, "failed", `${outcome.message} [${outcome.code}]`];
  }
}

function recordedText({ revision }: { readonly revision: number }, mode: ImportRequest["mode"]): string {
  return mode === "preview" ? "not recorded" : `revision ${revision}`;
}

function affectsSuffix({ affectedServices }: { readonly affectedServices: readonly string[] }): string {
  return affectedServices.length === 0 ? "" : `; affects ${affectedServices.join(", ")}`;
}

/** Unmet requirements of services, and nodes that the new modules do not allow. A preview and an overwrite list every change. */
async function importDetails(
  session: Session,
  outcome: ImportOutcome & { readonly name: string },
  { mode, desired }: ImportRequest,
): Promise<readonly TextLine[]> {
  if (outcome.kind !== "imported" && outcome.kind !== "drift") return [];
  const imported = mode === "preview" || desired === "overwrite" ? "every-change" : "unfit";
  if (outcome.kind === "imported" && imported === "unfit" && outcome.evidence + outcome.unfit === 0) return [];
  const report = await fetchDetails<ImportReport>(session, outcome.report);
  return report === undefined
    ? []
    : importReportLines(outcome.name, report, outcome.kind === "drift" ? "drift" : imported);
}

function driftAdvice(outcomes: readonly (ImportOutcome & { readonly name: string })[]): readonly string[] {
  const [only, ...others] = outcomes.filter(({ kind }) => kind === "drift");
  if (only === undefined) return [];
  const name = others.length === 0 ? only.name : "DEVICE";
  return [
    `An import accepts no drift. To review it and choose a plan, run: tenure drift ${name}`,
    `To accept it without a plan, run: tenure import ${name} --overwrite-desired`,
  ];
}

/** The device with the most such lines stands for the others. */
async function unrestorableWarning(
  session: Session,
  outcomes: readonly (ImportOutcome & { readonly name: string })[],
): Promise<readonly string[]> {
  const affected = outcomes.flatMap((each) =>
    each.kind === "imported" && each.unrestorable !== undefined ? each : [],
  );
  const [worst, ...others] = affected.sort((a, b) => (b.unrestorable ?? 0) - (a.unrestorable ?? 0));
  if (worst === undefined) return [];
  const { unrestorable = [] } = (await fetchDetails<ImportReport>(session, worst.report)) ?? {};
  return unrestorableLines(
    worst.name,
    unrestorable,
    others.map(({ name }) => name),
  );
}

function driftRow(outcome: DriftOutcome & { readonly name: string }): readonly string[] {
  switch (outcome.kind) {
    case "in-sync":
      return [outcome.name, "in sync", `with revision ${outcome.revision}${unmanagedSuffix(outcome)}`];
    case "drift": {
      const open = outcome.undecided === undefined ? "" : `, ${outcome.undecided} for you to decide`;
      return [
        outcome.name,
        "drift",
        `${counted(outcome.operations, "difference")} from revision ${outcome.revision}${open}${unmanagedSuffix(outcome)}`,
      ];
    }
    case "failed":
      return [outcome.name, "failed", `${outcome.message} [${outcome.code}]`];
  }
}
