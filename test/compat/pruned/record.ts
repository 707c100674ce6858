/**
 * Records `files.tar.gz` with a built checkout of 0.8.0 (8fcbaa85), the last release whose snapshots list their nodes:
 * `node --import tsx test/compat/pruned/record.ts BUILT-CHECKOUT`.
 */
import { execFileSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { dayStart, fillAged, testClock } from "../../support/graph-aged-store.ts";
import { commit, importBody, wholeState } from "../../support/graph-bodies.ts";
import { temporaryFolder } from "../fixture.ts";

const { openStore } = await import(resolve(process.argv[2], "dist/graph/store.js"));
const [folder, clock] = [temporaryFolder(), testClock()];
const store = await openStore({ dataFolder: join(folder, "data"), clock: clock.now });
await fillAged(store, clock);
const ports = Object.fromEntries(Array.from({ length: 64 }, (_, port) => [`é${port}`, String(port % 3)]));
await store.commitRevision(commit(importBody("d1", ports), "large"));
clock.to(4);
await store.prune({ before: dayStart(4), actor: "ann", key: "prune" });
await store.backup(join(folder, "backup"));
writeFileSync(join(folder, "state.json"), await wholeState(store));
await store.close();
const archive = join(import.meta.dirname, "files.tar.gz");
execFileSync("tar", ["-czf", archive, "--numeric-owner", "--exclude=owner*", "-C", folder, "."]);
rmSync(folder, { recursive: true });
