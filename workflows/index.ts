/** The workflows of Tenure: a durable pipeline from a device's first contact to an approved, applied change. */
export { addDevice, addDevices, probeDevice } from "./devices/add-device.ts";
export { applyTransaction } from "./transaction/apply-transaction.ts";
export { changeService } from "./plan/change-service.ts";
export { checkDrift } from "./devices/check-drift.ts";
export { deliverChange } from "./plan/deliver-change.ts";
export { discoverDevices } from "./devices/discover-devices.ts";
export { pullFiles } from "./pulls/pull-files.ts";
export { importDevices } from "./devices/import-devices.ts";
export { planAndApply } from "./plan/plan-and-apply.ts";
export { readState } from "./devices/read-state.ts";
export { recoverTransaction } from "./transaction/recover-transaction.ts";
export { saveDevice } from "./transaction/save-device.ts";
export { readDevices } from "./read/read-devices.ts";
export { rollOut } from "./rollout/roll-out.ts";
export { previewProcedure } from "./procedure/preview-procedure.ts";
export { runProcedure } from "./procedure/run-procedure.ts";
export { watchDrift } from "./devices/watch-drift.ts";
export { runUpkeep } from "./upkeep.ts";
