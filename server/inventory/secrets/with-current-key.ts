import { rekeyedAt } from "./last-rotation.ts";
import type { DesiredState } from "../../../services/desired-state.ts";
import type { CompileContext } from "../compile-context.ts";
import { withoutClearSecrets } from "./clear-items.ts";
import { Rekeyer } from "./rekeyer.ts";

/** An earlier desired state as it compares with today's, after a key rotation or a new secret rule. */
export async function withCurrentKey(context: CompileContext, earlier: DesiredState): Promise<DesiredState> {
  const { store, openSecrets } = context;
  if (openSecrets === undefined) return earlier;
  const devices = new Map(earlier.devices);
  for (const [id, desired] of devices) devices.set(id, await withoutClearSecrets(context, desired));
  const state = { ...earlier, devices };
  for (const device of devices.keys()) {
    if ((await rekeyedAt(store, device)) !== undefined)
      return new Rekeyer(await openSecrets(), store.sealedDocuments).state(state);
  }
  return state;
}
