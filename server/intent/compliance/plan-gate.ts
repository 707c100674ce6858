/** Refuses a change that adds an `error` violation, and checks it again before it is committed. */
import type { ProposalFinding } from "../../../contract/documents.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import type { ComplianceFinding } from "../../../plan/documents/compliance-findings.ts";
import { verdictText } from "../../../plan/review/services/compliance-warnings.ts";
import { counted, namesText } from "../../../plan/text/value-text.ts";
import { RULE_PREFIX } from "../../../services/documents/rules/rule-types.ts";
import type { ComplianceBasis, RevisionBody } from "../../../services/desired-state.ts";
import { withAssumptions } from "../../../services/ownership/basis.ts";
import type { Proposal } from "../../../services/ownership/propose.ts";
import type { CompiledSubmission } from "../../inventory/compile-context.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { type RuleVerdict, ruleVerdicts } from "./plan-gate-verdicts.ts";
import { isExemptRevert } from "./revert-exemption.ts";
import type { RuleContext } from "./rule-readers.ts";
import { storedRules } from "./stored-rules.ts";
import type { CacheContext } from "../../base/caches.ts";
import type { Reason } from "../../../plan/review/reason.ts";

type GateDiagnosticCode = "compliance-violation" | "compliance-unknown";

const MAX_FINDINGS = 1000;
const MAX_ERRORS = 50;

/** Throws Refused. The findings are also among the warnings, which a preview and `--record` show. */
export async function withCompliance(
  context: RuleContext,
  submission: Submission | undefined,
  compiled: CompiledSubmission,
): Promise<CompiledSubmission> {
  const proposal = await passGate(context, compiled, submission);
  const accepted = proposal.body.basis.compliance?.accepted;
  if (accepted === undefined) return { ...compiled, proposal };
  const ids = new Map((await context.store.devices()).map(({ id, name }) => [name, id]));
  const warnings = accepted.findings.map(
    (each, index): ProposalFinding => ({
      device: ids.get(each.device) ?? each.device,
      name: each.device,
      path: each.path,
      code: codeOf(each),
      severity: "warning",
      message: `${verdictText(each)}: ${each.message}${index === MAX_FINDINGS - 1 ? moreText(accepted.more ?? 0) : ""}`,
    }),
  );
  return { ...compiled, proposal, warnings: [...(compiled.warnings ?? []), ...warnings] };
}

/** Throws Refused. Otherwise adds the findings, and the `unique` rules whose values the body takes, to its basis. */
async function passGate(
  context: RuleContext,
  { state, proposal }: CompiledSubmission,
  submission: Submission | undefined,
): Promise<Proposal> {
  const verdicts = await ruleVerdicts(context, state, proposal.body, Date.now());
  if (verdicts.length === 0) return proposal;
  const findings = verdicts.flatMap((each) => each.findings);
  const errors = findings.filter(({ severity }) => severity === "error");
  const isRecovery = await isExemptRevert(context.store, submission, errors);
  if (errors.length > 0 && !isRecovery) throw refusalOf(errors);
  const shown = [...errors, ...findings.filter(({ severity }) => severity !== "error")].slice(0, MAX_FINDINGS);
  const more = findings.length - shown.length;
  const compliance: ComplianceBasis = {
    ...(shown.length > 0 && { accepted: { findings: shown, ...(more > 0 && { more }) } }),
    counts: verdicts.map(({ rule, findings: { length } }) => ({ rule, count: length })),
    ...(isRecovery && { recovery: true }),
    ...(shown.some(({ unknown }) => unknown) && { refusesUnread: true }),
  };
  return withAssumptions(proposal, state, {
    definitions: verdicts.flatMap(({ rule, takesValues }) => (takesValues ? RULE_PREFIX + rule : [])),
    ...(shown.length > 0 && { compliance }),
  });
}

function codeOf({ unknown }: ComplianceFinding): GateDiagnosticCode {
  return unknown ? "compliance-unknown" : "compliance-violation";
}

function moreText(more: number): string {
  return more === 0 ? "" : ` (and ${counted(more, "more violation")})`;
}

