import { expect, test } from "vitest";
import type { EntryRun } from "../../../codec/entry-runs.ts";
import { RunCache } from "../../../providers/transport/run-cache.ts";

const list = { name: "port" } as EntryRun["list"];
const reply = (text: string) => ({
  reading: text,
  runs: [1, 2].map((length) => ({
    head: "<a>\ud83d",
    length,
    digest: text,
    list,
    context: "é",
    json: text.repeat(2000),
  })),
});

test("passes over a fleet that is larger than the cache find each device's latest runs", () => {
  const cache = new RunCache<string>(40_000, 40_000);
  const devices = Array.from({ length: 30 }, (_, at) => `r${at}`);
  for (const pass of ["a", "b"]) {
    for (const device of devices) cache.set(device, reply(pass + device));
    for (const device of devices) expect(cache.get(device)).toEqual(reply(pass + device));
    cache.compressAll();
    expect(cache.get("r29")?.runs[1]?.list).toBe(list);
  }
});
