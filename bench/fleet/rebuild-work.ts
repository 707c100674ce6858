/** Usage: rebuild-work.ts FOLDER. Opens a data directory that has no graph file, and prints a `WorkReport`. */
import { startClock } from "../clock.ts";
import { openBenchStore } from "../graph/writes.ts";

const stop = startClock();
const store = await openBenchStore(process.argv[2] ?? "");
const sample = stop();
const megabytes = process.resourceUsage().maxRSS / 1024;
const last = await store.desiredDevice(`device-${(await store.devices()).length}`);
await store.close();
process.stdout.write(`${JSON.stringify({ samples: [sample], facts: { megabytes, items: last?.items.size } })}\n`);
