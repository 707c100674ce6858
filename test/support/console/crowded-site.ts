/** A real server with enough data to break a layout: 200 devices, long names and titles, a plan with many warnings. */
import { tmpdir } from "node:os";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { SchemaCache } from "../../../graph/documents/typed-documents.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import type { Item } from "../../../model/item.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { body, writesOf } from "../graph-bodies.ts";
import { type Site, mtuService, startSite } from "../pipeline-site.ts";
import { type RawApi, rawApi } from "../raw-api.ts";
import { recordDesiredAsRead } from "../recorded-read.ts";

export const AUTHOR = "network-automation-pipeline";
export const APPROVER = "on-call-approver@example.net";

/** The only devices that can be read or written. */
export const LIVE = ["ams-dc1-border-gateway-01", "ams-dc1-border-gateway-02", "ams-dc1-border-gateway-03"] as const;

/** These exist only in the store, with the labels `role=leaf` and `site=ams|fra|lon`. Never check or plan them. */
export const STORED = storedDevices(200 - LIVE.length);

interface StoredDevice {
  readonly name: string;
  readonly site: string;
}

export function storedDevices(count: number): readonly StoredDevice[] {
  return Array.from({ length: count }, (_, index) => {
    const site = ["ams", "fra", "lon"][index % 3] ?? "";
    return { name: `${site}-dc2-pod${1 + (index % 4)}-access-leaf-${String(index + 1).padStart(3, "0")}`, site };
  });
}

/** Positions in STORED. The other devices have MTU 1500 on eth1, and are in sync. */
export const UNUSUAL = {
  mtu: [4, 90, 150],
  drifted: [1, 2, 30, 31],
  quarantined: [7],
  unchecked: [8, 9],
  notImported: [196],
};

/** Instances of the definition `tenant-network-attachment` on LIVE[0]. Each has a VLAN from the pool `tenant-vlan-identifiers`. */
export const TENANTS = ["northern-logistics-production", "harbour-authority-cameras", "university-research-storage"];

export interface CrowdedSite extends Site {
  readonly approver: RawApi;
  readonly live: readonly Simulator[];
  /** Waits for approval. It deletes the port that all TENANTS use. */
  readonly manyWarnings: PlanSummary;
  /** Waits for approval. It sets the MTU of eth0 on LIVE[1] and LIVE[2]. */
  readonly longTitle: PlanSummary;
}

const CONFIG = `<interfaces xmlns="urn:tenure:demo:interfaces">
  <interface><name>eth0</name><type>ethernet</type></interface>
  <interface><name>eth1</name><type>ethernet</type><mtu>1500</mtu>
    <description>Uplink to the aggregation layer, patch panel 14, circuit AMS-FRA-000172</description></interface>
  <interface><name>HundredGigabitEthernet0/0/0/35</name><type>ethernet</type></interface>
</interfaces>
<system xmlns="urn:tenure:demo:system"><ntp><server>ntp1.example.net</server></ntp></system>`;

const PORT = "/tenure-demo-interfaces:interfaces/interface[name='HundredGigabitEthernet0/0/0/35']";
const VLAN = 'allocate("tenant-vlan-identifiers")';

export const DOCUMENTS = [
  { kind: "pool", name: "tenant-vlan-identifiers", range: { from: 100, to: 199 }, inUse: ["/vlans/vlan/id"] },
  {
    kind: "definition",
    name: "tenant-network-attachment",
    version: "1",
    description: "A VLAN and gateway addresses for one tenant on the shared port of a border gateway.",
    parameters: {
      type: "object",
      required: ["tenant", "subnet"],
      properties: {
        tenant: { type: "string", maxLength: 32, description: "The name of the tenant, which also names its VLAN." },
        subnet: { type: "integer", minimum: 1, maximum: 254, description: "The second octet of its addresses." },
        gateways: { type: "array", items: { type: "integer" }, default: [1, 2, 3, 4, 5, 6, 7] },
      },
    },
    rules: [
      { path: `/tenure-demo-vlans:vlans/vlan[id='\${${VLAN}}']/name`, value: "${params.tenant}" },
      { path: PORT, relation: "depends" },
      { path: `${PORT}/tenure-demo-vlans:trunk-vlan`, value: `\${${VLAN}}` },
      {
        path: `${PORT}/address[ip='10.\${params.subnet}.\${n}.1']/prefix-length`,
        for: "n in params.gateways",
        value: 24,
      },
    ],
  },
  ...TENANTS.map((name, index) => ({
    kind: "service",
    name,
    definition: "tenant-network-attachment",
    parameters: { tenant: name, subnet: index + 1 },
    targets: [LIVE[0]],
  })),
];

