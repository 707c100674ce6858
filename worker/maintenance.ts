import { writeSync } from "node:fs";
import { StoreError, type StoreErrorDetails, isStoreError } from "../graph/store-error.ts";
import { type GraphStore, type StoreOptions, openStore } from "../graph/store.ts";
import { defaultDataFolder } from "../runtime/paths.ts";
import { SecretError } from "../runtime/secrets/secret-keys.ts";
import { TemporalServerError } from "../runtime/temporal/temporal-server-error.ts";
import { exitOnHang } from "./process/exit-on-hang.ts";
import { readConfig } from "./settings/config.ts";
import { readPostgresSettings } from "./settings/postgres-settings.ts";
import type { GraphEvent } from "../graph/start/graph-database.ts";
import { print } from "../runtime/output.ts";

/** `value` is printed with `--json`, `text` without. */
export interface MaintenanceReport {
  readonly value: object;
  readonly text: string;
  readonly verdict: "sound" | "unsound";
}

type Options = Pick<StoreOptions, "postgres" | "keepsFormat">;

const isJson = process.argv.includes("--json");

/** The arguments of the program without its options. */
export function programArguments(): readonly string[] {
  return process.argv.slice(2).filter((each) => !each.startsWith("--"));
}

/** Refused while a server holds the data directory. */
export async function runMaintenance(
  work: (store: GraphStore) => Promise<MaintenanceReport>,
  options?: Options,
): Promise<void> {
  await runReported(() => withStore(work, options));
}

/** Locks the data directory, and leads its database, while `work` runs. Repairs are reported on standard error. */
export async function withStore<T>(work: (store: GraphStore) => Promise<T>, options: Options = {}): Promise<T> {
  // A mistake in `config.yaml` must not prevent a repair.
  const config = await readConfig(defaultDataFolder()).catch(() => undefined);
  const store = await openStore({
    bufferPoolBytes: config && config.graph.bufferPool * 2 ** 20,
    dataFolder: defaultDataFolder(),
    ...options,
    postgres: "postgres" in options ? options.postgres : await readPostgresSettings(defaultDataFolder()),
    report: (event) => {
      if (!isJson) print.err(`${eventText(event)}\n`);
    },
    hangWatch: exitOnHang((message) => {
      writeSync(2, errorText(new StoreError("stopped", message)));
    }),
  });
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

function eventText(event: GraphEvent): string {
  switch (event.kind) {
    case "rebuilt":
      return `Rebuilt the graph from the journal (${event.why}).`;
    case "caught-up":
      return `Updated the graph to journal record ${String(event.to)}.`;
    case "restored":
      return `Restored the graph database (${event.why}).`;
    case "checkpoint":
      return "Writing a checkpoint of the graph database.";
  }
}

/** Prints the report or the error, and sets the exit code. */
export async function runReported(work: () => Promise<MaintenanceReport>): Promise<void> {
  try {
    const report = await work();
    print.out(isJson ? `${JSON.stringify(report.value)}\n` : `${report.text}\n`);
    process.exitCode = report.verdict === "sound" ? 0 : 1;
  } catch (error) {
    process.exitCode = 1;
    print.err(errorText(error));
  }
}

const REMEDIES: Readonly<Record<string, string>> = {
  "already-open": "first stop the Tenure server that uses this data directory, and any standby",
  "database-unavailable": "start PostgreSQL, or correct TENURE_POSTGRES_URL or postgres.url in config.yaml",
  "not-empty": "use another directory; TENURE_HOME selects the data directory",
  "backup-broken": "give a directory written by `tenure backup`, or use another backup",
};

function errorText(error: unknown): string {
  const code =
    isStoreError(error) || error instanceof SecretError || error instanceof TemporalServerError
      ? error.code
      : "internal";
  const details: StoreErrorDetails | undefined = isStoreError(error) ? error.details : undefined;
  const message = error instanceof Error ? error.message : String(error);
  const remedy = details?.["remedy"]?.toString() ?? REMEDIES[code];
  if (isJson) return `${JSON.stringify({ code, message, remedy, details })}\n`;
  return `error: ${message}\n${remedy === undefined ? "" : `try: ${remedy}\n`}`;
}
