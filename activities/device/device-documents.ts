/**
 * What device activities keep at the graph's owner and read from there: observations with their secrets sealed, plan
 * sections with both trees they speak of, schemas.
 */
import { writeContent } from "../../codec/json/content-writer.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { ObservationDocument, ScopeDocument } from "../../contract/documents.ts";
import { FailureType } from "../../contract/failure.ts";
import type { ScopeSummary } from "../../contract/workflows/observation.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import { type ScopeReport, isEmptyReport, scopeReport } from "../../plan/device/scope/scope-report.ts";
import { type UnmanagedFingerprint, unmanagedFingerprints } from "../../plan/device/scope/unmanaged-changes.ts";
import { withoutReserved } from "../../plan/device/without-nodes.ts";
import { type DeviceConnection, capabilityMissing } from "../../providers/capability.ts";
import { type ConfigRead, canReadConfig } from "../../providers/read.ts";
import { type DeviceProfile, isSecretLeaf } from "../../plan/device/device-profile.ts";
import { type ServerClient, ServerError } from "../../runtime/api/server-client.ts";
import { IDENTITY_KEY, type IdentityKey, type SecretBox } from "../../runtime/secrets/secrets.ts";
import { type DeviceKnowledge, readKnowledge } from "../../graph/documents/device-knowledge.ts";
import { SchemaCache, canonicalText, readObservation } from "../../graph/documents/typed-documents.ts";
import { fingerprintTree, sealTree } from "../../server/inventory/secrets/encrypt-tree.ts";
import { refusedUntil } from "../../server/base/refused-error.ts";
import type { SectionBase } from "../../server/inventory/transactions/section-base.ts";
import { type LastRead, LastReads, type StoredRead } from "./last-reads.ts";
import { LoadedSections } from "./loaded-sections.ts";
import type { Operation } from "../../plan/operation.ts";
import { type Revealer, revealer } from "./reveal-secrets.ts";
import { requireSafetySettings } from "./safety-settings.ts";
import { contentText, treeOfContent } from "../../graph/documents/content-trees.ts";
import { type Identify, hasIdentities, withIdentities } from "../../codec/cli/line-identity.ts";
import type { KeptRead } from "../../contract/read-report.ts";
import { encryptUnmanaged } from "../../server/inventory/running/unmanaged-texts.ts";
import type { OwnChange, PlanTarget } from "../../contract/activities/observation.ts";
import { ReadReports } from "./read-reports.ts";
import { factsOfRead } from "./reported-facts.ts";

/** A read of a device as it was kept. */
export interface KeptObservation extends StoredRead {
  /** Sealed. */
  readonly treeOf: () => DataTree;
  readonly read: ConfigRead;
}

export class DeviceDocuments {
  readonly lastReads: LastReads;
  readonly reports: ReadReports;
  readonly #owner: ServerClient;
  readonly #secrets: SecretBox;
  readonly #schemas: SchemaCache;
  readonly #sections: LoadedSections;
  #identityKey: IdentityKey | undefined;

  constructor(owner: ServerClient, secrets: SecretBox) {
    this.lastReads = new LastReads(secrets);
    this.reports = new ReadReports(owner);
    this.#owner = owner;
    this.#secrets = secrets;
    this.#schemas = new SchemaCache((digest) => owner.getDocument(digest));
    this.#sections = new LoadedSections((digest) => owner.getDocument(digest), this.#schemas);
  }

  /** Errors: NotImported for a device that was never contacted. */
  async schemaOf(device: DeviceReference): Promise<Schema> {
    return this.#schemas.get(contacted(device, device.moduleSet));
  }

  /** What other plans may have written to the device since its target was made. */
  concurrentChanges({ device, revision }: PlanTarget): Promise<readonly OwnChange[]> {
    return this.#owner.concurrentChanges({ device: device.id, revision });
  }

  /** Its profile, and what it taught. Errors: NotImported for a device that was never contacted. */
  async knowledgeOf(device: DeviceReference): Promise<DeviceKnowledge> {
    return readKnowledge((digest) => this.get(digest), contacted(device, device.knowledge));
  }

  /** Reads the running configuration whole and keeps it. Refused when the device announces other modules than before. */
  async observe(
    device: DeviceReference,
    connection: DeviceConnection,
    known: DeviceKnowledge,
    preview = false,
  ): Promise<KeptObservation> {
    if (!canReadConfig(connection)) throw capabilityMissing(connection, "readConfig");
    refuseOtherModules(device, connection);
    const schema = await this.schemaOf(device);
    await requireSafetySettings("read", known.profile, schema);
    return this.keep(device, known, await connection.readConfig(schema), preview);
  }

