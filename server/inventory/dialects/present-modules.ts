/** The module set that a CLI device would get from its present profile. No device is contacted. */
import { dialectModule, dialectOf } from "../../../codec/cli/dialect.ts";
import { CLI_MODULE } from "../../../codec/cli/pattern.ts";
import type { CliModel } from "../../../codec/cli/reread/reread-tree.ts";
import type { ModuleSetDocument } from "../../../contract/module-documents.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { canonicalText, readFormat } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { CacheKind } from "../../base/caches.ts";
import type { CompileContext } from "../compile-context.ts";
import { keptDocument } from "../devices/goal-cache.ts";

export type DialectContext = Pick<CompileContext, "store" | "caches" | "schemaOf" | "profileOf">;

export interface CliDevice {
  readonly record: DeviceRecord;
  readonly profile: DeviceProfile;
}

/** Undefined for another provider and for a removed device. */
export async function cliDevice({ store, profileOf }: DialectContext, id: string): Promise<CliDevice | undefined> {
  const record = await store.device(id);
  if (record?.provider !== "cli" || record.state === "removed" || profileOf === undefined) return undefined;
  return { record, profile: profileOf(record) };
}

export async function cliModel({ schemaOf }: DialectContext, moduleSet: string): Promise<CliModel | undefined> {
  const schema = await schemaOf(moduleSet);
  const dialect = dialectOf(schema);
  return dialect && { schema, dialect };
}

interface PresentSet {
  readonly digest: string;
  /** None if it is the stored set. */
  readonly documents: readonly string[];
}

const PRESENT: CacheKind<PresentSet> = { name: "present-modules", bytes: ({ documents }) => documents.join("").length };

/** It has the daemons of `stored`, because only an import can add the lines of a new one. */
export async function presentModuleSet(
  context: DialectContext,
  { profile }: CliDevice,
  stored: string,
): Promise<string> {
  const { store, caches } = context;
  const present = await caches.load(PRESENT, `${profile.name} ${stored}`, () => generate(context, profile, stored));
  // The set is small, and keeps its large module from being pruned.
  const isStored = present.digest === stored || (await keptDocument(store.documents, present.digest)) !== undefined;
  if (!isStored) for (const text of present.documents) await store.documents.put(text);
  return present.digest;
}

async function generate(context: DialectContext, profile: DeviceProfile, stored: string): Promise<PresentSet> {
  const model = await cliModel(context, stored);
  if (model === undefined) return { digest: stored, documents: [] };
  // As a device worker gets it, so that both generate the same text.
  const { dialect } = JSON.parse(canonicalText(profile)) as DeviceProfile;
  const text = dialectModule({ ...dialect, daemons: model.dialect.daemons });
  const read = (digest: string): Promise<string> => context.store.documents.getText(digest);
  const earlier = await readFormat<ModuleSetDocument>(read, stored, "tenure-module-set/1");
  const modules = earlier.modules.map((each) => (each.name === CLI_MODULE ? { ...each, text: digestOf(text) } : each));
  const set = canonicalText({ ...earlier, modules });
  const digest = digestOf(set);
  return { digest, documents: digest === stored ? [] : [text, set] };
}
