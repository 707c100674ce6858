/** A revision body that is still to be committed, after one of its devices has moved to another dialect. */
import { pathsAndAncestors } from "../../model/path.ts";
import type { DesiredDevice, DeviceWrites, RevisionBasis, RevisionBody } from "../desired-state.ts";
import { pathFingerprint } from "../ownership/basis.ts";
import { writesBetween } from "../ownership/writes-between.ts";
import type { TranslatedDevice } from "./translate-device.ts";

type DeviceBasis = RevisionBasis["devices"][number];

/** `before` is the device right after its move. `after` is the translation of what the body would have made of it. */
export function translateBody(body: RevisionBody, before: DesiredDevice, after: TranslatedDevice): RevisionBody {
  const isOwn = ({ device }: { readonly device: string }): boolean => device === before.device;
  const writes = writesBetween(before, after.device);
  const devices = body.basis.devices.map((each) => (isOwn(each) ? translateBasis(each, before, after, writes) : each));
  return {
    ...body,
    devices: body.devices.map((each) => (isOwn(each) ? writes : each)),
    statuses: body.statuses.map(({ service, status }) => ({ service, status: after.statusOf(service, status) })),
    evidence: body.evidence.flatMap((each) =>
      isOwn(each) ? after.pathsOf(each.path).map((path) => ({ ...each, path })) : each,
    ),
    basis: { ...body.basis, devices },
  };
}

function translateBasis(
  { device, touched }: DeviceBasis,
  before: DesiredDevice,
  { pathsOf }: TranslatedDevice,
  { put, remove, putLinks }: DeviceWrites,
): DeviceBasis {
  const written = put.map(({ item }) => item.path);
  const paths = new Set([...touched.flatMap(({ path }) => pathsOf(path)), ...written, ...remove]);
  const around = pathsAndAncestors([...written, ...putLinks.flatMap(({ path, absent }) => (absent ? [] : path))]);
  return {
    device,
    moduleSet: before.moduleSet,
    touched: [...paths].sort().map((path) => ({ path, fingerprint: pathFingerprint(before, path) })),
    stands: [...around].sort().flatMap((path) => {
      const retained = before.items.get(path)?.retained;
      return retained === undefined || paths.has(path) ? [] : { path, retained };
    }),
  };
}