  /** As `observe`, but returns `last` if the device gives that reply again and its documents are still stored. */
  async observeChange(
    device: DeviceReference,
    connection: DeviceConnection,
    known: DeviceKnowledge,
    last: LastRead | undefined,
  ): Promise<KeptObservation | LastRead> {
    const readChanged = canReadConfig(connection) ? connection.readChangedConfig : undefined;
    if (last === undefined || readChanged === undefined) return this.observe(device, connection, known);
    refuseOtherModules(device, connection);
    const read = await readChanged(await this.schemaOf(device), last.reply);
    if (read !== undefined) return this.keep(device, known, read);
    return (await this.#putAgain(last)) ? last : this.observe(device, connection, known);
  }

  /** Keeps the documents from being pruned. False if one cannot be read. */
  async #putAgain({ observation, content, scope }: StoredRead): Promise<boolean> {
    const digests = [content, ...(scope.scopeReport === undefined ? [] : [scope.scopeReport]), observation];
    const texts = await Promise.all(digests.map((digest) => this.get(digest))).catch(() => undefined);
    if (texts !== undefined) await this.#owner.putDocuments(texts);
    return texts !== undefined;
  }

  /** Leaves out what is the device's own business, seals secrets, and stores content and observation. */
  async keep(
    device: DeviceReference,
    known: DeviceKnowledge,
    read: ConfigRead,
    preview = false,
  ): Promise<KeptObservation> {
    const { tree, scope } = await this.#keepParts(device, known.profile, read);
    const { text, isExact } = writeContent(tree);
    const content = await this.put(text);
    const stored = await this.#keepRead(device, known, { read, content, scope }, preview);
    // The tree of the document shares its entries and its validation with an equal goal.
    const treeOf = (): DataTree =>
      isExact ? treeOfContent(tree.schema, text, { digest: content, similar: tree }) : tree;
    return { ...stored, treeOf, read };
  }

  /** The read with other content, for the preview of a step. It is neither remembered nor a version. */
  async assume(observed: KeptObservation, content: string): Promise<KeptObservation> {
    const document = await readObservation((digest) => this.get(digest), observed.observation);
    const observation = await this.put(canonicalText({ ...document, content }));
    const similar = observed.treeOf();
    const tree = treeOfContent(similar.schema, await this.get(content), { digest: content, similar });
    return { ...observed, observation, content, treeOf: () => tree };
  }

  /** `keep` for a read that is known to have this stored content. */
  async keepStored(
    device: DeviceReference,
    known: DeviceKnowledge,
    read: ConfigRead,
    content: string,
  ): Promise<StoredRead> {
    const { scope } = await this.#keepParts(device, known.profile, read);
    return this.#keepRead(device, known, { read, content, scope }, false);
  }

