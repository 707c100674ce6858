import { namesIn, selects } from "../../../model/device-selector.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

/** Without `devices`, for all of them. A name need not be recorded: its device may be about to be added or probed. */
export async function openTrace(
  { store, traces }: ServerContext,
  devices: readonly string[] | undefined,
): Promise<{ readonly trace: string }> {
  const asked = devices?.flatMap(namesIn);
  const recorded = (await store.devices()).filter(
    (device) => asked?.some((each) => each === device.id || selects(each, device)) ?? true,
  );
  return { trace: traces.open([...(asked ?? []), ...recorded.map(({ name }) => name)]) };
}
