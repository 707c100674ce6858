/**
 * One worker process: `main.js --role graph|devices|workflows|all`. `tenure up` passes the address of its own
 * development server in TENURE_TEMPORAL_ADDRESS. Ends with 0 after SIGTERM or SIGINT, with 1 and a reason otherwise,
 * and with `DEPOSED_EXIT_CODE` to be started again.
 */
import { parseArgs } from "node:util";
import { isBackendError, isStoreError } from "../graph/store-error.ts";
import { DEPOSED_EXIT_CODE } from "../runtime/deposed.ts";
import { variable } from "../runtime/environment.ts";
import { defaultDataFolder } from "../runtime/paths.ts";
import { TemporalServerError } from "../runtime/temporal/temporal-server-error.ts";
import { ROLES, type Role, runWorker } from "./run-worker.ts";
import { requireTemporalSettings } from "./temporal/configured-server.ts";
import { releaseCachesWhenFull } from "./process/release-caches.ts";
import { tuneCompiler } from "./process/tune-compiler.ts";
import { tuneHeap } from "./process/tune-heap.ts";
import { print } from "../runtime/output.ts";

tuneHeap();
tuneCompiler();
releaseCachesWhenFull();

const { values } = parseArgs({
  options: { role: { type: "string", default: "all" }, site: { type: "string", multiple: true, default: [] } },
});

function roleOf(text: string): Role {
  const role = ROLES.find((each) => each === text);
  if (role !== undefined) return role;
  print.err(`unknown role ${text}; expected ${ROLES.join(", ")}\n`);
  process.exit(2);
}

// The supervisor may end while this process still waits for the Tenure server.
const abandon = (): never => process.exit(1);
process.on("disconnect", abandon);

const stopping = new AbortController();

function onWaiting(api: string): void {
  for (const signal of ["SIGTERM", "SIGINT"] as const) process.on(signal, () => stopping.abort());
  process.send?.({ standby: true, api });
}

try {
  const dataFolder = defaultDataFolder();
  const address = variable("TENURE_TEMPORAL_ADDRESS");
  const worker = await runWorker({
    role: roleOf(values.role),
    sites: values.site,
    dataFolder,
    standby: { onWaiting, signal: stopping.signal },
    temporal:
      address === undefined
        ? await requireTemporalSettings(dataFolder)
        : { address, ui: variable("TENURE_TEMPORAL_UI") },
  });
  for (const signal of ["SIGTERM", "SIGINT"] as const) process.on(signal, () => worker.shutdown());
  if (stopping.signal.aborted) worker.shutdown();
  // Our supervisor is gone, however it ended: nobody would start or stop us any more.
  process.off("disconnect", abandon).on("disconnect", () => worker.shutdown());
  if (process.send !== undefined) process.send({ ready: true, api: worker.api });
  await worker.ended;
  process.exit(0);
} catch (error) {
  if (stopping.signal.aborted) process.exit(0);
  const message = error instanceof Error ? error.message : String(error);
  print.err(`tenure worker: ${message}\n`);
  if (error instanceof TemporalServerError && error.code === "address-missing") process.exit(2);
  if (isBackendError(error)) process.exit(DEPOSED_EXIT_CODE);
  // A second opener cannot help itself by trying again.
  process.exit(isStoreError(error, "already-open") ? 3 : 1);
}
