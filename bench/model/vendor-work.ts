/** Loads one module set as a server does and prints a `WorkReport`. Arguments: CACHE ROOT FOLDER.. */
import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout } from "node:timers/promises";
import { SchemaLoader } from "../../runtime/schema/schema-loader.ts";
import { startClock } from "../clock.ts";
import { valueOf } from "./loading.ts";
import { readVendorSet } from "./vendor-sets.ts";

const [folder = "", root = "", ...folders] = process.argv.slice(2);
const delay = monitorEventLoopDelay({ resolution: 10 });
delay.enable();
const elapsed = startClock();
const schema = valueOf(
  await new SchemaLoader({ folder }).load("bench", async () => ({
    sources: await readVendorSet(root, folders),
    options: { implement: "all", features: "all" },
  })),
);
const samples = [elapsed()];
// The monitor records a stall at its next tick.
await setTimeout(20);
const facts = {
  modules: schema.modules.size,
  megabytes: process.resourceUsage().maxRSS / 1024,
  stall: delay.max / 1e9,
};
process.stdout.write(`${JSON.stringify({ samples, facts })}\n`);
