/** Fills an empty database with COPY. */
import { EDGE_COLUMNS, type EdgeName, NODE_COLUMNS, type NodeName } from "../apply/change.ts";
import type { Ladybug } from "../database/ladybug.ts";
import { MIGRATIONS } from "../schema/migrations.ts";
import { type BatchStatement, batchesOf } from "../statements/batch-statement.ts";
import { COPY_EDGES, COPY_NODES } from "../statements/writes.ts";
import type { GraphImage } from "./image.ts";
import { DEVICE_EDGES, DEVICE_NODES, type PartitionedJournal } from "./partition-journal.ts";

/** In characters of rows. They stay in the buffer pool until a checkpoint, and each checkpoint costs room in the file. */
const CHECKPOINT_SIZE = 128_000_000;
/** A checkpoint of baselines needs up to eight times their size in the buffer pool, which may have only 256 MiB. */
const BASELINE_WEIGHT = 8;

/** Each COPY of edges takes time in proportion to the node tables, so there are few. */
const EDGE_ROWS = { structs: 10_000, lines: 100_000 } as const;

/** Returns the number of rows. */
export async function bulkLoad(database: Ladybug, { shared, devices }: PartitionedJournal): Promise<number> {
  let rows = 0;
  let buffered = 0;
  async function copy(statement: BatchStatement, all: Iterable<object>, columns: readonly string[]): Promise<void> {
    for (const { parameters, count, size } of batchesOf(statement, all, columns)) {
      await database.direct(statement.statement, parameters);
      rows += count;
      buffered += statement === COPY_NODES.BaselinePart ? size * BASELINE_WEIGHT : size;
      if (buffered < CHECKPOINT_SIZE) continue;
      // A new file that dies here is thrown away, so no copy of it is kept.
      await database.direct("CHECKPOINT");
      buffered = 0;
    }
  }
  async function copyTables(image: GraphImage, nodes: readonly NodeName[], edges: readonly EdgeName[]): Promise<void> {
    for (const node of nodes) await copy(COPY_NODES[node], image.nodes(node), NODE_COLUMNS[node]);
    for (const edge of edges) {
      const statement = { ...COPY_EDGES[edge], batchRows: EDGE_ROWS[COPY_EDGES[edge].rows] };
      await copy(statement, image.eachEdge(edge), EDGE_COLUMNS[edge]);
    }
  }

  for (const migration of MIGRATIONS) for (const statement of migration.statements) await database.direct(statement);
  // An edge needs both its nodes.
  await copyTables(shared, Object.keys(NODE_COLUMNS) as NodeName[], []);
  for await (const image of devices) await copyTables(image, DEVICE_NODES, DEVICE_EDGES);
  await copyTables(shared, [], Object.keys(EDGE_COLUMNS) as EdgeName[]);
  await database.direct("CHECKPOINT");
  return rows;
}
