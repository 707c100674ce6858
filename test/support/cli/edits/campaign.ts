/** Runs edits on all their networks at once. */
import { appendFileSync } from "node:fs";
import { Bench, type Result } from "./bench.ts";
import type { Design } from "./design.ts";
import type { Edit } from "./edits.ts";
import type { StartOperator } from "./operators.ts";

/** A network with more edits than this runs twice, and the copies share them. */
const EDITS_FOR_ONE_COPY = 8;

export interface Campaign {
  readonly results: ReadonlyMap<Edit, Promise<Result>>;
  /** Starts no further edit, and waits until the networks have ended. */
  stop(): Promise<unknown>;
}

function log(entry: object): void {
  const file = process.env["TENURE_EDITS_LOG"];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify({ time: new Date(), ...entry })}\n`);
}

const failure = (error: unknown): Result => ({
  outcome: "error",
  reason: String(error),
  output: "",
  seconds: 0,
  reached: [],
  complaints: [],
  outage: 0,
});

export function startCampaign(edits: readonly Edit[], startOperator: StartOperator): Campaign {
  const results = new Map(edits.map((edit) => [edit, Promise.withResolvers<Result>()]));
  const queues = Map.groupBy(edits, ({ design }) => design);

  /** A network that cannot be restored is replaced, so that no edit spoils the next. */
  async function work(design: Design, queue: Edit[]): Promise<void> {
    let bench: Bench | undefined;
    for (let edit = queue.shift(); edit !== undefined; edit = queue.shift()) {
      const { name, lines, options } = edit;
      const result = await (async () => (bench ??= await Bench.start(design, startOperator)).try(edit))().catch(
        failure,
      );
      log({ name, ...result, lines, options });
      results.get(edit).resolve(result);
      if (queue.length === 0) break;
      const restored = result.outcome !== "error" && (await bench.restore().catch(String));
      if (restored === true) continue;
      log({ name, replacedNetwork: restored || "it is not as before" });
      await bench?.stop().catch((error: unknown) => log({ name, failedStop: String(error) }));
      bench = undefined;
    }
    await bench?.stop();
  }

  const ended = Promise.allSettled(
    [...queues].flatMap(([design, queue]) => {
      const length = queue.length > EDITS_FOR_ONE_COPY ? 2 : 1;
      return Array.from({ length }, () => work(design, queue));
    }),
  );
  return {
    results: new Map([...results].map(([edit, { promise }]) => [edit, promise])),
    async stop() {
      for (const queue of queues.values()) queue.length = 0;
      for (const end of await ended) if (end.status === "rejected") throw end.reason;
    },
  };
}
