/** Random sequences on one resource with a list, NTP, against the whole product. What a put deletes depends on the put before. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { ServiceView } from "../../contract/api/services/views.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { Random } from "../fuzz/random.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { runCount, testSeed } from "../support/seed.ts";

const SEQUENCES = Number(process.env["TENURE_MODEL_RUNS"] ?? runCount(2, 100));
const STEPS = 8;
const ADDRESSES = ["192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4"];
const VARIABLE_ADDRESSES = ["192.0.2.8", "192.0.2.9"];
const VARIABLE = "${vars.ntp}";

const MODULE = `module ietf-system {
  yang-version 1.1; namespace "urn:tenure:test:system"; prefix sys; revision 2026-01-01;
  container system { container ntp {
    leaf enabled { type boolean; default true; }
    list server { key name; leaf name { type string; } container udp { leaf address { type string; } } leaf iburst { type boolean; } }
  } }
}`;

/** The reference model. Every step leaves the device as desired. */
interface State {
  readonly servers: readonly string[];
  /** The servers with `iburst`, for which NTP has no field. */
  readonly tuned: readonly string[];
  readonly service?: {
    readonly name: string;
    readonly servers: readonly string[];
    /** Those of its servers that the device had when it first listed them. */
    readonly adopted: readonly string[];
    readonly exclusive: boolean | undefined;
  };
}

const without = (list: readonly string[], others: readonly string[]): string[] =>
  list.filter((each) => !others.includes(each));
const union = (a: readonly string[], b: readonly string[]): string[] => [...new Set([...a, ...b])].sort();

function systemXml(content: string): string {
  const operations = 'xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0"';
  return `<system xmlns="urn:tenure:test:system" ${operations}><ntp>${content}</ntp></system>`;
}

const tunedServer = (address: string): string =>
  `<server><name>${address}</name><udp><address>${address}</address></udp><iburst>true</iburst></server>`;

let site: Site;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site.stop());

class Sequence {
  readonly transcript: string[] = [];
  readonly #device: Simulator;
  readonly #random: Random;
  readonly #revisions = new Map<number, State>();
  #state: State = { servers: ADDRESSES.slice(0, 2), tuned: ADDRESSES.slice(0, 2) };
  #variable = "";

  constructor(device: Simulator, random: Random) {
    this.#device = device;
    this.#random = random;
  }

