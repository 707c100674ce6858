/** `POST /v1/compliance/:rule/fix`: an ordinary edit or put for the devices that violate a rule. */
import { lineFix } from "../../../analysis/compliance/line-fix.ts";
import { setLineFix } from "../../../analysis/compliance/set-line-fix.ts";
import { hiddenTest } from "../../../analysis/query/query-model.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { setSyntaxOf } from "../../../codec/set-text/syntax.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { groupBy } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { inTurns } from "../../../runtime/in-turns.ts";
import type { LineChanges } from "../../../services/edits/edit.ts";
import { startEdit } from "../../delivery/changes/edit.ts";
import type { ChangeRequest } from "../../delivery/changes/start-change.ts";
import type { FleetDevice } from "../../intent/queries/fleet-at.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError, conflict } from "../../base/request-error.ts";
import { secretTestFor } from "../../inventory/secrets/secret-test.ts";
import { putServices } from "../services/service-changes.ts";
import type { DeviceCheck } from "../../intent/compliance/check-fleet.ts";
import { type RuleResults, checkRule } from "../../intent/compliance/compliance-report.ts";
import { fixServiceName } from "../../intent/compliance/fix-service-name.ts";
import type { StoredRule } from "../../intent/compliance/stored-rules.ts";

export interface FixScope {
  readonly rule: string;
  readonly selector?: string | undefined;
  readonly running?: boolean | undefined;
}

type FixDiagnosticCode = "compliance-unfixed";

interface DeviceFix {
  readonly id: string;
  readonly name: string;
  readonly lines?: LineChanges;
  /** A service document. */
  readonly service?: object;
  /** Why violations are left. */
  readonly unfixed: readonly string[];
}

type Remedy = Omit<DeviceFix, "id" | "name">;

/** Errors: those of a report; 409 `no-violation`, 409 `no-fix`. */
export async function submitFix(
  context: RequestContext,
  asked: FixScope,
  request: Pick<ChangeRequest, "change" | "actor">,
): Promise<StartedSubmission> {
  const scope = { ...asked, running: asked.running ?? true };
  const checked = await checkRule(context, scope);
  const { rule } = checked;
  const fixes = forOnePlan(await deviceFixes(context, scope, checked));
  if (fixes.length === 0) throw await nothingToFix(context, scope, checked);
  const warnings = unfixedWarnings(fixes);
  const change = { ...request.change, title: request.change.title ?? `Fix compliance rule ${rule.name}` };
  const started = await start(context, rule, fixes, { ...request, change });
  if (started !== undefined) return { ...started, warnings: [...warnings, ...(started.warnings ?? [])] };
  const message = `cannot fix rule ${rule.name} on any device; no plan was made`;
  throw new RequestError(409, { code: "no-fix", message, diagnostics: warnings });
}

/** The violation that the user has seen may be in the configuration that was not checked. */
async function nothingToFix(context: RequestContext, scope: FixScope, checked: RuleResults): Promise<RequestError> {
  const { rule, results } = checked;
  if (results.length === 0) return conflict("no-fix", `rule ${rule.name} selects none of these devices`);
  const isRunning = scope.running === true;
  const source = isRunning ? "the running configuration" : "desired state";
  const message = `${source} does not violate rule ${rule.name} without a waiver`;
  const other = await checkRule(context, { ...scope, running: !isRunning });
  const failing = deviceRanges(other.results.filter(({ result }) => result === "fail").map(({ device }) => device));
  if (failing === "") return conflict("no-violation", message);
  const hint = isRunning
    ? `the desired state of ${failing} does; repeat the fix with --desired`
    : `the running configuration of ${failing} does; repeat the fix without --desired`;
  return conflict("no-violation", `${message}, but ${hint}`);
}

/** Undefined if no device has a remedy. */
async function start(
  context: RequestContext,
  rule: StoredRule,
  fixes: readonly DeviceFix[],
  request: Pick<ChangeRequest, "change" | "actor">,
): Promise<StartedSubmission | undefined> {
  const documents = fixes.flatMap(({ service }) => (service ? JSON.stringify(service) : []));
  const files = [{ name: `fix of rule ${rule.name}`, text: documents.join("\n---\n") }];
  if (documents.length > 0) return putServices(context, { ...request.change, files, repair: true }, request.actor);
  const devices = Object.fromEntries(fixes.flatMap(({ id, lines }) => (lines ? [[id, lines]] : [])));
  const ids = Object.keys(devices);
  if (ids.length === 0) return undefined;
  return startEdit(context, { ids, edit: { kind: "fix", rule: rule.name, devices } }, request);
}

/** A plan is either a put or an edit. */
function forOnePlan(fixes: readonly DeviceFix[]): readonly DeviceFix[] {
  if (fixes.every(({ service }) => service === undefined)) return fixes;
  const later = "its lost lines need a plan of their own; repeat the fix after this plan";
  return fixes.map(({ lines, ...fix }) => (lines === undefined ? fix : { ...fix, unfixed: [...fix.unfixed, later] }));
}

