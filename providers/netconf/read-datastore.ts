/** Reads a NETCONF datastore into a typed tree. */
import { XmlDataReader } from "../../codec/xml/data-from-xml.ts";
import { formatDiagnostic } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { ConfigRead } from "../read.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import { supportsWithDefaults } from "./client/capabilities.ts";
import type { NetconfSession } from "./client/netconf-session.ts";
import { type Datastore, getConfig } from "./client/operations.ts";

/**
 * Reads a datastore whole. Asks for `explicit`, else for tagged defaults, so that explicitness is known wherever the
 * server can tell it. A node that cannot be read means no tree: absence never comes from a failed reading.
 */
export async function readDatastore(
  session: NetconfSession,
  profile: DeviceProfile,
  source: Datastore,
  schema: Schema,
): Promise<ConfigRead> {
  const { capabilities } = session;
  const mode = supportsWithDefaults(capabilities, "explicit")
    ? "explicit"
    : supportsWithDefaults(capabilities, "report-all-tagged")
      ? "report-all-tagged"
      : undefined;
  const basicMode = basicModeOf(capabilities.withDefaults?.basicMode);
  const defaultsMode = mode ?? basicMode;
  const dataReader = new XmlDataReader(schema, { unknown: profile.unknownNodes, nodes: "config", defaultsMode });
  await getConfig(session, { source, dataReader, ...(mode === undefined ? {} : { withDefaults: mode }) });
  const read = dataReader.result();
  if (read.kind === "error") {
    throw new ProviderError({
      code: ProviderErrorCode.ProtocolError,
      message: `the ${source} configuration of ${session.target} does not fit the modules it announces: ${read.diagnostics.slice(0, 3).map(formatDiagnostic).join("; ")}`,
      details: read.diagnostics
        .slice(0, 50)
        .map((each) => ({ fieldPath: each.places.map(placeText).join(", "), description: each.message })),
    });
  }
  return { tree: read.value, datastore: source, defaultsMode, basicMode };
}

function placeText(
  place: { readonly kind: string } & ({ readonly path: string } | { readonly position: unknown }),
): string {
  return "path" in place ? place.path : "";
}

function basicModeOf(mode: string | undefined): ConfigRead["basicMode"] {
  return mode === "trim" || mode === "report-all" ? mode : "explicit";
}
