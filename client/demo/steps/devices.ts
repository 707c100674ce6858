/** Steps around devices: they become known, somebody touches them, they are looked at. */
import { z } from "zod";
import { checkFact } from "../fact.ts";
import { CREDENTIALS } from "../initial-config.ts";
import type { Step } from "../stage.ts";

const deviceSchema = z.object({ provider: z.string(), modules: z.number(), commitClass: z.string() });

export function addDevice(name: string): Step {
  return async (stage) => {
    const { address, protocol, caFile } = stage.device(name);
    const words = [
      ...["device", "add", name, "--address", address, "--credentials", CREDENTIALS],
      ...(protocol === "netconf" ? ["--accept-new-host-key"] : ["--provider", protocol, "--tls-ca", caFile]),
      // gNMI names its models but does not serve them, and it cannot save.
      ...(protocol === "gnmi" ? ["--yang", "examples/yang", "--no-save"] : []),
    ];
    const { provider, modules, commitClass } = await stage.tenure(words, deviceSchema);
    checkFact(`the protocol of ${name}`, { expected: protocol, found: provider });
    stage.narrator.say(`${name}: ${provider}, ${String(modules)} YANG modules, commit class ${commitClass}.`);
  };
}

export function breakDevice(name: string, message: string): Step {
  return async (stage) => {
    await stage.device(name).rejectWrites(message);
    stage.narrator.say(`(${name} now rejects every write: ${message})`);
  };
}

export function repairDevice(name: string): Step {
  return async (stage) => {
    await stage.device(name).rejectWrites(undefined);
    stage.narrator.say(`(${name} is repaired)`);
  };
}

const importSchema = z.object({
  outcomes: z.array(
    z.object({ kind: z.literal("imported"), device: z.string(), revision: z.number(), items: z.number() }),
  ),
});

/** `import --all`: what the devices have becomes desired state, a revision for each. */
export function importDevices(expected: { readonly devices: number; readonly revisions: readonly number[] }): Step {
  return async (stage) => {
    const { outcomes } = await stage.tenure(["import", "--all"], importSchema);
    checkFact("every device was imported", { expected: expected.devices, found: outcomes.length });
    const revisions = outcomes.map(({ revision }) => revision).sort((a, b) => a - b);
    checkFact("revisions of the import", { expected: expected.revisions, found: revisions });
    const items = outcomes.reduce((sum, outcome) => sum + outcome.items, 0);
    stage.narrator.say(`${String(items)} data nodes imported as revisions ${revisions.join(", ")}.`);
  };
}

/** Somebody changes the device without Tenure. Nothing of Tenure sees it at that moment. */
export function changeByHand(name: string, what: string, config: string): Step {
  return async (stage) => {
    await stage.device(name).changeByHand(config);
    stage.narrator.say(`(out-of-band change on ${name}: ${what})`);
  };
}

/** Reads a leaf's values from the devices themselves, without Tenure. */
export function running(what: string, leaf: string, expected: Readonly<Record<string, string>>): Step {
  return async (stage) => {
    const element = new RegExp(`<${leaf}>([^<]*)<`, "gu");
    const found: Record<string, string> = {};
    for (const name of Object.keys(expected)) {
      const matches = [...(await stage.device(name).running()).matchAll(element)];
      found[name] = matches
        .map(([, value]) => value)
        .sort()
        .join(", ");
    }
    checkFact(`the ${what} in the running configurations`, { expected, found });
    const values = Object.entries(found).map(([name, value]) => `${name} has ${value}`);
    stage.narrator.say(`(${what}, read directly from the devices: ${values.join("; ")})`);
  };
}

/** No operation that writes has reached the devices; their own logs say so. */
export function nothingWritten(...names: readonly string[]): Step {
  return async (stage) => {
    for (const name of names) {
      checkFact(`write operations that ${name} received`, {
        expected: [],
        found: await stage.device(name).takeWrites(),
      });
    }
    stage.narrator.say(`(the logs of ${names.join(", ")} show no write so far)`);
  };
}

const statusSchema = z.object({
  health: z.object({ revision: z.number() }),
  devices: z.array(
    z.object({ name: z.string(), sync: z.object({ kind: z.string(), revision: z.number().optional() }) }),
  ),
});

/** `drift --all` finds nothing, and `status` then calls every device in sync. */
export function inSync(...names: readonly string[]): Step {
  return async (stage) => {
    await stage.tenure(["drift", "--all"], z.unknown());
    const { health, devices } = await stage.tenure(["status"], statusSchema);
    const found = devices.map(({ name, sync }) => `${name} ${sync.kind}`).sort();
    checkFact("the sync status of the devices", { expected: names.map((name) => `${name} in-sync`), found });
    stage.narrator.say(`Revision ${String(health.revision)}: ${found.join(", ")}.`);
  };
}
