/** A change's definitions, vendor documents and pools as diffs, for review. */
import { compareText } from "../../../../model/compare-text.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import type { PlannedDefinition, PlannedUpgrade } from "../../../../plan/documents/plan-document.ts";
import { documentKind } from "../../../../plan/review/services/document-label.ts";
import type { DefinitionWrite, RevisionBody, ServiceState } from "../../../../services/desired-state.ts";
import { documentDiff } from "../../../../services/review/document-diff.ts";
import { hideSecrets } from "../../../../services/review/document-secrets.ts";
import { type DocumentUse, type User, documentUses, userNames } from "../../../../services/review/document-users.ts";
import { replacedDocuments } from "../../../../services/review/instance-fields.ts";
import { nestedNames } from "../../../../services/review/stored-json.ts";
import { weakenings } from "../../../../analysis/compliance/weakening.ts";
import { rulesAmong } from "../../../intent/compliance/stored-rules.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { secretTest } from "../../../intent/services/secret-test.ts";
import { calendarWeakenings } from "../../../../analysis/calendars/weakening.ts";
import { calendarsAmong } from "../../calendars/stored-calendars.ts";

interface DefinitionChanges {
  readonly definitions: readonly PlannedDefinition[];
  readonly upgrades?: readonly PlannedUpgrade[];
}

interface Upgrade {
  readonly before: DefinitionWrite;
  readonly after: DefinitionWrite;
  readonly services: string[];
}

type Differ = (name: string, before: string | undefined, after: string | undefined) => Promise<readonly string[]>;

/** `present` holds at least the instances that the body writes, at `revision`. */
export async function definitionChanges(
  context: ServerContext,
  body: RevisionBody,
  { revision, services: present }: { readonly revision: number; readonly services: ReadonlyMap<string, ServiceState> },
): Promise<DefinitionChanges> {
  const { definitions: puts, removedDefinitions: removed = [] } = body;
  const moves = upgradesOf(body, present);
  if (puts.length + removed.length + moves.length === 0) return { definitions: [] };
  const stored = new Map((await context.store.definitions({ revision })).map((each) => [each.name, each]));
  const before = await context.store.services({ revision });
  const written = new Set(body.services.map(({ name }) => name));
  const putInstances = body.services.filter((write) => write.kind === "put");
  const after: readonly User[] = [...before.filter(({ name }) => !written.has(name)), ...putInstances];
  const uses = documentUses(after);
  const diff = differ(context, [...stored.values(), ...puts], documentUses([...before, ...putInstances]));

  const definitions: PlannedDefinition[] = [];
  for (const { name, version, document } of puts) {
    const old = stored.get(name);
    // Instances keep their values when a pool changes.
    const others =
      documentKind(name) === "pool" ? [] : (uses.get(name) ?? []).filter((use) => use.document !== document);
    const isPinned = (use: DocumentUse): boolean => use.pinned === true && use.version !== version;
    definitions.push({
      name,
      version,
      effect: "put",
      ...(old && { replaces: old.version }),
      diff: await diff(name, old?.document, document),
      ...listed("behind", userNames(others.filter((use) => !isPinned(use)))),
      ...listed("pinned", userNames(others.filter(isPinned))),
      ...listed("unrecorded", unrecordedUsers(old, after)),
      ...listed("weakened", await weakened(context, old, { name, version, document })),
    });
  }
  for (const name of removed) {
    const old = stored.get(name);
    definitions.push({
      name,
      version: old?.version ?? "",
      effect: "removed",
      diff: await diff(name, old?.document, undefined),
      ...listed("behind", userNames(uses.get(name) ?? [])),
      ...listed("unrecorded", unrecordedUsers(old, after)),
    });
  }
  const upgrades: PlannedUpgrade[] = [];
  for (const { before: from, after: to, services } of moves) {
    const { name, version, document } = to;
    const isShown = stored.get(name)?.document === from.document && puts.some((each) => each.document === document);
    if (!isShown && documentKind(name) !== "pool")
      upgrades.push({
        name,
        version,
        replaces: from.version,
        diff: await diff(name, from.document, document),
        services,
      });
  }
  return { definitions, ...(upgrades.length > 0 && { upgrades }) };
}

async function weakened(
  context: ServerContext,
  old: DefinitionWrite | undefined,
  next: DefinitionWrite,
): Promise<readonly string[]> {
  const { store } = context;
  const texts = old === undefined ? [] : [old, next];
  const [earlier, later] = await calendarsAmong(store, texts);
  if (earlier !== undefined && later !== undefined) return calendarWeakenings(earlier, later, await store.devices());
  const [before, after] = await rulesAmong(context, texts);
  return before === undefined || after === undefined ? [] : weakenings(before, after, await store.devices());
}

function listed(
  field: "behind" | "pinned" | "unrecorded" | "weakened",
  names: readonly string[],
): Partial<PlannedDefinition> {
  return names.length === 0 ? {} : { [field]: names };
}

/** Earlier releases did not record the vendor documents of an instance. Such a document's version is its family. */
function unrecordedUsers(old: DefinitionWrite | undefined, services: readonly User[]): readonly string[] {
  if (old === undefined || documentKind(old.name) !== "providerConfig") return [];
  return services
    .filter(({ details }) => details?.inputs === undefined)
    .filter(({ details }) => details?.resources?.some(({ family }) => family === old.version))
    .map(({ name }) => name)
    .sort();
}

/** The instances that go from one text of a document to another, by pair of texts. */
function upgradesOf({ services }: RevisionBody, present: ReadonlyMap<string, ServiceState>): readonly Upgrade[] {
  const upgrades = new Map<string, Upgrade>();
  for (const write of [...services].sort((a, b) => compareText(a.name, b.name))) {
    const old = present.get(write.name);
    if (write.kind !== "put" || old === undefined) continue;
    for (const { before, after } of replacedDocuments(old, write)) {
      const upgrade = getOrCreate(upgrades, before.document + after.document, () => ({ before, after, services: [] }));
      upgrade.services.push(write.name);
    }
  }
  return [...upgrades.values()];
}

/** Secrets are those of the devices on which the document is used, or of all devices if it is not used. */
function differ(
  context: ServerContext,
  stored: readonly DefinitionWrite[],
  uses: ReadonlyMap<string, readonly DocumentUse[]>,
): Differ {
  const read = async (digest: string | undefined): Promise<unknown> =>
    digest === undefined ? undefined : (JSON.parse(await context.read(digest)) as unknown);
  const nestedIn = async (documents: readonly unknown[]): Promise<readonly unknown[]> => {
    const nested: unknown[] = [];
    const names = new Set(documents.flatMap(nestedNames));
    for (const name of names) {
      const texts = [...stored.filter((each) => each.name === name), ...(uses.get(name) ?? [])];
      for (const digest of new Set(texts.map(({ document }) => document))) {
        const document = await read(digest);
        nested.push(document);
        for (const inner of nestedNames(document)) names.add(inner);
      }
    }
    return nested;
  };
  return async (name, before, after) => {
    const documents = [await read(before), await read(after)];
    const targets = new Set(uses.get(name)?.flatMap(({ service }) => service.targets));
    const all = documentKind(name) === "definition" ? await context.store.devices() : [];
    const devices = targets.size === 0 ? all : all.filter(({ id }) => targets.has(id));
    const [old, next] = hideSecrets(documents, await nestedIn(documents), await secretTest(context, devices));
    return documentDiff(old, next);
  };
}
