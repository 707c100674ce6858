/** The input and output of every kind of submission. */
import type { ProposalDocument, ProposalFinding } from "../../contract/documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { Diagnostic, Result } from "../../model/diagnostic.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { ApprovalPolicy } from "../../plan/approval/approval-policy.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { DeviceQuirks } from "../../plan/device/device-quirks.ts";
import type { PutNotes } from "../../plan/documents/difference.ts";
import type { SecretBox } from "../../runtime/secrets/secrets.ts";
import type { DesiredState, DeviceId } from "../../services/desired-state.ts";
import type { Proposal } from "../../services/ownership/propose.ts";
import type { DeviceAccess } from "../../services/resources/removal/management-access.ts";
import type { AccessControl } from "../base/identity/access-control.ts";
import { RefusedError } from "../base/refused-error.ts";
import type { CacheContext } from "../base/caches.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { PresentInputs } from "../../services/inputs/outdated.ts";
import type { DesiredNow } from "./devices/current-desired.ts";
import type { ErrorSubject } from "../../model/error-subject.ts";
import type { Notice } from "../base/stored/notices.ts";

export interface CompileContext extends CacheContext {
  readonly schemaOf: (moduleSet: string) => Promise<Schema>;
  readonly isSecret: (device: DeviceRecord, node: DataSchemaNode, text?: string) => boolean;
  readonly quirksOf?: (device: DeviceRecord) => DeviceQuirks;
  readonly profileOf?: (device: DeviceRecord) => DeviceProfile;
  readonly access?: AccessControl | undefined;
  readonly approvalPolicy?: ApprovalPolicy;
  /** Set: an agent asks, so no secret reference is read. */
  readonly agent?: string | undefined;
  /** `auth.secretRefs` applies even without users, because a browser asks. */
  readonly limitsSecretRefs?: boolean | undefined;
  readonly openSecrets?: (() => Promise<SecretBox>) | undefined;
}

export interface DocumentSources extends Pick<CompileContext, "caches"> {
  readonly history: GraphStore;
  readonly store: DesiredNow;
  readonly present: PresentInputs;
}

export interface CompiledSubmission {
  /** The state that it was compiled against. */
  readonly state: DesiredState;
  readonly proposal: Proposal;
  readonly warnings?: readonly ProposalFinding[];
  /** What a put leaves out, undoes and adopts. */
  readonly terms?: Pick<
    ProposalDocument,
    | "unchanged"
    | "skippedDevices"
    | "adopted"
    | "restoredVersion"
    | "leftOut"
    | "directories"
    | Exclude<keyof PutNotes, "notices">
  > & { readonly notices?: readonly Notice[] };
}

export async function schemasFor(
  context: Pick<CompileContext, "schemaOf">,
  state: DesiredState,
): Promise<ReadonlyMap<DeviceId, Schema>> {
  const entries = await Promise.all(
    [...state.devices.values()].map(
      async (device) => [device.device, await context.schemaOf(device.moduleSet)] as const,
    ),
  );
  return new Map(entries);
}

export function accessFinder(
  { profileOf }: Pick<CompileContext, "profileOf">,
  records: readonly DeviceRecord[],
): (device: DeviceId) => DeviceAccess | undefined {
  const byId = new Map(records.map((each) => [each.id, each]));
  return (id) => {
    const record = byId.get(id);
    return record && { address: record.host, profile: () => profileOf?.(record) };
  };
}

export function orRefuse<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw refusal(result.diagnostics);
}

export function refusal(errors: readonly Diagnostic[]): RefusedError {
  return new RefusedError(
    errors.length > 1 ? `${String(errors.length)} errors` : (errors[0]?.message ?? "refused"),
    errors,
  );
}

/** A device of the proposal, with the services that the proposal puts there or removes. */
export function subjectOn(
  { state, proposal }: Pick<CompiledSubmission, "state" | "proposal">,
  id: string,
): ErrorSubject {
  const services = proposal.body.services.filter((each) => each.kind === "remove" || each.targets.includes(id));
  return { services: services.map(({ name }) => name), devices: [state.devices.get(id)?.name ?? id] };
}
