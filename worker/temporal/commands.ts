/** The program behind `tenure temporal setup|check|adopt|detach`. */
import { setTimeout } from "node:timers/promises";
import { defaultDataFolder } from "../../runtime/paths.ts";
import {
  checkNamespace,
  createNamespace,
  registerAttributes,
  unusableAttributes,
} from "../../runtime/temporal/namespace.ts";
import { TemporalServerError } from "../../runtime/temporal/temporal-server-error.ts";
import { withClient } from "../../runtime/temporal/with-client.ts";
import { type MaintenanceReport, programArguments, runReported, withStore } from "../maintenance.ts";
import { requireTemporalSettings } from "./configured-server.ts";
import { type Storage, readIdentity, writeIdentity } from "./directory-identity.ts";

const PROPAGATION_SECONDS = 60;
const dataFolder = defaultDataFolder();

async function check(): Promise<MaintenanceReport> {
  const settings = await requireTemporalSettings(dataFolder);
  await withClient(settings, checkNamespace);
  const { address, namespace = "default" } = settings;
  return { value: { address, namespace }, text: `Namespace ${namespace} at ${address} is ready.`, verdict: "sound" };
}

async function setup(): Promise<MaintenanceReport> {
  const settings = await requireTemporalSettings(dataFolder);
  const created = await withClient(settings, createNamespace);
  await untilPropagated(() => withClient(settings, unusableAttributes));
  const registered = await withClient(settings, registerAttributes);
  await untilPropagated(async () => {
    if ((await withClient(settings, unusableAttributes)).length > 0)
      throw new TemporalServerError(
        "search-attributes-missing",
        "The search attributes are not usable yet. Try again.",
      );
  });
  const { value, text, verdict } = await check();
  const lines = registered.map((name) => `Registered search attribute ${name}.`);
  if (created) lines.unshift("Created the namespace.");
  return { value: { ...value, created, registered }, text: [...lines, text].join("\n"), verdict };
}

/** Temporal's services cache namespaces and search attributes for some seconds. */
async function untilPropagated(attempt: () => Promise<unknown>): Promise<void> {
  for (let second = 0; ; second += 1) {
    try {
      await attempt();
      return;
    } catch (error) {
      if (second >= PROPAGATION_SECONDS) throw error;
      await setTimeout(1000);
    }
  }
}

async function adopt(store: Storage): Promise<MaintenanceReport> {
  const earlier = await readIdentity(store);
  const { id } = await writeIdentity(store, earlier?.names ?? "plain", earlier?.id);
  const text = `${dataFolder} continues the open workflows of its original. Do not start the original again.`;
  return { value: { dataFolder, id }, text, verdict: "sound" };
}

async function detach(store: Storage): Promise<MaintenanceReport> {
  const { id } = await writeIdentity(store, "scoped");
  const text = `${dataFolder} now has its own task queues. Cancel its open plans and create them again.`;
  return { value: { dataFolder, id }, text, verdict: "sound" };
}

const commands: Readonly<Record<string, () => Promise<MaintenanceReport>>> = {
  check,
  setup,
  adopt: () => withStore(adopt),
  detach: () => withStore(detach),
};
const command = commands[programArguments()[0] ?? ""];
if (command === undefined) throw new Error(`usage: commands ${Object.keys(commands).join("|")}`);
await runReported(command);
