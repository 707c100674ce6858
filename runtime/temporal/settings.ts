/** Selects the Temporal server from Temporal's standard environment configuration and `config.yaml`. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { type ClientConnectConfig, loadClientConfigProfile, toClientOptions } from "@temporalio/envconfig";
import type { PayloadKey } from "../../contract/temporal/payload-key.ts";
import type { Environment } from "../environment.ts";
import { errorMessage } from "../error-message.ts";
import { TemporalServerError } from "./temporal-server-error.ts";

export interface TemporalSettings {
  readonly address: string;
  /** Default: `default`. */
  readonly namespace?: string;
  readonly ui?: string | undefined;
  readonly security?: Omit<ClientConnectConfig["connectionOptions"], "address">;
  /** False or absent: a development server that belongs to one data directory. */
  readonly shared?: boolean;
  /** Absent until the server has opened its store, and for a client that sends no payloads. */
  readonly payloadKey?: PayloadKey;
}

interface ConfiguredTemporal {
  readonly address?: string | undefined;
  readonly namespace?: string | undefined;
  readonly ui?: string | undefined;
}

export function devServerFile(dataFolder: string): string {
  return join(dataFolder, "temporal", "temporal.db");
}

/** Variables come first, then a profile, then `config.yaml`. Undefined: no server is configured. */
export function temporalSettings(
  dataFolder: string,
  config: ConfiguredTemporal,
  environment: Environment = process.env,
): TemporalSettings | undefined {
  const env = Object.fromEntries(
    Object.entries(environment).flatMap(([name, value = ""]) => (value === "" ? [] : [[name, value] as const])),
  );
  // A default profile written for another application must not move a data directory away from its workflows.
  const hasServer = config.address !== undefined || existsSync(devServerFile(dataFolder));
  const namesProfile = (env["TEMPORAL_PROFILE"] ?? env["TEMPORAL_CONFIG_FILE"]) !== undefined;
  const loaded = load(env, hasServer && !namesProfile);
  const { address = config.address, ...security } = loaded.connectionOptions;
  const namespace = loaded.namespace ?? config.namespace ?? "default";
  if (address !== undefined && address !== "")
    return { address, namespace, security, ui: env["TENURE_TEMPORAL_UI"] ?? config.ui, shared: true };
  if (namespace === "default" && security.apiKey === undefined && (security.tls ?? false) === false) return undefined;
  throw invalid("a namespace, TLS or an API key is set, but no address. Set TEMPORAL_ADDRESS");
}

function load(env: Record<string, string>, disableFile: boolean): ClientConnectConfig {
  const { TEMPORAL_CONFIG_FILE: file, TEMPORAL_TLS: tls = "true" } = env;
  // The library would ignore each of these mistakes and connect without the intended protection.
  if (file !== undefined && !existsSync(file)) throw invalid(`TEMPORAL_CONFIG_FILE ${file} does not exist`);
  if (!["true", "false", "1", "0"].includes(tls)) throw invalid(`TEMPORAL_TLS must be true or false, not "${tls}"`);
  try {
    // The library fails on a file that has no profiles.
    const isEmpty = file !== undefined && env["TEMPORAL_PROFILE"] === undefined && statSync(file).size === 0;
    const profile = loadClientConfigProfile({ overrideEnvVars: env, disableFile: disableFile || isEmpty });
    if ((profile.tls?.clientCert === undefined) !== (profile.tls?.clientKey === undefined))
      throw new Error("a client certificate and its key must be given together");
    return toClientOptions(profile);
  } catch (error) {
    // Further lines of a TOML error quote the file, which may hold an API key.
    throw invalid(errorMessage(error).replace(/\n.*/su, ""));
  }
}

function invalid(reason: string): TemporalServerError {
  return new TemporalServerError("invalid-settings", `Invalid Temporal settings: ${reason}`);
}
