/** Reads the state of the product and its devices after a step, and compares it with the reference model. */
import type { DeviceView } from "../../contract/api/devices/views.ts";
import type { CheckView } from "../../contract/api/history/maintenance.ts";
import type { PoolDetail } from "../../contract/api/pools/views.ts";
import type { RunningText } from "../../contract/api/running/views.ts";
import type { ServiceView } from "../../contract/api/services/views.ts";
import { deviceRecords } from "../faults/invariants.ts";
import { type Attempt, attemptOn, commandFaults, invariantFaults, serviceFaults, tableFaults } from "./laws.ts";
import { nodesIn } from "./notation.ts";
import { KINDS } from "./product.ts";
import { CLI, DEVICES } from "./reference.ts";
import { type Table, deviceOf, devicesOf, differing, taking } from "./tables.ts";
import { type Trial, expectNone } from "./trial.ts";

/** `before` is the running configuration before the step's attempts to apply a plan. */
export async function compare(
  trial: Trial,
  before = trial.network.running,
  attempts: readonly Attempt[] = [],
): Promise<void> {
  const revision = await trial.product.revision();
  expectNone(!trial.network.revisions.has(revision) && [`nobody asked for revision ${revision}`]);
  trial.isChecked = false;
  if (revision !== trial.revision) {
    await compareDesired(trial);
    await checkStore(trial);
  }
  trial.revision = revision;
  await compareDevices(trial, before, attempts);
  await comparePool(trial);
}

/** `tenure check` costs as much as a plan, so it runs after each step that makes a revision, and after the last step. */
export async function checkStore(trial: Trial): Promise<void> {
  if (trial.isChecked) return;
  trial.isChecked = true;
  const { findings } = await trial.product.api.get<CheckView>("/check");
  expectNone(findings.map(({ code, place }) => `tenure check: ${code} at ${place}`));
}

export async function compareDesired(trial: Trial): Promise<void> {
  const { network } = trial;
  const { api } = trial.product;
  const texts = await Promise.all(
    DEVICES.filter((name) => name !== network.decommissioned).map(
      async (name) => [name, await api.getText(`/devices/${name}/config`, { as: "xml" })] as const,
    ),
  );
  trial.desiredXml = Object.fromEntries(texts);
  expectNone(
    tableFaults("desired state", Object.assign({}, ...texts.map((each) => nodesIn(...each))), network.desired.nodes),
    serviceFaults(network, await api.get<ServiceView[]>("/services")),
  );
}

/** After a read, the latest version is the running configuration, and differs from the one before. */
export async function compareVersion({ network, product }: Trial, device: string): Promise<void> {
  const { text, version, missed } = await product.api.get<RunningText>(`/devices/${device}/running/config`, {
    as: "xml",
  });
  const running = Object.fromEntries(Object.entries(network.running).filter(([place]) => deviceOf(place) === device));
  expectNone(
    tableFaults("latest version", nodesIn(device, text), running),
    version.added === 0 && version.removed === 0 && [`version ${version.version} of ${device} changes nothing`],
    missed !== undefined && [`a read of ${device} was not recorded: ${missed.reason}`],
  );
}

async function compareDevices(trial: Trial, before: Table<string>, attempts: readonly Attempt[]): Promise<void> {
  const { network } = trial;
  const { api, devices, cli } = trial.product;
  const views = (await api.get<DeviceView[]>("/devices")).filter(({ state }) => state !== "removed");
  const inSync = views.flatMap(({ name, sync }) =>
    sync.kind === "in-sync" && !network.unchecked.has(name) ? name : [],
  );
  const evidence = views
    .filter(({ name }) => name !== CLI)
    .map(({ name }) => ({
      ...deviceRecords(devices[name]!),
      name,
      kind: KINDS[name]!,
      lockedOut: false,
      hadDraft: false,
      desired: trial.desiredXml[name]!,
      healthy: attemptOn(name, attempts)?.healthy.includes(name) ?? false,
      outcome: attemptOn(name, attempts)?.outcomes.find((outcome) => outcome.name === name),
      inSync: inSync.includes(name),
    }));
  const running = Object.assign({}, cli.nodes(), ...evidence.map((each) => nodesIn(each.name, each.running)));
  const drifted = devicesOf(differing(running, network.desired.nodes));
  expectNone(
    tableFaults("running", running, network.running),
    invariantFaults(evidence, before, attempts),
    commandFaults(cli.edits(), attemptOn(CLI, attempts)),
    drifted.filter((name) => inSync.includes(name)).map((name) => `invariant 2, ${name}: in sync, but it has drifted`),
  );
}

async function comparePool({ network, product }: Trial): Promise<void> {
  const pool = await product.api.get<PoolDetail>("/pools/vlans");
  const holders = (list: PoolDetail["allocations"]): Table<string> =>
    Object.fromEntries(list.map(({ value, service }) => [value, service]));
  const reserved = holders(pool.reservations);
  const required = network.reservations();
  const held = Object.entries(network.desired.services).flatMap(([name, { vlan }]) =>
    vlan === undefined ? [] : [[vlan, name]],
  );
  expectNone(
    tableFaults("allocation", holders(pool.allocations), Object.fromEntries(held)),
    tableFaults("reservation", taking({}, reserved, Object.keys(required)), required),
    differing(reserved, required).length > 0 &&
      !network.plans.some(({ state }) => state === "partial") && ["a VLAN is reserved without a reason"],
  );
  // A reservation may outlast its reason, until Tenure has seen the device in sync.
  network.reserved = reserved;
}
