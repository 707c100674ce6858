/**
 * The changes that were open when a server of release 0.30.0 stopped. The tests look only at devices and at documented
 * output, so they hold however a later release stores and runs a change.
 */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { eventually } from "../../support/eventually.ts";
import { unpackFixture, writeSecretKey } from "../fixture.ts";
import { Installation } from "../installation.ts";
import {
  ARCHIVE,
  CHANGES,
  type ChangeName,
  DEVICE_NAMES,
  type DeviceName,
  type Devices,
  MTU,
  type Requests,
  accessTo,
  awaitStatus,
  changeDescription,
  request,
  run,
  startDevices,
  statusOf,
  stopDevices,
} from "./lab.ts";

const NEEDS_PERSON = ["needs-approval", "needs-attention"];

/** The settings that the changes touch, where they differ from the initial configuration. */
function summary(xml: string): string {
  const leaf = (port: string, name: string): string | undefined =>
    new RegExp(`<name>${port}</name>.*?<${name}>(.*?)<`, "su").exec(xml)?.[1];
  const differences = [
    leaf("Ethernet1", "enabled") === "false" && "shut down",
    leaf("Ethernet2", "enabled") === "false" && "drained",
    leaf("Ethernet1", "mtu") !== "1500" && `mtu ${leaf("Ethernet1", "mtu")}`,
  ];
  return differences.filter(Boolean).join(", ") || "initial";
}

/** A server of this checkout, with its own copy of the devices. */
class Site {
  readonly tenure: Installation;
  readonly #folder: string;
  /** As 0.30.0 printed them, until a change is refreshed. */
  #requests: Requests;
  #devices: Devices | undefined;
  #stop: (() => Promise<void>) | undefined;

  constructor(folder: string, home: string) {
    this.tenure = new Installation(packageRoot, join(folder, home));
    this.#folder = folder;
    this.#requests = JSON.parse(readFileSync(join(folder, "changes.json"), "utf8"));
  }

  async start(): Promise<void> {
    this.#devices = await startDevices(this.#folder);
    this.#stop = await this.tenure.up(accessTo(this.#devices));
  }

