/** Facts about a write that a device has applied and may not keep. They end when their cause does. */
import type { GraphStore } from "../store.ts";

type WriteFactType = "Unsaved" | "Lost";

export interface WriteFact {
  readonly plan: string;
  /** Its id. */
  readonly device: string;
  readonly message: string;
  /** In epoch milliseconds. */
  readonly since: number;
}

/** Usually there are none, and asking costs no query. */
export async function writeFacts(store: GraphStore, type: WriteFactType): Promise<readonly WriteFact[]> {
  const facts = (await store.planIndex()).events.holding(type);
  return facts.map(({ plan, about = "", message, time }) => ({
    plan,
    device: about,
    message,
    since: Date.parse(time),
  }));
}

/** The plans that have this fact about the device. */
export async function plansWithFact(
  store: GraphStore,
  type: WriteFactType,
  device: string,
): Promise<readonly string[]> {
  return (await writeFacts(store, type)).flatMap((each) => (each.device === device ? each.plan : []));
}
