import { type DeviceConnection, capabilityMissing } from "../../../providers/capability.ts";
import { canReadState } from "../../../providers/read-state.ts";
import { type DeviceModel, DeviceState } from "../../../analysis/health/device-state.ts";

/** Throws CapabilityMissing if the provider cannot read operational state. */
export function stateOf(connection: DeviceConnection, model: DeviceModel): DeviceState {
  if (!canReadState(connection)) throw capabilityMissing(connection, "readState");
  return new DeviceState(model, (path) => connection.readState(model.schema, path));
}