  async stop(): Promise<void> {
    await this.#stop?.();
    if (this.#devices !== undefined) await stopDevices(this.#devices);
  }

  id(change: ChangeName): string {
    return this.#requests[change].id;
  }

  /** `$ID` and `$DIGEST` are those of the change. */
  run(change: ChangeName, line: string): Promise<string> {
    return run(this.tenure, line.replace("$ID", this.id(change)).replace("$DIGEST", this.#requests[change].digest));
  }

  awaitStatus(change: ChangeName, ...wanted: readonly string[]): Promise<string> {
    return awaitStatus(this.tenure, this.id(change), ...wanted);
  }

  /** Starts a held change. It asks again if Tenure was planning the change again just then. */
  async release(change: ChangeName, ...wanted: readonly string[]): Promise<void> {
    await this.awaitStatus(change, "scheduled", ...wanted);
    await eventually(`${change} is ${wanted.join(" or ")}`, async () => {
      const { text } = await this.tenure.cli(["plan", "apply", this.id(change)]);
      const status = await statusOf(this.tenure, this.id(change));
      if (!wanted.includes(status)) throw new Error(`it is ${status}: ${text}`);
      return status;
    });
  }

  async approveAgain(change: ChangeName, ...options: readonly string[]): Promise<void> {
    const { id, digest } = await request(this.tenure, `plan refresh ${this.id(change)}`);
    this.#requests = { ...this.#requests, [change]: { id, digest } };
    await run(this.tenure, ["approve", id, "--digest", digest, ...options].join(" "));
  }

  /** Confirms the manual step of `confirming` on a device, as soon as the procedure waits there. */
  async confirm(device: DeviceName): Promise<void> {
    const line = `plan continue $ID --step ${device}:2 --no-wait`;
    await eventually(`the confirmation on ${device}`, () => this.run("confirming", line), { pauseMs: 250 });
  }

  async cancel(...changes: readonly ChangeName[]): Promise<void> {
    for (const change of changes) {
      await this.run(change, "plan cancel $ID");
      await this.awaitStatus(change, "cancelled");
      for (const name of CHANGES[change]) expect(this.states(name).at(-1), name).toBe("initial");
    }
  }

  /** Each state that the device has been in, from the upgrade until now. */
  states(name: DeviceName): string[] {
    const device = this.#devices![name];
    const stored = readFileSync(join(this.#folder, `${name}.xml`), "utf8");
    const all = [stored, ...device.events().map(({ running }) => running), device.configXml("running")].map(summary);
    return all.filter((state, at) => state !== all[at - 1]);
  }

  expectStates(change: ChangeName, ...states: readonly string[]): void {
    for (const name of CHANGES[change]) expect(this.states(name), name).toEqual(states);
  }

  async expectNothingLeft(): Promise<void> {
    expect(await run(this.tenure, "changes")).toMatch(/^No unfinished changes/u);
    await run(this.tenure, "drift --all");
    await run(this.tenure, "admin check");
    for (const name of DEVICE_NAMES) {
      const { pending, saved } = this.#devices![name].state();
      expect({ pending, saved }, name).toEqual({ pending: undefined, saved: true });
    }
  }
}

const RAISED = ["initial", "mtu 9000"];
const RAISED_UNDER_DRAIN = ["drained", "drained, mtu 9000", "mtu 9000"];
const ROLLED_BACK = ["initial", "shut down", "initial"];

const folder = unpackFixture(ARCHIVE);

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe("the data directory with its Temporal database", () => {
  const site = new Site(folder, "data");

  beforeAll(() => site.start());
  afterAll(() => site.stop());

  test("a change whose window has opened is applied, under the approval of its first plan", async () => {
    await site.awaitStatus("due", "applied");
    site.expectStates("due", ...RAISED);
  });

  test("a pending change reaches the device that has returned", async () => {
    await site.awaitStatus("pending", "applied");
    expect(CHANGES.pending.map((name) => site.states(name))).toEqual([["mtu 9000"], RAISED]);
  });

  test("a rollout continues after its canary", async () => {
    await site.awaitStatus("rollout", "applied");
    expect(CHANGES.rollout.map((name) => site.states(name))).toEqual([["mtu 9000"], RAISED, RAISED]);
  });

  test("a transaction that was stopped after its decision to confirm is applied", async () => {
    await site.awaitStatus("decided", "applied");
    site.expectStates("decided", "mtu 9000");
  });

  test("a transaction whose device has rolled back is not called applied, and a retry needs no approval", async () => {
    await site.awaitStatus("undecided", "needs-attention");
    site.expectStates("undecided", "initial");
    await site.run("undecided", "plan retry $ID");
    site.expectStates("undecided", ...RAISED);
  });

  test("a procedure goes on after its wait, and undrains last", async () => {
    await site.awaitStatus("pausing", "applied");
    site.expectStates("pausing", ...RAISED_UNDER_DRAIN);
  });

  test("a procedure waits for its confirmation, and then takes one device at a time", async () => {
    const states = (): string[][] => CHANGES.confirming.map((name) => site.states(name));
    await site.awaitStatus("confirming", "applying");
    expect(states()).toEqual([["drained"], ["initial"]]);
    await site.confirm("sw14");
    await site.confirm("sw15");
    await site.awaitStatus("confirming", "applied");
    expect(states()).toEqual([RAISED_UNDER_DRAIN, ["initial", ...RAISED_UNDER_DRAIN]]);
  });

  test("a stopped procedure stays drained until it is continued", async () => {
    await site.awaitStatus("stopped", "needs-attention");
    site.expectStates("stopped", "drained");
    await site.run("stopped", "plan continue $ID");
    await site.awaitStatus("stopped", "applied");
    site.expectStates("stopped", ...RAISED_UNDER_DRAIN);
  });

  test("a waiting change is approved by the digest that its reviewer has", async () => {
    await site.awaitStatus("waiting", "needs-approval");
    site.expectStates("waiting", "initial");
    await site.run("waiting", "approve $ID --digest $DIGEST");
    site.expectStates("waiting", ...RAISED);
  });

  test("an exact approval holds its change until plan apply", async () => {
    site.expectStates("exact", "initial");
    await site.release("exact", "applied");
    site.expectStates("exact", ...RAISED);
  });

  test("an exact approval does not pass to a new plan", async () => {
    await changeDescription(site.tenure, "sw3", "unrelated");
    await site.release("exactOutdated", ...NEEDS_PERSON);
    site.expectStates("exactOutdated", "initial");
    await site.approveAgain("exactOutdated");
    site.expectStates("exactOutdated", ...RAISED);
  });

  test("an approval with --carry passes to a new plan, which is still held", async () => {
    await changeDescription(site.tenure, "sw4", "unrelated");
    await site.awaitStatus("carried", "scheduled");
    site.expectStates("carried", "initial");
    await site.release("carried", "applied");
    site.expectStates("carried", ...RAISED);
  });

  test("a shutdown that was approved without a check ends its BGP session, also when it is planned again", async () => {
    await site.awaitStatus("due", "applied");
    await changeDescription(site.tenure, "edge1", "unrelated");
    await site.release("uncheckedShutdown", "applied");
    site.expectStates("uncheckedShutdown", "initial", "shut down");
  });

  test("a shutdown that was approved with --check bgp is rolled back, also when it is planned again", async () => {
    await changeDescription(site.tenure, "edge3", "unrelated");
    await site.release("checkedShutdown", "needs-attention");
    site.expectStates("checkedShutdown", ...ROLLED_BACK);
    expect(await site.run("checkedShutdown", "plan show $ID")).toMatch(/BGP.* 192\.0\.2\.6/u);
  });

  test("an exact approval keeps its --check bgp", async () => {
    await site.release("exactCheckedShutdown", "needs-attention");
    site.expectStates("exactCheckedShutdown", ...ROLLED_BACK);
    expect(await site.run("exactCheckedShutdown", "plan show $ID")).toMatch(/BGP.* 192\.0\.2\.5/u);
  });

  test("a change whose window ended during the upgrade is not sent", async () => {
    await site.awaitStatus("missed", "needs-attention");
    site.expectStates("missed", "initial");
  });

  test("a change for a later window stays scheduled, also when it is planned again", async () => {
    await changeDescription(site.tenure, "sw5", "unrelated");
    await expect.poll(() => site.run("future", "changes"), { interval: 250 }).toMatch(/scheduled +sw5 .*2099/u);
    site.expectStates("future", "initial");
  });

  test("once the rest is cancelled, no change is open and no device has drifted", async () => {
    await site.cancel("future", "missed", "checkedShutdown", "exactCheckedShutdown");
    await site.expectNothingLeft();
  });
});

describe("the restored backup, without a Temporal database", () => {
  const site = new Site(folder, "restored");

  beforeAll(async () => {
    await run(site.tenure, `restore ${join(folder, "backup")}`);
    writeSecretKey(site.tenure.home);
    await site.start();
    await run(site.tenure, "store resume");
  });
  afterAll(() => site.stop());

  test("a transaction that had reached its device is found to be applied", async () => {
    await site.awaitStatus("decided", "applied");
    site.expectStates("decided", "mtu 9000");
  });

  test("every other approved change waits for a person, and no device is changed", async () => {
    for (const change of Object.keys(CHANGES) as ChangeName[])
      if (change !== "waiting" && change !== "decided") await site.awaitStatus(change, ...NEEDS_PERSON);
    for (const name of DEVICE_NAMES) expect(site.states(name), name).toHaveLength(1);
  });

  test("a change that waited for approval can be requested again", async () => {
    // A restore may end it or keep it.
    if ((await statusOf(site.tenure, site.id("waiting"))) !== "cancelled") await site.cancel("waiting");
    const { id, digest } = await request(site.tenure, `set sw1 ${MTU} 9000`);
    await run(site.tenure, `approve ${id} --digest ${digest}`);
    site.expectStates("waiting", ...RAISED);
  });

  test("a change whose window has opened is applied after a new approval", async () => {
    await site.approveAgain("due");
    site.expectStates("due", ...RAISED);
  });

  test.each(["exact", "carried"] as const)("the held change %s is applied after a new approval", async (change) => {
    await site.approveAgain(change, "--hold");
    await site.release(change, "applied");
    site.expectStates(change, ...RAISED);
  });

  test("a pending change reaches its device after a new approval", async () => {
    await site.approveAgain("pending");
    expect(CHANGES.pending.map((name) => site.states(name))).toEqual([["mtu 9000"], RAISED]);
  });

  test("a retry finishes the interrupted transaction", async () => {
    await site.run("undecided", "plan retry $ID");
    site.expectStates("undecided", ...RAISED);
  });

  test("a retry finishes the rollout", async () => {
    await site.run("rollout", "plan retry $ID");
    expect(CHANGES.rollout.map((name) => site.states(name))).toEqual([["mtu 9000"], RAISED, RAISED]);
  });

  test("a stopped procedure continues at its failed step", async () => {
    await site.run("stopped", "plan continue $ID");
    site.expectStates("stopped", ...RAISED_UNDER_DRAIN);
  });

  test("a procedure that was running can undrain its device", async () => {
    await site.run("confirming", "plan continue $ID --back");
    expect(CHANGES.confirming.map((name) => site.states(name))).toEqual([["drained", "initial"], ["initial"]]);
  });
});
