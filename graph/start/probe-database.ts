/**
 * A program of its own: opens the database and says what it holds, before the owner opens it. Some damage makes
 * LadybugDB end the process that opens the file; then it is this one.
 */
import { writeSync } from "node:fs";
import { realFiles } from "../disk/files.ts";
import { DEFAULT_BUFFER_POOL_BYTES, openLadybug } from "../database/ladybug.ts";
import { MODEL } from "../schema/migrations.ts";
import { META, META_OF_ANY_MODEL } from "../statements/reads.ts";

const [file, bufferPoolBytes] = process.argv.slice(2);
if (file === undefined) throw new Error("usage: probe-database FILE [BUFFER_POOL_BYTES]");
const database = await openLadybug(file, realFiles, {
  bufferPoolBytes: Number(bufferPoolBytes ?? DEFAULT_BUFFER_POOL_BYTES),
});
const [any] = await database.read(META_OF_ANY_MODEL);
const [meta] = any?.["model"] === MODEL ? await database.read(META) : [any];
writeSync(1, `${JSON.stringify(meta ?? {})}\n`);
// Not even an orderly close: nothing may touch the file.
process.kill(process.pid, "SIGKILL");
