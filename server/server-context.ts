/** What the server's steps share: the store, schemas by module set, devices and goals. */
import type { DeviceReference } from "../contract/device-reference.ts";
import { FailureType } from "../contract/failure.ts";
import type { DeviceRecord } from "../graph/journal/device-record.ts";
import { readMemory } from "./devices/behaviour/stored-behaviour.ts";
import type { GraphStore } from "../graph/store.ts";
import type { Item } from "../model/item.ts";
import type { DataSchemaNode, Schema } from "../model/schema.ts";
import type { DeviceQuirks } from "../plan/device/device-quirks.ts";
import { type DeviceProfile, isSecretLeaf } from "../plan/device/device-profile.ts";
import type { ProviderRegistry } from "../providers/registry.ts";
import type { ValidationPolicy } from "../model/validation/policy.ts";
import { type ApprovalPolicy, onePersonPolicy } from "../plan/approval/approval-policy.ts";
import type { SecretBox } from "../runtime/secrets/secrets.ts";
import type { DesiredDevice } from "../services/desired-state.ts";
import type { CompileContext } from "./changes/compile-context.ts";
import { type GivenProfiles, knowledgeDocument } from "./devices/behaviour/device-knowledge.ts";
import { profileOf } from "./devices/behaviour/profile-of.ts";
import { SchemaCache } from "../graph/documents/typed-documents.ts";
import { RefusedError } from "./refused-error.ts";
import type { AccessControl } from "./identity/access-control.ts";
import { CurrentGoals } from "./devices/current-goals.ts";
import { GoalCache } from "./devices/goal-cache.ts";
import type { AcceptedPolicies } from "./policies/accepted-policies.ts";

export interface ServerOptions {
  readonly store: GraphStore;
  /** Used only for device profiles. */
  readonly registry: ProviderRegistry;
  /** Profiles from files. */
  readonly profiles?: GivenProfiles;
  /** With `author` alone, each plan needs one approval. */
  readonly approval: Pick<ApprovalPolicy, "author"> & Partial<ApprovalPolicy>;
  /** Left out: there are no users. */
  readonly access?: AccessControl;
  /** Left out: these settings count as accepted. */
  readonly policies?: AcceptedPolicies;
  /** Left out: validation findings are warnings. */
  readonly validationPolicy?: ValidationPolicy | undefined;
  /** For comparing secrets that an earlier version stored in clear text. */
  readonly openSecrets?: () => Promise<SecretBox>;
}

export class ServerContext implements CompileContext {
  readonly store: GraphStore;
  readonly access: AccessControl | undefined;
  readonly policies: AcceptedPolicies | undefined;
  readonly validationPolicy: ValidationPolicy | undefined;
  readonly openSecrets: ServerOptions["openSecrets"];
  readonly logDefect: (error: Error) => void;
  readonly currentGoals: CurrentGoals;
  readonly #approvalPolicy: ApprovalPolicy;
  readonly #registry: ProviderRegistry;
  readonly #profiles: GivenProfiles;
  readonly #schemas: SchemaCache;
  readonly #goals: GoalCache;

  constructor(
    { store, registry, profiles = {}, approval, access, policies, validationPolicy, openSecrets }: ServerOptions,
    logDefect: ServerContext["logDefect"] = () => undefined,
  ) {
    this.logDefect = logDefect;
    this.store = store;
    this.access = access;
    this.policies = policies;
    this.#approvalPolicy = { ...onePersonPolicy(approval.author), ...approval };
    this.validationPolicy = validationPolicy;
    this.openSecrets = openSecrets;
    this.#registry = registry;
    this.#profiles = profiles;
    this.currentGoals = new CurrentGoals(store);
    this.#goals = new GoalCache(store.documents);
    this.#schemas = new SchemaCache((digest) => store.documents.getText(digest));
  }

  get approvalPolicy(): ApprovalPolicy {
    const needsAnother = this.access?.usesDefaultApproval && this.access.hasUsers();
    return needsAnother ? { ...this.#approvalPolicy, ...onePersonPolicy("may-not-approve") } : this.#approvalPolicy;
  }

  readonly read = (digest: string): Promise<string> => this.store.documents.getText(digest);

  readonly schemaOf = (moduleSet: string): Promise<Schema> => this.#schemas.get(moduleSet);

  readonly isSecret = (device: DeviceRecord, node: DataSchemaNode): boolean =>
    isSecretLeaf(this.profileOf(device), node);

  profileOf({ provider, profile, chosenProfile }: DeviceRecord): DeviceProfile {
    return profileOf(this.#registry.get(provider), this.#profiles[provider] ?? [], chosenProfile ?? profile);
  }

  readonly quirksOf = (device: DeviceRecord): DeviceQuirks => this.profileOf(device).quirks;

  /** What a device worker needs to connect to the device and interpret its data. */
  async referenceOf(record: DeviceRecord): Promise<DeviceReference> {
    const profile = this.profileOf(record);
    const knowledge = knowledgeDocument(profile, await readMemory(this.store, record.id));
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
      site: record.site,
      commitClass: record.commitClass,
      profile: record.chosenProfile ?? record.profile,
      moduleSet: record.moduleSet,
      announcement: record.announcement,
      knowledge: await this.store.documents.put(knowledge),
    };
  }

  async device(id: string): Promise<DeviceRecord> {
    const device = await this.store.device(id);
    if (device === undefined) throw new RefusedError(`no device ${id}`, []);
    return device;
  }

  async imported(device: DeviceRecord): Promise<DesiredDevice> {
    const desired = await this.store.desiredDevice(device.id);
    if (desired !== undefined) return desired;
    throw new RefusedError(
      `${device.name} was never imported. Run: tenure import ${device.name}`,
      [],
      FailureType.notImported,
    );
  }

  /** Stores the items as a goal and returns its digest. */
  async goalOf(moduleSet: string, items: Iterable<Item>): Promise<string> {
    return this.#goals.store(moduleSet, await this.schemaOf(moduleSet), [...items]);
  }

  async desiredGoal(desired: DesiredDevice): Promise<string> {
    return this.#goals.storeDesired(desired, await this.schemaOf(desired.moduleSet));
  }
}
