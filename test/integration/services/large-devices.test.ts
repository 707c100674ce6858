/** Devices that the store holds packed give the same proposals as plain maps. */
import { afterEach, beforeEach, expect, test } from "vitest";
import type { GraphStore } from "../../../graph/store.ts";
import { itemsOf } from "../../../codec/items.ts";
import { compilePut } from "../../../server/delivery/changes/put.ts";
import { compileRemove } from "../../../server/delivery/changes/removal.ts";
import { compileRollback } from "../../../server/delivery/changes/rollback.ts";
import { isDesired } from "../../../server/inventory/devices/import/imported-changes.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { MIN_PACKED_NODES, PackedItems } from "../../../codec/packed-items.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { importDevice, labTree } from "../../support/api-lab.ts";
import { ServiceLab } from "../../support/service-lab.ts";

const ports = (count: number, mtu = 1500) => ({
  "lab:ports": { port: Array.from({ length: count }, (_, at) => ({ name: `p${String(at)}`, mtu })) },
});
const PORTS = MIN_PACKED_NODES / 2;

const service = (mtu: number, port: string): string => `kind: definition
name: mtu
version: "1"
parameters: { type: object, properties: { mtu: { type: integer }, port: { type: string } } }
rules:
  - path: /lab:ports/port[name='\${params.port}']/mtu
    value: \${params.mtu}
---
kind: service
name: uplinks
definition: mtu
version: "1"
parameters: { mtu: ${String(mtu)}, port: ${port} }
targets: [r1, r2]
`;

let lab: ServiceLab;
let moduleSet = "";

beforeEach(async () => {
  lab = await ServiceLab.open();
  for (const name of ["r1", "r2"]) moduleSet = await importDevice(lab.store, { id: `d-${name}`, name }, ports(PORTS));
});

afterEach(() => lab.store.close());

function unpacked(store: GraphStore): GraphStore {
  const desiredState: GraphStore["desiredState"] = async (part, at) => {
    const state = await store.desiredState(part, at);
    const devices = [...state.devices].map(([id, each]) => [id, { ...each, items: new Map(each.items) }] as const);
    return { ...state, devices: new Map(devices) };
  };
  return { ...store, desiredState };
}

test("a put, a removal and a rollback", async () => {
  const to = await lab.store.currentRevision();
  await lab.record(service(9000, "new"));
  expect((await lab.store.desiredDevice("d-r1"))?.items).toBeInstanceOf(PackedItems);
  expect(await lab.value("r2", "/lab:ports/port[name='new']/mtu")).toBe("9000");
  const proposals = async (store: GraphStore) => {
    const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
    const files = [{ name: "s.yaml", text: service(2000, "p7") }];
    return [
      await compilePut(context, { format: "tenure-submission/1", files }),
      await compileRemove(context, { service: "uplinks" }),
      await compileRollback(context, { to, devices: "all" }),
    ].map(({ proposal }) => proposal);
  };
  const packed = await proposals(lab.store);
  expect(packed.map(({ devices }) => devices.length)).toEqual([2, 2, 2]);
  expect(packed).toEqual(await proposals(unpacked(lab.store)));
  expect(await lab.store.check()).toEqual([]);
});

test("a change is stale after another one of the same node", async () => {
  const first = await lab.compile(service(9000, "p7"));
  await lab.record(service(2000, "p7").replace("name: uplinks", "name: other"));
  expect(await lab.commit(first)).toMatchObject({ kind: "stale" });
});

test("an import skips the comparison only for the same nodes and modules", async () => {
  const desired = await lab.store.desiredDevice("d-r1");
  const skips = (content: object, modules = moduleSet): boolean =>
    isDesired(desired, modules, itemsOf(labTree(content)));
  expect(skips(ports(PORTS))).toBe(true);
  expect([
    skips(ports(PORTS), "other"),
    skips(ports(PORTS - 1)),
    skips(ports(PORTS + 1)),
    skips(ports(PORTS, 9000)),
  ]).toEqual([false, false, false, false]);
});
