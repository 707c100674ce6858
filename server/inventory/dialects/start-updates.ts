/** After a start, moves each CLI device to the dialect of its profile. Profiles change only with a restart. */
import type { RequestContext } from "../request-context.ts";
import { updateDialect } from "./update-dialect.ts";

export interface DialectUpdates {
  /** Resolves when each device was tried once. Those that are in a transaction, or failed, are tried again. */
  readonly tried: Promise<void>;
  readonly stop: () => Promise<void>;
}

export function startDialectUpdates(context: RequestContext): DialectUpdates {
  const { store, tasks } = context;
  let pending: Set<string> | undefined;
  let markTried = (): void => undefined;
  const tried = new Promise<void>((resolve) => (markTried = resolve));
  const { stop } = tasks.start("dialects", async ({ attempt }) => {
    try {
      await store.graph.opened;
      if (store.losses.unaccepted !== undefined) return;
      pending ??= new Set((await store.devices()).map(({ id }) => id));
      for (const id of pending)
        await attempt(id, async () => {
          if (await updateDialect(context, id)) pending?.delete(id);
        });
    } finally {
      markTried();
    }
  });
  return { tried, stop };
}
