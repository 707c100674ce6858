/** Random port edits on two adopted switches, between pulls, puts and reverts. Only an edit or its revert changes a port. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PortEditRequest } from "../../contract/api/ports/routes.ts";
import { Random } from "../fuzz/random.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { PORTS, PortNetwork } from "../support/ports/port-network.ts";
import { runCount, testSeed } from "../support/seed.ts";

const SEQUENCES = Number(process.env["TENURE_MODEL_RUNS"] ?? runCount(2, 100));
const STEPS = 12;
const { desk: DESK, uplink: UPLINK } = PORTS.ios;

/** The reference model: by device, the lines that it runs. */
type State = ReadonlyMap<string, readonly string[]>;

/** An edit, as the one line of a port that it replaces, adds or deletes. */
interface Edit {
  readonly changes: PortEditRequest["changes"];
  readonly keyword: string;
  readonly line: string | undefined;
}

let site: Site;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
});
afterAll(() => site.stop());

function editsOf(port: string): readonly Edit[] {
  const setting = (keyword: string, value: string, changes: Edit["changes"]): Edit => ({
    changes,
    keyword,
    line: `${keyword} ${value}`,
  });
  const trunks = ["10", "10,20", "10,30"].map((vlans) =>
    setting("switchport trunk allowed vlan", vlans, { trunkVlans: { action: "replace", vlans } }),
  );
  const access = [10, 20, 30].map((accessVlan) => setting("switchport access vlan", `${accessVlan}`, { accessVlan }));
  return [
    ...(port === UPLINK ? trunks : access),
    ...["red", "blue"].map((description) => setting("description", description, { description })),
    { changes: { description: "" }, keyword: "description", line: undefined },
    { changes: { enabled: false }, keyword: "shutdown", line: "shutdown" },
    { changes: { enabled: true }, keyword: "shutdown", line: undefined },
  ];
}

class Sequence {
  readonly transcript: string[] = [];
  readonly #network: PortNetwork;
  readonly #random: Random;
  #state: State;
  /** The last edit, until a put follows it. */
  #undo: { readonly plan: string; readonly before: State } | undefined;

  constructor(network: PortNetwork, random: Random) {
    this.#network = network;
    this.#random = random;
    this.#state = this.#running();
  }

  async run(): Promise<void> {
    for (let step = 0; step < STEPS; step += 1) {
      const choice = this.#random.below(10);
      if (choice < 5) await this.#edit();
      else if (choice < 7) await this.#pull();
      else if (choice < 9) await this.#put();
      else await this.#revert();
      expect(this.#running()).toEqual(this.#state);
    }
    await this.#pull();
    expect(await this.#put()).not.toMatch(/Not corrected|in no file/u);
    expect(await this.#network.pull()).toEqual([]);
  }

  #running(): State {
    return new Map(this.#network.devices.map((device) => [device, this.#network.running(device).split("\n")]));
  }

  async #edit(): Promise<void> {
    const device = this.#random.of(this.#network.devices);
    const port = this.#random.of([DESK, UPLINK]);
    const { changes, keyword, line } = this.#random.of(editsOf(port));
    const before = this.#state;
    const others = before.get(device)!.filter((each) => !each.startsWith(`interface ${port} > ${keyword}`));
    const lines = [...others, ...(line === undefined ? [] : [`interface ${port} > ${line}`])].sort();
    if (lines.join() === before.get(device)!.join()) return;
    this.transcript.push(`edit ${device} ${port} ${JSON.stringify(changes)}`);
    const { plan, text } = await this.#network.edit(device, port, changes);
    expect(text).not.toContain("breaks");
    this.#state = new Map(before).set(device, lines);
    this.#undo = { plan, before };
  }

  async #pull(): Promise<void> {
    this.transcript.push("pull");
    await this.#network.pull();
  }

  async #put(): Promise<string> {
    this.transcript.push("put");
    const { operations, text } = await this.#network.putFiles();
    expect(operations, text).toBe(0);
    this.#undo = undefined;
    for (const device of this.#network.devices)
      for (const port of [DESK, UPLINK]) expect((await this.#network.port(device, port)).owners).toHaveLength(1);
    return text;
  }

  async #revert(): Promise<void> {
    if (this.#undo === undefined) return;
    this.transcript.push("revert");
    await this.#network.apply("plan", "revert", this.#undo.plan);
    this.#state = this.#undo.before;
    this.#undo = undefined;
  }
}

test.for(Array.from({ length: SEQUENCES }, (_, index) => index))("sequence %i", async (index) => {
  const options = index % 2 === 0 ? ["--share-ports"] : [];
  const network = await PortNetwork.adopted(site, `model${index}x`, "ios", ...options);
  const sequence = new Sequence(network, new Random(testSeed() * 10_000 + index));
  await sequence.run().catch((error: Error) => {
    error.message += `\nseed ${testSeed()}, after:\n${sequence.transcript.join("\n")}`;
    throw error;
  });
});
