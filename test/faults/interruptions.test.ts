/** Faults of Tenure itself. A group of cells is held at its requests, so that one interruption hits them all. */
import { Client, Connection, WorkflowNotFoundError } from "@temporalio/client";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { workflowId } from "../../contract/workflows.ts";
import { PATIENCE_MS } from "../support/eventually.ts";
import type { Site } from "../support/pipeline-site.ts";
import { type Cell, cellName, cellsOf, sliceOf } from "./cell.ts";
import { Lab } from "./lab.ts";
import { INTERRUPTIONS } from "./scenarios.ts";
import type { Trial } from "./trial.ts";

type Interrupt = (site: Site, trials: readonly Trial[]) => Promise<void>;

/** Small enough for all cells to reach their request well within the confirm window. */
const GROUP_SIZE = 24;
/** A device rightly rolls back if the restart outlasts this. The slice shares the machine with other files. */
const WINDOW_SECONDS = 90;

async function hold(trials: readonly Trial[]): Promise<void> {
  await Promise.all(trials.map((trial) => trial.approve().then(() => trial.held())));
}

function release(trials: readonly Trial[]): void {
  for (const trial of trials) trial.releaseAfterInterruption();
}

async function killWorker(site: Site, trials: readonly Trial[]): Promise<void> {
  await hold(trials);
  await site.worker().kill();
  release(trials);
  await site.restart();
}

async function restartTemporal(site: Site, trials: readonly Trial[]): Promise<void> {
  await hold(trials);
  await site.restartTemporal(() => release(trials));
}

async function terminateTransactions(site: Site, trials: readonly Trial[]): Promise<void> {
  const connection = await Connection.connect({ address: site.temporal.address });
  const { workflow } = new Client({ connection });
  // At once for each trial: a held request may time out, and its transaction end, while others still start.
  const terminate = async (trial: Trial): Promise<boolean> => {
    const { plan } = trial.setup;
    await hold([trial]);
    const { raw } = await workflow.getHandle(workflowId.planAndApply(plan)).describe();
    const own = raw.pendingChildren?.[0]?.workflowId ?? undefined;
    try {
      if (own !== undefined) await workflow.getHandle(own).terminate();
      return own !== undefined;
    } catch (error) {
      if (error instanceof WorkflowNotFoundError) return false;
      throw error;
    } finally {
      release([trial]);
    }
  };
  try {
    const terminated = await Promise.all(trials.map(terminate));
    expect(terminated).toContain(true);
  } finally {
    await connection.close();
  }
}

function groupsOf(cells: readonly Cell[]): Cell[][] {
  const count = Math.ceil(cells.length / GROUP_SIZE);
  return Array.from({ length: count }, (_, group) => cells.filter((_cell, index) => index % count === group));
}

let lab: Lab;
beforeAll(async () => {
  lab = await Lab.start(WINDOW_SECONDS, { temporalStorage: "file" });
});
afterAll(() => lab.site.stop());

describe.each<[string, Interrupt]>([
  ["SIGKILL of the worker", killWorker],
  ["Temporal restart", restartTemporal],
  ["terminated workflow", terminateTransactions],
])("%s", (_name, interrupt) => {
  describe.for(groupsOf(sliceOf(cellsOf(INTERRUPTIONS), 2)).map((cells) => ({ cells })))("group %$", ({ cells }) => {
    let trials: readonly Trial[];
    beforeAll(async () => {
      trials = await Promise.all(cells.map((cell) => lab.plan(cell)));
    }, cells.length * PATIENCE_MS);
    beforeAll(() => interrupt(lab.site, trials));

    for (const [index, cell] of cells.entries()) {
      test.concurrent(cellName(cell), async () => {
        await trials[index]!.verify();
      });
    }
  });
});
