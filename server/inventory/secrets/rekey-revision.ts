/** The revision that moves desired state to the current secrets key. No secret changes. */
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceWrites, RevisionBody, StatusWrite } from "../../../services/desired-state.ts";
import { writesBetween } from "../../../services/ownership/writes-between.ts";
import { statusesEqual } from "../../../services/status.ts";
import type { Rekeyer } from "./rekeyer.ts";
import { emptyBody } from "../../base/stored/empty-body.ts";

export async function rekeyBody(store: GraphStore, rekeyer: Rekeyer): Promise<RevisionBody> {
  const devices: DeviceWrites[] = [];
  for (const id of (await store.devices()).map((device) => device.id).sort()) {
    const desired = await store.desiredDevice(id);
    if (desired === undefined) continue;
    const writes = writesBetween(desired, await rekeyer.device(desired));
    if (writes.put.length + writes.putLinks.length > 0) devices.push(writes);
  }
  const statuses: StatusWrite[] = [];
  for (const service of await store.services()) {
    const { status } = await rekeyer.service(service);
    if (!statusesEqual(status, service.status)) statuses.push({ service: service.name, status });
  }
  return { ...emptyBody, devices, statuses };
}
