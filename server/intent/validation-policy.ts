/**
 * `validation.policy` of `config.yaml`. It travels as a document, so that the server and device workers use the same
 * policy and a plan can name it.
 */
import type { ProposalDocument, ProposalFinding } from "../../contract/documents.ts";
import { compareText } from "../../model/compare-text.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { type PolicyExemption, type ValidationPolicy, withExemptions } from "../../model/validation/policy.ts";
import type { ValidationFinding } from "../../model/validation/finding.ts";
import { mayAddFindings } from "../../model/validation/revalidate.ts";
import { judgeChange, refusedBy } from "../../plan/validation-findings.ts";
import type { DesiredDevice, DesiredState, DeviceWrites } from "../../services/desired-state.ts";
import type { Proposal } from "../../services/ownership/propose.ts";
import { type ReadDocument, canonicalText, readFormat } from "../../graph/documents/typed-documents.ts";
import { RefusedError } from "../base/refused-error.ts";
import type { DesiredTrees } from "../../services/ownership/unsent-nodes.ts";
import { breathe } from "../../runtime/in-turns.ts";
import { withSubject } from "../../model/error-subject.ts";
import { subjectOn } from "../inventory/compile-context.ts";

interface PolicyDocument extends ValidationPolicy {
  readonly format: "tenure-validation-policy/1";
}

export function policyDocument(policy: ValidationPolicy): string {
  return canonicalText({ format: "tenure-validation-policy/1", ...policy } satisfies PolicyDocument);
}

export async function readPolicyDocument(
  read: ReadDocument,
  digest: string | undefined,
): Promise<ValidationPolicy | undefined> {
  if (digest === undefined) return undefined;
  const { name, rules, exemptions } = await readFormat<PolicyDocument>(read, digest, "tenure-validation-policy/1");
  return { name, rules, exemptions };
}

/** A proposal, and what it was compiled from. */
export interface ProposedChange {
  readonly state: DesiredState;
  readonly proposal: Proposal;
  readonly treesOf: (device: DesiredDevice, writes: DeviceWrites) => Promise<DesiredTrees>;
  /** The exemptions in the profile of a device, by device id. */
  readonly exemptionsOf?: (device: string) => Promise<readonly PolicyExemption[] | undefined>;
}

export interface JudgedDevice {
  readonly device: string;
  readonly name: string;
  /** Violations that the proposal introduces. */
  readonly introduced: readonly ValidationFinding[];
}

/** Validates the resulting desired state of each device whose items change. Sorted by device name. */
export async function judgeProposal(
  change: ProposedChange,
  policy: ValidationPolicy | undefined,
): Promise<readonly JudgedDevice[]> {
  const judged: JudgedDevice[] = [];
  for (const writes of change.proposal.body.devices) {
    if (writes.put.length + writes.remove.length === 0) continue;
    // A device takes up to a second, so yield to the event loop.
    await breathe();
    try {
      judged.push(await judgeDevice(change, writes, policy));
    } catch (error) {
      throw withSubject(error, subjectOn(change, writes.device));
    }
  }
  return judged.sort((a, b) => compareText(a.name, b.name));
}

async function judgeDevice(
  change: ProposedChange,
  writes: DeviceWrites,
  policy: ValidationPolicy | undefined,
): Promise<JudgedDevice> {
  const device = change.state.devices.get(writes.device);
  if (device === undefined) throw new RangeError(`no state of device ${writes.device}`);
  const { before, after } = await change.treesOf(device, writes);
  const exemptions = await change.exemptionsOf?.(writes.device);
  const introduced = mayAddFindings(before, after)
    ? judgeChange(before, after, withExemptions(policy, exemptions)).introduced
    : [];
  return { device: device.device, name: device.name, introduced };
}

/** Throws RefusedError if the policy makes one of the findings an error. */
export function refuseByPolicy(policy: ValidationPolicy, judged: readonly JudgedDevice[]): void {
  refuseFindings(
    policy,
    judged.flatMap(({ name, introduced }) => diagnosticsOf(name, refusedBy({ introduced, standing: 0 }))),
  );
}

const SHOWN_FINDINGS = 1_000;

/** Undefined without findings, which keeps the fields out of the proposal's digest. */
export function findingsOf(
  judged: readonly JudgedDevice[],
): Pick<ProposalDocument, "findings" | "moreFindings"> | undefined {
  const all = judged.flatMap(({ device, name, introduced }) =>
    introduced
      .map(
        ({ path, code, message, severity, errorAppTag }): ProposalFinding => ({
          ...{ device, name, path, code, message, severity },
          ...(errorAppTag === undefined ? {} : { errorAppTag }),
        }),
      )
      .sort((a, b) => compareText(a.path, b.path) || compareText(a.code, b.code) || compareText(a.message, b.message)),
  );
  if (all.length === 0) return undefined;
  const more = all.length - SHOWN_FINDINGS;
  return { findings: all.slice(0, SHOWN_FINDINGS), ...(more > 0 ? { moreFindings: more } : {}) };
}

export function refuseFindings(policy: ValidationPolicy, errors: readonly Diagnostic[]): void {
  if (errors.length === 0) return;
  const rules = errors.length === 1 ? "a YANG constraint" : `${String(errors.length)} YANG constraints`;
  throw new RefusedError(`this would violate ${rules}, which validation policy ${policy.name} does not allow`, errors);
}

export function diagnosticsOf(device: string, findings: readonly ValidationFinding[]): readonly Diagnostic[] {
  return findings.map(({ code, severity, message, places, expected, errorAppTag }) => ({
    code,
    severity,
    message: `on ${device}: ${message}`,
    places,
    ...(expected === undefined ? {} : { expected }),
    ...(errorAppTag === undefined ? {} : { errorAppTag }),
    remedy: "correct the configuration, or add an exemption to the policy",
  }));
}
