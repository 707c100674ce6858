import { expect, test } from "vitest";
import { CheckpointSchedule } from "../../../graph/start/checkpoint-schedule.ts";

const MIB = 2 ** 20;

test.each([
  { name: "small transactions", due: [500, 1000] },
  { name: "a long log", logBytes: 33 * MIB, due: [1, 2] },
  { name: "a log that was replayed at the start", replayedBytes: 100 * 1024, due: [300, 800] },
  { name: "a file that is costly to copy", fileBytes: 100 * MIB, due: [800, 1600] },
  { name: "a file larger than the buffer pool", fileBytes: 5000 * MIB, due: [2048, 4096] },
])("checkpoints for $name", ({ logBytes = 0, fileBytes = 0, replayedBytes = 0, due }) => {
  const schedule = new CheckpointSchedule(512 * MIB, replayedBytes);
  const transactions = Array.from({ length: 4096 }, (_, at) => at + 1);
  expect(transactions.filter(() => schedule.count({ logBytes, fileBytes }) === "due").slice(0, 2)).toEqual(due);
});
