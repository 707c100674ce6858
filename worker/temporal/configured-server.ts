import { type TemporalSettings, temporalSettings } from "../../runtime/temporal/settings.ts";
import { TemporalServerError } from "../../runtime/temporal/temporal-server-error.ts";
import { readConfig } from "../settings/config.ts";

export async function requireTemporalSettings(dataFolder: string): Promise<TemporalSettings> {
  const settings = temporalSettings(dataFolder, (await readConfig(dataFolder)).temporal);
  if (settings !== undefined) return settings;
  throw new TemporalServerError(
    "address-missing",
    "no Temporal address: set TEMPORAL_ADDRESS or temporal.address in config.yaml, or use `tenure up`, which starts its own server",
  );
}