  /** A preview is no version. */
  async #keepRead(
    device: DeviceReference,
    known: DeviceKnowledge,
    parts: Pick<KeptObservation, "read" | "content" | "scope">,
    preview: boolean,
  ): Promise<StoredRead> {
    const { read, content, scope } = parts;
    const observation = await this.#keepObservation(device, known, parts);
    const kept = preview ? undefined : await this.#keepVersion(device, known.profile, parts).catch(() => undefined);
    const stored = { observation, content, scope, kept };
    this.lastReads.remember(device, known.knowledge, read, stored);
    return stored;
  }

  /** Stores what a version has and an observation lacks. */
  async #keepVersion(
    device: DeviceReference,
    profile: DeviceProfile,
    { read, content, scope }: Pick<KeptObservation, "read" | "content" | "scope">,
  ): Promise<KeptRead> {
    const { deactivated, texts = [] } = read.unmanagedContent ?? {};
    return {
      moduleSet: device.moduleSet ?? "",
      profile: profile.name,
      keyId: this.#secrets.keyId,
      content,
      scopeReport: scope.scopeReport,
      deactivated: deactivated && (await this.put(contentText(await this.seal(device, profile, deactivated)))),
      unmanaged: await encryptUnmanaged(texts, { device: device.id, box: this.#secrets, owner: this.#owner }),
      facts: factsOfRead(profile, read),
    };
  }

  async #keepParts(
    device: DeviceReference,
    profile: DeviceProfile,
    read: ConfigRead,
  ): Promise<{ readonly tree: DataTree; readonly scope: ScopeSummary }> {
    const identified = withIdentities(read.tree, await this.identifier(device, read.tree.schema));
    const own = withoutReserved(identified, profile.quirks);
    const fingerprints = await this.unmanagedFingerprints(device, profile, read);
    const scope = await this.#keepScope(scopeReport({ ...read, tree: own }, profile), fingerprints);
    const tree = await this.seal(device, profile, own);
    return { tree, scope };
  }

  #keepObservation(
    device: DeviceReference,
    { profile, knowledge }: DeviceKnowledge,
    { read, content, scope }: Pick<KeptObservation, "read" | "content" | "scope">,
  ): Promise<string> {
    const document: ObservationDocument = {
      format: "tenure-observation/1",
      device: device.id,
      moduleSet: device.moduleSet ?? "",
      profile: profile.name,
      knowledge,
      datastore: read.datastore,
      defaultsMode: read.defaultsMode,
      basicMode: read.basicMode,
      content,
      ...(scope.scopeReport === undefined ? {} : { scopeReport: scope.scopeReport }),
    };
    return this.put(canonicalText(document));
  }

  /** Under the identity key, so that they outlive a rotation of the secrets key. */
  async unmanagedFingerprints(
    device: DeviceReference,
    { quirks }: DeviceProfile,
    read: ConfigRead,
  ): Promise<readonly UnmanagedFingerprint[]> {
    const { texts = [] } = read.unmanagedContent ?? {};
    return texts.length === 0 ? [] : unmanagedFingerprints(read, texts, quirks, await this.#identify(device));
  }

  async #keepScope(report: ScopeReport, fingerprints: readonly UnmanagedFingerprint[]): Promise<ScopeSummary> {
    if (isEmptyReport(report)) return {};
    const document: ScopeDocument = {
      format: "tenure-scope/1",
      report,
      ...(report.unmanaged.length > 0 && { fingerprints }),
    };
    return { unmanaged: report.unmanaged.length, scopeReport: await this.put(canonicalText(document)) };
  }

  /** Undefined unless the device can have lines that only their secret identifies. */
  async identifier(device: Pick<DeviceReference, "id">, schema: Schema): Promise<Identify | undefined> {
    return hasIdentities(schema) ? this.#identify(device) : undefined;
  }

  async #identify(device: Pick<DeviceReference, "id">): Promise<Identify> {
    this.#identityKey ??= this.#secrets.identityKey(await this.#storedIdentityKey());
    return this.#identityKey.forDevice(device.id);
  }

  async #storedIdentityKey(): Promise<Uint8Array | undefined> {
    try {
      return await this.#owner.getCiphertext(IDENTITY_KEY);
    } catch (error) {
      if (error instanceof ServerError && error.status === 404) return undefined;
      throw error;
    }
  }

  /** Replaces clear secrets by fingerprints and stores their ciphertexts. */
  seal(device: DeviceReference, profile: DeviceProfile, tree: DataTree): Promise<DataTree> {
    return sealTree(tree, { ...this.#sealing(device, profile), owner: this.#owner });
  }

  /** Gives the clear text of the operations' secrets, which must not be stored or logged. */
  revealer(device: DeviceReference, operations: readonly Operation[]): Promise<Revealer> {
    return revealer(operations, { device: device.id, owner: this.#owner, secrets: this.#secrets });
  }

  /** The same fingerprints as `seal`; stores nothing. */
  redact(device: DeviceReference, profile: DeviceProfile, tree: DataTree): DataTree {
    return fingerprintTree(tree, this.#sealing(device, profile));
  }

  /** The tree as it compares with kept ones: secrets as fingerprints. Nothing is stored. */
  fingerprint(device: DeviceReference, profile: DeviceProfile, tree: DataTree): DataTree {
    return this.redact(device, profile, withoutReserved(tree, profile.quirks));
  }

  section(digest: string): Promise<SectionBase> {
    return this.#sections.get(digest);
  }

  async put(content: string): Promise<string> {
    const [digest] = await this.#owner.putDocuments([content]);
    if (digest === undefined) throw new RangeError("the Tenure server returned no document digest");
    return digest;
  }

  get(digest: string): Promise<string> {
    return this.#owner.getDocument(digest);
  }

  #sealing(device: DeviceReference, profile: DeviceProfile) {
    return {
      device: device.id,
      isSecret: (node: DataSchemaNode, text?: string): boolean => isSecretLeaf(profile, node, text),
      box: this.#secrets,
    };
  }
}

function contacted(device: DeviceReference, digest: string | undefined): string {
  if (digest !== undefined) return digest;
  throw refusedUntil(
    `tenure device set ${device.name}`,
    `${device.name} has no YANG modules yet`,
    FailureType.notImported,
  );
}

export function announcementDigest(connection: DeviceConnection): string {
  return digestOf(canonicalText(connection.announcement));
}

/** A device that announces something else than when its modules were fetched is not read with the old ones. */
export function refuseOtherModules(device: DeviceReference, connection: DeviceConnection): void {
  if (device.announcement === undefined || device.announcement === announcementDigest(connection)) return;
  throw refusedUntil(
    `tenure device set ${device.name}`,
    `the modules or capabilities that ${device.name} advertises have changed`,
    FailureType.stale,
  );
}
