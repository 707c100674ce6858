/** Reads a NETCONF datastore into a typed tree. */
import { XmlDataReader } from "../../codec/xml/data-from-xml.ts";
import type { Schema } from "../../model/schema.ts";
import { type ConfigRead, configRead } from "../read.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { deviceReadOptions } from "../../plan/device/managed-scope.ts";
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
  const dataReader = new XmlDataReader(schema, deviceReadOptions(profile, defaultsMode));
  await getConfig(session, { source, dataReader, ...(mode === undefined ? {} : { withDefaults: mode }) });
  return configRead(dataReader.result(), {
    target: session.target,
    profile,
    datastore: source,
    defaultsMode,
    basicMode,
  });
}

function basicModeOf(mode: string | undefined): ConfigRead["basicMode"] {
  return mode === "trim" || mode === "report-all" ? mode : "explicit";
}
