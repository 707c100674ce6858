import { Readable } from "node:stream";
import { expect, test } from "vitest";
import type { Ladybug } from "../../../graph/database/ladybug.ts";
import type { DocumentStore } from "../../../graph/documents/document-store.ts";
import { bulkLoad } from "../../../graph/start/bulk-load.ts";
import { createImage } from "../../../graph/start/image.ts";

test("a rebuild writes baselines to the file before they can fill the smallest buffer pool", async () => {
  const [shared, device] = [createImage({} as DocumentStore), createImage({} as DocumentStore)];
  const text = "x".repeat(2048);
  const rows = Array.from({ length: 20_000 }, (_, id) => ({ id, text }));
  device.apply([{ kind: "create", node: "BaselinePart", rows }]);
  const buffered = [0];
  const direct = (statement: string, parameters: { rows: readonly object[] }): void => {
    if (statement === "CHECKPOINT") buffered.unshift(0);
    else if (statement.startsWith("COPY BaselinePart")) buffered[0] += parameters.rows.length * text.length;
  };
  await bulkLoad({ direct } as unknown as Ladybug, { records: 0, shared, devices: Readable.from([device]) });
  expect(Math.max(...buffered)).toBeGreaterThan(0);
  expect(Math.max(...buffered)).toBeLessThanOrEqual(16 * 2 ** 20);
});
