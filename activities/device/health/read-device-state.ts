/** Reads resource status or the values at a path, for display. */
import type { DeviceReference } from "../../../contract/device-reference.ts";
import type { StateDocument, StateQuery } from "../../../contract/workflows/state.ts";
import { MONITORED_KINDS } from "../../../plan/documents/monitored-kinds.ts";
import { type DeviceState, devicePath, statusReader } from "../../../analysis/health/device-state.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { type DeviceDocuments, refuseOtherModules } from "../device-documents.ts";
import { type SessionServices, withDevice } from "../device-session.ts";
import { stateOf } from "./state-of.ts";
import { errorText } from "../write/device-attempt.ts";
import { readAnsweredTables, tablesDocument } from "./read-tables.ts";

const EMPTY: StateDocument = { format: "tenure-state/1", resources: [], unsupported: [], values: [], unreadable: [] };

/** Returns the digest of a StateDocument, or of a TablesDocument. */
export async function readDeviceState(
  services: SessionServices & { readonly documents: DeviceDocuments },
  { device, query }: { readonly device: DeviceReference; readonly query: StateQuery },
): Promise<string> {
  const { documents } = services;
  const { profile } = await documents.knowledgeOf(device);
  const model = { profile, schema: await documents.schemaOf(device) };
  const path = query.path === undefined ? undefined : devicePath(model, query.path);
  if (path?.kind === "error") {
    const texts = path.diagnostics.flatMap(({ message, expected }) =>
      expected === undefined ? [message] : [message, `expected ${expected}`],
    );
    throw new RefusedError(texts.join("; "), []);
  }
  const document = await withDevice({ ...services, device, profile }, async (connection) => {
    refuseOtherModules(device, connection);
    if (query.tables === true) {
      const request = { describe: errorText, prefixes: query.prefixes, countsOnly: query.countsOnly };
      return tablesDocument(device, await readAnsweredTables(connection, model, request));
    }
    const state = stateOf(connection, model);
    return query.path === undefined ? statuses(state, query) : values(state, query.path);
  });
  return documents.put(JSON.stringify(document, exactIntegers));
}

async function statuses(state: DeviceState, query: StateQuery): Promise<StateDocument> {
  const kinds = query.kind === undefined ? MONITORED_KINDS : [query.kind];
  const resources: StateDocument["resources"][number][] = [];
  for (const kind of kinds)
    for (const status of (await state.statuses(kind)).values()) resources.push({ kind, ...status });
  const unsupported = kinds.filter((kind) => statusReader(state.model, kind) === undefined);
  const defaultVrf = kinds.includes("BGPPeer") ? await state.defaultVrf("BGPPeer") : undefined;
  return { ...EMPTY, resources, unsupported, ...(defaultVrf !== undefined && { defaultVrf }) };
}

async function values(state: DeviceState, text: string): Promise<StateDocument> {
  const read = await state.values(text);
  return { ...EMPTY, values: [...read.values].map(([path, value]) => ({ path, value })), unreadable: read.unreadable };
}

function exactIntegers(_name: string, value: unknown): unknown {
  if (typeof value !== "bigint") return value;
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
}