function findingText(finding: ComplianceFinding): string {
  return `${finding.device} ${finding.path}: ${verdictText(finding)}: ${finding.message}`;
}

function refusalOf(errors: readonly ComplianceFinding[]): RefusedError {
  const rules = [...new Set(errors.map(({ rule }) => rule))];
  const diagnostics = errors.slice(0, MAX_ERRORS).map(
    (each): Diagnostic => ({
      code: codeOf(each),
      severity: "error",
      message: findingText(each),
      places: [],
      remedy: `correct the ${each.unknown ? "rule's expression" : "configuration"}, or add a waiver: tenure definition show ${RULE_PREFIX}${each.rule}`,
    }),
  );
  const shown = errors.length > MAX_ERRORS ? `; the first ${String(MAX_ERRORS)} are shown` : "";
  return new RefusedError(
    `this would add ${counted(errors.length, "violation")} of compliance rule${rules.length > 1 ? "s" : ""} ${namesText(rules)}${shown}`,
    diagnostics,
  );
}

/**
 * Reasons why a body is stale although its basis holds: by the rules, waivers, labels and other devices of now, it would
 * be refused, or its plan would show more. It is final only while the body's locks are held.
 */
export async function complianceStaleness(context: RuleContext, body: RevisionBody): Promise<readonly Reason[]> {
  const { store } = context;
  const revision = await store.currentRevision();
  const hasRules = [...(await store.definitions({ revision })), ...body.definitions].some(({ name }) =>
    name.startsWith(RULE_PREFIX),
  );
  if (!hasRules) return [];
  const state = await store.desiredState({ devices: [], services: [] }, { revision });
  return (await ruleVerdicts(context, state, body, Date.now())).flatMap((each): readonly Reason[] => {
    const message = staleReason(each, body);
    return message === undefined
      ? []
      : [{ code: "compliance-changed", subject: { kind: "rule", name: each.rule }, message }];
  });
}

/** Why a verdict of now makes a body stale. */
export function staleReason(verdict: RuleVerdict, { basis }: Pick<RevisionBody, "basis">): string | undefined {
  const { rule, unread, takesValues } = verdict;
  const { counts = [], accepted, recovery, refusesUnread } = basis.compliance ?? {};
  const known = new Set(accepted?.findings.map(findingId));
  // A plan from before 0.31.0 has one warning for all unread nodes of a device, and was approved with it.
  const warned = new Set(refusesUnread ? [] : unread.filter((each) => known.has(findingId({ ...each, path: "/" }))));
  const findings = verdict.findings.filter((each) => !warned.has(each));
  const unseen = findings.find((each) => !known.has(findingId(each)));
  const isRefused = recovery !== true && findings.some(({ severity }) => severity === "error");
  const count = counts.find((each) => each.rule === rule)?.count ?? 0;
  // Of a list that was cut, only the number is known.
  const showsMore = accepted?.more === undefined ? unseen !== undefined : findings.length > count;
  const first = unseen ?? findings[0];
  if (first !== undefined && (isRefused || showsMore))
    return `${first.device} now ${verdictText(first)}${first.path === "/" ? "" : ` at ${first.path}`}: ${first.message}`;
  // Without the rule's lock, another plan could take the same value at the same time.
  if (takesValues && !basis.definitions.some(({ name }) => name === RULE_PREFIX + rule))
    return `compliance rule ${rule} did not apply to the plan when it was made`;
  return undefined;
}

function findingId({ rule, device, path, unknown }: ComplianceFinding): string {
  return JSON.stringify([rule, device, path, unknown]);
}

/** Changes with the inputs of `complianceStaleness` that have no revision: the expiry of waivers, and the inventory. */
export async function unversionedInputs(context: CacheContext): Promise<string> {
  const { store } = context;
  const rules = await storedRules(context);
  if (rules.length === 0) return "";
  const now = Date.now();
  const expired = rules.flatMap(({ waivers }) => waivers).filter(({ until }) => until <= now).length;
  const devices = (await store.devices()).map((each) => [each.name, each.labels, each.chosenProfile ?? each.profile]);
  return digestOf(JSON.stringify([expired, devices]));
}