  async run(): Promise<void> {
    await this.#setVariable();
    await this.#compare();
    for (let step = 0; step < STEPS; step += 1) {
      const choice = this.#random.below(10);
      if (choice < 5 || this.#state.service === undefined) await this.#put();
      else if (choice < 7) await this.#outOfBand();
      else if (choice < 9) await this.#rollBack();
      else await this.#remove(this.#state.service);
      await this.#compare();
    }
  }

  async #setVariable(): Promise<void> {
    this.#variable = this.#random.of(VARIABLE_ADDRESSES);
    this.transcript.push(`variable ${this.#variable}`);
    await site.api.post(`/devices/${this.#device.name}/metadata`, { variables: { ntp: this.#variable } });
  }

  async #put(): Promise<void> {
    const random = this.#random;
    if (random.below(3) === 0) await this.#setVariable();
    const { servers, tuned, service: previous } = this.#state;
    const drawn = [...ADDRESSES, VARIABLE].filter(() => random.below(2) === 0);
    const written = drawn.length > 0 ? drawn : [VARIABLE];
    const exclusive = [true, false, undefined][random.below(3)];
    const isRenamed = previous !== undefined && random.below(4) === 0;
    const name = isRenamed || previous === undefined ? `${this.#device.name}-${this.transcript.length}` : previous.name;
    const spec = { servers: written.map((address) => ({ address })) };
    const document = {
      kind: "NTP",
      name,
      targets: [this.#device.name],
      exclusive,
      spec,
      ...(isRenamed && { renamedFrom: previous.name }),
    };
    await this.#apply(`put ${JSON.stringify(document)}`, site.startPut(JSON.stringify(document), { repair: true }));

    const listed = written.map((each) => (each === VARIABLE ? this.#variable : each));
    const next = union(exclusive === true ? [] : without(servers, previous?.servers ?? []), listed);
    const [gone, added] = [without(servers, next), without(next, servers)];
    // A server that replaces another may get its settings.
    const carried = gone.some((each) => tuned.includes(each))
      ? this.#running().tuned.filter((each) => added.includes(each))
      : [];
    const older = union(previous?.adopted ?? [], without(servers, previous?.servers ?? []));
    this.#state = {
      servers: next,
      tuned: union(without(tuned, gone), carried),
      service: { name, servers: listed, adopted: listed.filter((each) => older.includes(each)), exclusive },
    };
  }

  /** Adds or deletes a server on the device, and imports that. One server always stays. */
  async #outOfBand(): Promise<void> {
    const { servers, tuned } = this.#state;
    const address = this.#random.of(ADDRESSES);
    const deletes = servers.includes(address) && servers.length > 1;
    this.transcript.push(`out of band: ${deletes ? "delete" : "add"} ${address}`);
    this.#device.edit(
      systemXml(deletes ? `<server nc:operation="delete"><name>${address}</name></server>` : tunedServer(address)),
    );
    await site.importOf(this.#device.name);
    const change = deletes ? without : union;
    this.#state = { ...this.#state, servers: change(servers, [address]), tuned: change(tuned, [address]) };
  }

  async #rollBack(): Promise<void> {
    const [to, state] = this.#random.of([...this.#revisions]);
    await this.#apply(`roll back to ${to}`, site.api.post("/rollbacks", { to, mode: "plan" }));
    this.#state = state;
  }

  async #remove({ name, servers, adopted }: NonNullable<State["service"]>): Promise<void> {
    const keep = this.#random.below(2) === 0;
    await this.#apply(
      `remove ${name}, keep: ${keep}`,
      site.api.post(`/services/${name}/removal`, { keep, mode: "plan" }),
    );
    const gone = keep ? [] : without(servers, adopted);
    this.#state = { servers: without(this.#state.servers, gone), tuned: without(this.#state.tuned, gone) };
  }

  async #apply(step: string, started: Promise<StartedSubmission>): Promise<void> {
    this.transcript.push(step);
    const view = await site.submitted(await started);
    if (view.kind === "failed") throw new Error(`refused: ${JSON.stringify(view.error)}`);
    if (view.kind === "planned" && view.plan.state === "waiting")
      expect((await site.apply(view.plan)).state).toBe("applied");
  }

  #running(): State {
    const entries = this.#device.configXml("running").split("<server>").slice(1);
    const addresses = (all: readonly string[]): string[] =>
      all.map((each) => /<address>(.*?)</u.exec(each)?.[1] ?? each).sort();
    return { servers: addresses(entries), tuned: addresses(entries.filter((each) => each.includes("<iburst>"))) };
  }

  async #compare(): Promise<void> {
    const { servers, tuned, service } = this.#state;
    const { revision } = await site.api.get<{ revision: number }>("/health");
    this.#revisions.set(revision, this.#state);
    this.transcript.push(`  revision ${revision}`);
    expect(this.#running()).toEqual({ servers, tuned });
    const isMet =
      service &&
      without(service.servers, servers).length + (service.exclusive ? without(servers, service.servers).length : 0) ===
        0;
    const all = await site.api.get<ServiceView[]>("/services");
    expect(
      all.flatMap(({ name, targets, status }) => (targets.includes(this.#device.name) ? [[name, status.kind]] : [])),
    ).toEqual(service ? [[service.name, isMet ? "consistent" : "inconsistent"]] : []);
  }
}

test.each(Array.from({ length: SEQUENCES }, (_, round) => round))("random sequence: NTP servers %i", async (round) => {
  const [device] = await site.imported([`r${round}`], {
    modules: [{ name: "ietf-system.yang", text: MODULE }],
    initialConfigXml: systemXml(ADDRESSES.slice(0, 2).map(tunedServer).join("")),
  });
  const sequence = new Sequence(device, new Random(testSeed() * 10_000 + round));
  await sequence.run().catch((error: Error) => {
    throw new Error(`${sequence.transcript.join("\n")}\n\n${error.message}`, { cause: error });
  });
  expect(await site.api.get("/check")).toMatchObject({ findings: [] });
});