/** AUTHOR acts through `api`, and may not approve their own plans. `prepare` runs before the two open plans are made. */
export async function startCrowdedSite(
  prepare?: (site: Site, approver: RawApi) => Promise<void>,
): Promise<CrowdedSite> {
  // The console edits a service whose secret is in this file of the site's folder.
  const auth = { secretRefs: [`file:${tmpdir()}/*/phrase`] };
  const site = await startSite({ actor: AUTHOR, config: { approval: { author: "may-not-approve" }, auth } });
  try {
    const approver = rawApi({ dataFolder: site.folder, actor: APPROVER });
    const live = await site.imported(LIVE, { initialConfigXml: CONFIG });
    await storeCopies(site, LIVE[0], STORED);

    const title = "Attach the first three tenants to the Amsterdam border gateway";
    const tenants = await site.put(DOCUMENTS.map((each) => JSON.stringify(each)).join("\n---\n"), { title });
    await approver.post(`/plans/${tenants.plan}/approve`, { digest: tenants.digest });
    const { state, reason } = await site.waitForPlan(tenants.plan);
    if (state !== "applied") throw new Error(`the tenants' plan is ${state}: ${reason ?? ""}`);
    await prepare?.(site, approver);

    const edit = { kind: "delete", path: PORT };
    const manyWarnings = await site.planOf(
      await site.api.post<StartedSubmission>("/edits", { devices: [LIVE[0]], edit, mode: "plan" }),
    );
    const jumbo = { name: "storage-replication-jumbo-frames", definition: "interface-mtu", mtu: 9000 };
    const longTitle = await site.put(mtuService({ ...jumbo, targets: LIVE.slice(1) }), {
      title: "Enable jumbo frames for storage replication between Amsterdam and Frankfurt (CHG-2030-004217)",
    });
    return { ...site, approver, live, manyWarnings, longTitle };
  } catch (error) {
    await site.stop();
    throw error;
  }
}

/** Stores copies of an imported device, and restarts the server. */
export async function storeCopies(site: Site, original: string, copies: readonly StoredDevice[]): Promise<void> {
  const { id } = await site.show(original);
  await site.worker().shutDown();
  const store = await openStore({ dataFolder: site.folder, reserveBytes: 0 });
  await copyDevice(store, id, copies).finally(() => store.close());
  await site.restart();
}

/** Twenty to a revision. */
async function copyDevice(store: GraphStore, original: string, copies: readonly StoredDevice[]): Promise<void> {
  const [record, desired] = [await store.device(original), await store.desiredDevice(original)];
  if (record?.moduleSet === undefined || desired === undefined) throw new Error("the device is not imported");
  const { moduleSet } = record;
  const schema = await new SchemaCache((digest) => store.documents.getText(digest)).get(moduleSet);
  const devices = copies.map(({ name, site }, index) => ({ id: `d-stored${index}`, name, site, index }));
  for (const { id, name, site } of devices) {
    const device = { ...record, id, name, host: `${name}.invalid`, port: 830, labels: { role: "leaf", site } };
    await store.putDevice({ device, actor: AUTHOR, key: id });
  }
  for (let first = 0; first < devices.length; first += 20) {
    const batch = devices.slice(first, first + 20).filter(({ index }) => !UNUSUAL.notImported.includes(index));
    const writes = batch.map(({ id, index }) => {
      const put = [...desired.items.values()].map(({ item }) => ({
        item: UNUSUAL.mtu.includes(index) ? withMtu(item, "1400") : item,
        setBy: { kind: "import" } as const,
        retained: false,
      }));
      return writesOf(id, { moduleSet, put });
    });
    const key = `copies-${first}`;
    const cause = { kind: "import", submission: key, observation: moduleSet } as const;
    const { revision } = await store.commitRevision({ body: body({ devices: writes }), key, actor: AUTHOR, cause });
    for (const { id, index } of batch) {
      const condition = conditionOf(index);
      const about = { subject: { kind: "device", id } as const, path: undefined, observation: undefined, revision };
      if (condition !== undefined) await store.recordCondition({ ...about, ...condition });
      if (UNUSUAL.mtu.includes(index)) await recordDesiredAsRead(store, id, schema);
    }
  }
}

function withMtu(item: Item, text: string): Item {
  return item.kind === "leaf" && item.path.endsWith("/mtu")
    ? { ...item, value: { kind: "plain", type: "uint16", text } }
    : item;
}

function conditionOf(index: number) {
  if (UNUSUAL.unchecked.includes(index)) return undefined;
  if (UNUSUAL.quarantined.includes(index)) {
    const message = "the connection was lost after the commit was sent, and the device has not been read since";
    return { type: "Quarantined", status: "true", reason: "Unresolved", message } as const;
  }
  return UNUSUAL.drifted.includes(index)
    ? ({ type: "InSync", status: "false", reason: "Drift", message: "2 differences" } as const)
    : ({ type: "InSync", status: "true", reason: "Checked", message: "no differences" } as const);
}
