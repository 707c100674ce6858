import { type DeviceConnection, capabilityMissing } from "../../../providers/capability.ts";
import { canReadState, canReadTables } from "../../../providers/read-state.ts";
import { CheckRead } from "../../../analysis/health/check-read.ts";
import { type DeviceModel, DeviceState } from "../../../analysis/health/device-state.ts";
import { type ReadPath, onceEach, yangTableSource } from "../../../analysis/health/yang-tables.ts";
import { ping } from "../command-output.ts";

/** Throws CapabilityMissing if the provider cannot read operational state. */
export function stateOf(connection: DeviceConnection, model: DeviceModel): DeviceState {
  return new DeviceState(model, pathReader(connection, model));
}

/** Throws as `stateOf`. */
export function checkRead(connection: DeviceConnection, model: DeviceModel): CheckRead {
  const read = onceEach(pathReader(connection, model));
  const tables = canReadTables(connection) ? connection.tableSource() : yangTableSource(model, read);
  return new CheckRead(new DeviceState(model, read), tables, (target) => ping(connection, model.profile, target));
}

function pathReader(connection: DeviceConnection, { schema }: DeviceModel): ReadPath {
  if (!canReadState(connection)) throw capabilityMissing(connection, "readState");
  return (path) => connection.readState(schema, path);
}