/** One for each device that fails or is unknown. */
async function deviceFixes(
  context: RequestContext,
  scope: FixScope,
  checked: RuleResults,
): Promise<readonly DeviceFix[]> {
  const { rule, results, fleet } = checked;
  const devices = new Map(fleet.devices.map((each) => [each.record.id, each]));
  const desired = scope.running === true ? await checkRule(context, { ...scope, running: false }) : checked;
  const desiredChecks = new Map(desired.results.map((each) => [each.id, each]));
  const fixes: DeviceFix[] = [];
  for (const check of results) {
    const device = devices.get(check.id);
    const named = { id: check.id, name: check.device };
    if (check.result === "unknown") fixes.push({ ...named, ...left(`the result is unknown: ${check.reason ?? ""}`) });
    if (check.result === "fail" && device !== undefined)
      fixes.push({
        ...named,
        ...(await remedyOf(context, rule, { device, check, inDesired: desiredChecks.get(check.id) })),
      });
  }
  return fixes;
}

interface Violator {
  readonly device: FleetDevice;
  readonly check: DeviceCheck;
  /** The same as `check`, unless that is of a running configuration. */
  readonly inDesired: DeviceCheck | undefined;
}

async function remedyOf(context: RequestContext, rule: StoredRule, violator: Violator): Promise<Remedy> {
  const { record, model } = violator.device;
  const failsInDesired = violator.inDesired?.result === "fail";
  const shell = model?.profile?.shell;
  if (shell !== undefined && (shell.write ?? "none") === "none") return left("its profile only reads");
  // Lines that only the device has lost are written again, which needs no service.
  const needsService = rule.fix !== undefined && failsInDesired;
  if ("lines" in rule.subject && !needsService) return lineRemedy(context, rule.subject, violator);
  if (rule.fix !== undefined) return serviceRemedy(context, rule, violator);
  if (failsInDesired) return left("a condition does not say what to write; name a definition in the rule's field fix");
  const enforce = `tenure plan create --device ${record.name} --direction enforce`;
  return left(
    `the rule has no fix, and desired state does not have this violation; to undo the drift, run: ${enforce}`,
  );
}

async function lineRemedy(
  context: RequestContext,
  subject: Extract<StoredRule["subject"], { readonly lines: string }>,
  { device: { record, model, running }, check, inDesired }: Violator,
): Promise<Remedy> {
  const stored = await context.store.desiredDevice(record.id);
  if (stored === undefined) return left("it is not imported");
  const desired = await context.goals.tree(stored);
  const data = (await running?.load()) ?? { tree: desired };
  if (!("tree" in data)) return left(data.message);
  const open = check.violations.filter(({ waiver }) => waiver === undefined);
  const paths = new Set(open.map(({ path }) => path));
  const waived = new Set(waivedPaths(inDesired));
  const secretTest = await secretTestFor(context.store, record.id, [subject]);
  const input = { checked: data.tree, desired, paths, waived, secretTest };
  const dialect = dialectOf(desired.schema);
  const syntax = setSyntaxOf(desired.schema);
  const fix = syntax
    ? setLineFix(syntax, subject, input, hiddenTest(model ?? desired))
    : dialect && lineFix(dialect, subject, input);
  if (fix === undefined) return left("it has no CLI lines");
  const { unfixed, ...lines } = await inTurns(fix);
  const absent = open.filter(({ kind }) => kind === "missing").map(({ message }) => message);
  return {
    ...((lines.text !== "" || lines.remove.length > 0) && { lines }),
    unfixed: [...unfixed.map(({ path, reason }) => `${path}: ${reason}`), ...absent],
  };
}

/** Each device gets a service of its own, so that a later fix cannot touch the devices of an earlier one. */
async function serviceRemedy(
  { store }: RequestContext,
  { name: rule, fix }: StoredRule,
  { device: { record }, check, inDesired }: Violator,
): Promise<Remedy> {
  if ([check, inDesired].flatMap(waivedPaths).length > 0)
    return left("the rule's definition could also change its waived nodes");
  const name = fixServiceName(rule, record.name);
  const existing = await store.service(name);
  const isOwn =
    existing === undefined ||
    (existing.definition.name === fix?.definition &&
      existing.details?.origin === undefined &&
      existing.targets.join() === record.id);
  if (!isOwn) return left(`the name ${name} belongs to another service; remove or rename that service`);
  if (existing?.paused === true) return left(`service ${name} is paused`);
  return { service: { kind: "service", name, ...fix, targets: [record.name] }, unfixed: [] };
}

function waivedPaths(check: DeviceCheck | undefined): readonly string[] {
  return (check?.violations ?? []).filter(({ waiver }) => waiver !== undefined).map(({ path }) => path);
}

function left(reason: string): Remedy {
  return { unfixed: [reason] };
}

/** Devices with the same reason share a warning. */
function unfixedWarnings(fixes: readonly DeviceFix[]): readonly Diagnostic<FixDiagnosticCode>[] {
  const all = fixes.flatMap(({ name, unfixed }) => unfixed.map((reason) => ({ name, reason })));
  return groupBy(all, ({ reason }) => reason).map((same) => ({
    code: "compliance-unfixed",
    severity: "warning",
    message: `not fixed on ${deviceRanges(same.map(({ name }) => name))}: ${same[0].reason}`,
    places: [],
  }));
}
