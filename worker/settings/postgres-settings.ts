import type { PostgresSettings } from "../../graph/backend/backend.ts";
import { readBinding } from "../../graph/backend/binding.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { secretVariable } from "../../runtime/environment.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { type TenureConfig, readConfig } from "./config.ts";

/** Undefined if everything is kept in the data directory. */
export function postgresSettings({ postgres }: Pick<TenureConfig, "postgres">): PostgresSettings | undefined {
  const url = secretVariable("TENURE_POSTGRES_URL") ?? postgres.url;
  if (url === undefined) return undefined;
  return { url, leaseMs: postgres.lease === undefined ? undefined : postgres.lease * 1000 };
}

/** For offline commands. A mistake in `config.yaml` stops them only if they may need its URL. */
export async function readPostgresSettings(dataFolder: string): Promise<PostgresSettings | undefined> {
  try {
    return postgresSettings(await readConfig(dataFolder));
  } catch (error) {
    const given = postgresSettings({ postgres: {} });
    if (given === undefined && (await readBinding(dataPaths(dataFolder), realFiles)) !== undefined) throw error;
    return given;
  }
}
