import { rekeyedAt } from "./last-rotation.ts";
import type { DesiredState } from "../../../services/desired-state.ts";
import type { CompileContext } from "../compile-context.ts";
import { Rekeyer } from "./rekeyer.ts";

/** An earlier desired state as it compares with today's, if the secrets key has been rotated. */
export async function withCurrentKey(
  { store, openSecrets }: CompileContext,
  state: DesiredState,
): Promise<DesiredState> {
  if (openSecrets === undefined) return state;
  for (const device of state.devices.keys()) {
    if ((await rekeyedAt(store, device)) !== undefined)
      return new Rekeyer(await openSecrets(), store.sealedDocuments).state(state);
  }
  return state;
}
