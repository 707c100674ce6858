/** What the server's steps share: the store, the policies and the caches. */
import { Traces } from "./devices/traces.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import { FailureType } from "../../contract/failure.ts";
import { DEFAULT_TIMING, type TransactionTiming } from "../../contract/workflows/transaction.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { readMemory } from "./devices/behaviour/stored-behaviour.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { DeviceQuirks } from "../../plan/device/device-quirks.ts";
import { type DeviceProfile, isSecretLeaf } from "../../plan/device/device-profile.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import { type ApprovalPolicy, onePersonPolicy } from "../../plan/approval/approval-policy.ts";
import type { SecretBox } from "../../runtime/secrets/secrets.ts";
import type { DesiredDevice } from "../../services/desired-state.ts";
import type { CompileContext } from "./compile-context.ts";
import { type GivenProfiles, knowledgeDocument } from "../../graph/documents/device-knowledge.ts";
import { profileOf } from "../base/profile-of.ts";
import { SchemaCache } from "../../graph/documents/typed-documents.ts";
import { RefusedError, refusedUntil } from "../base/refused-error.ts";
import type { AccessControl } from "../base/identity/access-control.ts";
import { CredentialGuard } from "./credentials/credential-guard.ts";
import { CurrentGoals } from "./devices/current-goals.ts";
import type { GoalNotes } from "./devices/goal-notes.ts";
import { GoalCache } from "./devices/goal-cache.ts";
import { Caches } from "../base/caches.ts";
import type { AcceptedPolicies } from "./policies/accepted-policies.ts";
import { ReadMemory } from "./running/read-memory.ts";
import { DEFAULT_ZONE } from "../../plan/text/time-text.ts";

export interface ApprovalSettings {
  /** With `author` alone, each plan needs one approval. */
  readonly approval: Pick<ApprovalPolicy, "author"> & Partial<ApprovalPolicy>;
  /** The settings do not say whether authors may approve. */
  readonly usesDefaultApproval?: boolean;
}

export interface ServerOptions extends ApprovalSettings {
  readonly store: GraphStore;
  /** Used only for device profiles. */
  readonly registry: ProviderRegistry;
  /** Profiles from files. */
  readonly profiles?: GivenProfiles;
  /** Reads the settings and the policy file again. Left out: they cannot be reloaded. */
  readonly readApproval?: () => Promise<ApprovalSettings & { readonly digest: string }>;
  /** Left out: there are no users. */
  readonly access?: AccessControl;
  /** Left out: these settings count as accepted. */
  readonly policies?: AcceptedPolicies;
  /** Left out: validation findings are warnings. */
  readonly validationPolicy?: ValidationPolicy | undefined;
  /** For comparing secrets that an earlier version stored in clear text. */
  readonly openSecrets?: () => Promise<SecretBox>;
  /** Left out: each goal is rendered once after a start. */
  readonly goalNotes?: GoalNotes;
  readonly logDefect?: (error: Error) => void;
  /** Left out: UTC. */
  readonly timeZone?: string;
  /** Left out: messages have no links to the console. */
  readonly publicUrl?: string | undefined;
}

/** Enough to word a stored time for people. */
export type ZoneContext = Pick<ServerContext, "store" | "timeZone">;

export interface ServerContext
  extends CompileContext,
    Pick<ServerOptions, "validationPolicy" | "policies" | "publicUrl" | "readApproval"> {
  /** The team's zone, for times that people type and read. */
  readonly timeZone: string;
  readonly timing: TransactionTiming;
  /** It changes with a reload, and the default when the first user is added. So do not keep a copy. */
  readonly approvalPolicy: ApprovalPolicy;
  readonly useApproval: (settings: ApprovalSettings) => void;
  readonly schemas: SchemaCache;
  readonly currentGoals: CurrentGoals;
  readonly credentials: CredentialGuard;
  /** By device id, the time of the last successful read since the start. The journal records only a change of result. */
  readonly readTimes: Map<string, number>;
  /** By the id of a late device, when a person last asked for an attempt at once. */
  readonly retryTimes: Map<string, number>;
  readonly readMemory: ReadMemory;
  readonly traces: Traces;
  readonly logDefect: (error: Error) => void;
  readonly read: (digest: string) => Promise<string>;
  readonly profileOf: (device: DeviceRecord) => DeviceProfile;
  readonly quirksOf: (device: DeviceRecord) => DeviceQuirks;
  /** The enabled providers, each with the names of its profiles. */
  readonly providerChoices: () => readonly { readonly name: string; readonly profiles: readonly string[] }[];
  /** What a device worker needs to connect to the device and interpret its data. */
  readonly referenceOf: (device: DeviceRecord) => Promise<DeviceReference>;
  readonly device: (id: string) => Promise<DeviceRecord>;
  readonly imported: (device: DeviceRecord) => Promise<DesiredDevice>;
  readonly goals: GoalCache;
  /** Stores the goal and returns its digest. */
  readonly desiredGoal: (desired: DesiredDevice) => Promise<string>;
}

export function serverContext({
  registry,
  profiles = {},
  approval,
  usesDefaultApproval = false,
  goalNotes,
  ...shared
}: ServerOptions): ServerContext {
  const { store, access } = shared;
  let settings: ApprovalSettings = { approval, usesDefaultApproval };
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  const schemas = new SchemaCache(read);
  const currentGoals = new CurrentGoals(store, goalNotes);
  const goals = new GoalCache(store, schemas, currentGoals);
  const traces = new Traces();
  const deviceProfile = ({ provider, profile, chosenProfile }: DeviceRecord): DeviceProfile =>
    profileOf(registry.get(provider), profiles[provider] ?? [], chosenProfile ?? profile);
  return {
    logDefect: () => undefined,
    timeZone: DEFAULT_ZONE,
    timing: DEFAULT_TIMING,
    ...shared,
    get approvalPolicy() {
      return policyOf(settings, access);
    },
    providerChoices: () =>
      registry.enabled().map(({ name, profiles: builtIn }) => {
        const names = [...(profiles[name] ?? []), ...builtIn].map((each) => each.name);
        return { name, profiles: [...new Set(names)].sort() };
      }),
    useApproval(next) {
      settings = next;
    },
    schemas,
    caches: new Caches(),
    currentGoals,
    goals,
    credentials: new CredentialGuard(),
    readTimes: new Map(),
    retryTimes: new Map(),
    readMemory: new ReadMemory(),
    traces,
    read,
    schemaOf: (moduleSet) => schemas.get(moduleSet),
    profileOf: deviceProfile,
    quirksOf: (device) => deviceProfile(device).quirks,
    isSecret: (device, node, text) => isSecretLeaf(deviceProfile(device), node, text),
    referenceOf: async (device) => ({
      ...(await referenceOf(store, device, deviceProfile(device))),
      ...traces.flagFor(device.name),
    }),
    async device(id) {
      const device = await store.device(id);
      if (device === undefined) throw new RefusedError(`no device ${id}`, []);
      return device;
    },
    async imported({ id, name }) {
      const desired = await store.desiredDevice(id);
      if (desired !== undefined) return desired;
      throw refusedUntil(`tenure import ${name}`, `${name} was never imported`, FailureType.notImported);
    },
    desiredGoal: (desired) => goals.goal(desired),
  };
}

function policyOf({ approval, usesDefaultApproval }: ApprovalSettings, access?: AccessControl): ApprovalPolicy {
  if (usesDefaultApproval && access?.hasUsers())
    return { ...approval, ...onePersonPolicy("may-not-approve"), isDefault: true };
  return { ...onePersonPolicy(approval.author), ...approval };
}

async function referenceOf(store: GraphStore, record: DeviceRecord, profile: DeviceProfile): Promise<DeviceReference> {
  const knowledge = knowledgeDocument(profile, await readMemory(store, record.id));
  return {
    id: record.id,
    name: record.name,
    provider: record.provider,
    host: record.host,
    port: record.port,
    credentials: record.credentials,
    hostKey: record.hostKey,
    ssh: record.ssh,
    tls: record.tls,
    providerOptions: record.providerOptions,
    timeouts: record.timeouts === undefined ? profile.timeouts : { ...profile.timeouts, ...record.timeouts },
    save: record.save,
    tracing: record.tracing,
    site: record.site,
    commitClass: record.commitClass,
    profile: record.chosenProfile ?? record.profile,
    moduleSet: record.moduleSet,
    announcement: record.announcement,
    knowledge: await store.documents.put(knowledge),
  };
}
