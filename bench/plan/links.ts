/** What finding the links adds to the activities of a plan for one router among many. Temporal and devices are left out. */
import { join } from "node:path";
import { itemsOf } from "../../codec/items.ts";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import { loadList } from "../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { findLinkProblems } from "../../server/delivery/plans/planning/link-problems.ts";
import { planNeighbors } from "../../server/delivery/plans/planning/plan-neighbors.ts";
import { readPlanLinks } from "../../server/intent/links/plan-links.ts";
import { startClock } from "../clock.ts";
import { type BenchOptions, type Figure, type Sample, comparedFigure, medianSample, sumOf } from "../figure.ts";
import { MODELS } from "../fleet/models.ts";
import { withFolder } from "../folder.ts";
import { deviceName, deviceRecord } from "../graph/network.ts";
import { importDevices, openBenchStore } from "../graph/writes.ts";
import { valueOf } from "../model/loading.ts";
import { type Planner, createPlanner } from "./planner.ts";

const { modules } = MODELS["small-entries"];
/** The routers form a ring. Each has a link and a BGP session to those at these distances. */
const DISTANCES = [-2, -1, 1, 2];
const CUSTOMER_PORTS = 20;
const BATCH = 50;
const WARM_UP = 10;

interface Cost {
  readonly plan: Sample;
  readonly links: Sample;
}

export function linkFigures({ devices = 1000, runs }: BenchOptions): Promise<readonly Figure[]> {
  return withFolder(async (folder) => {
    const store = await openBenchStore(join(folder, "data"));
    try {
      await importRing(store, devices);
      const planner = await createPlanner(store, folder, (schema, number) => routerTree(schema, number, devices));
      const afterStart = await planCost(planner, 1, 0);
      const first: Cost[] = [];
      const later: Cost[] = [];
      for (let turn = 1; turn <= WARM_UP + 4 * runs; turn += 1) {
        // Far enough apart to have no neighbor in common.
        const router = 1 + ((turn * (DISTANCES.length + 1)) % devices);
        first.push(await planCost(planner, router, 2 * turn));
        later.push(await planCost(planner, router, 2 * turn + 1));
      }
      return [
        figureOf(`a plan among ${String(devices)} routers, against one without links`, later.slice(WARM_UP), 1.05),
        figureOf("the same, if the server has not read the router's neighbors yet", first.slice(WARM_UP)),
        figureOf("the same, as the first plan after a start", [afterStart]),
      ];
    } finally {
      await store.close();
    }
  });
}

function figureOf(name: string, costs: readonly Cost[], atMost?: number): Figure {
  const peer = medianSample(costs.map(({ plan }) => plan));
  const ours = sumOf([peer, medianSample(costs.map(({ links }) => links))]);
  return comparedFigure({ name, ours, peer, ...(atMost !== undefined && { atMost }) });
}

/** The links are found twice before the plan is stored. Storing it repeats the second search, which is subtracted. */
async function planCost(planner: Planner, router: number, turn: number): Promise<Cost> {
  const { context } = planner;
  const searches: Sample[] = [];
  const steps = await planner.plan({
    device: router,
    submission: subnetChange(router, turn),
    operations: 1,
    stateCheck: "run",
    beforeRecord: async ({ options, sections: listed, links = [] }) => {
      const request = { options, sections: await loadList(context.store, listed) };
      while (searches.length < 2) {
        const stop = startClock();
        const planLinks = await readPlanLinks(context, await loadList(context.store, links));
        await findLinkProblems(request, planLinks);
        const { header } = await planNeighbors(context, request, planLinks);
        searches.push(stop());
        if (header.neighbors?.names.length !== DISTANCES.length) throw new Error("a plan lacks a router's neighbors");
      }
    },
  });
  const [links, repeated] = searches as [Sample, Sample];
  const whole = sumOf(steps.map(([, sample]) => sample));
  return { plan: { cpu: whole.cpu - repeated.cpu, wall: whole.wall - repeated.wall }, links };
}

/** It is checked and it changes an address, so both the comparison and the check need the links. */
function subnetChange(router: number, turn: number): object {
  const name = `subnet-${String(turn)}`;
  const port = `/interfaces/interface[name=customer0]/subinterfaces/subinterface[index=0]`;
  const path = `${port}/ipv4/addresses/address[ip=${customerAddress(router, 0)}]/config/prefix-length`;
  const documents = [
    { kind: "definition", name, version: "1", rules: [{ path, value: 29 }] },
    { kind: "service", name, definition: name, targets: [deviceName(router)] },
  ];
  const text = documents.map((each) => JSON.stringify(each)).join("\n---\n");
  return { format: "tenure-submission/1", files: [{ name: "bench.yaml", text }] };
}

async function importRing(store: GraphStore, devices: number): Promise<void> {
  const schema = valueOf(compileYang(modules, { implement: "all", features: "all" }));
  const stored = [];
  for (const { name, text } of modules) {
    const digest = await store.documents.put(text);
    stored.push({ name: name.replace(".yang", ""), role: "implement", features: [], text: digest });
  }
  const moduleSet = await store.documents.put(canonicalJson({ format: "tenure-module-set/1", modules: stored }));
  for (let first = 1; first <= devices; first += BATCH) {
    const batch = Array.from({ length: Math.min(BATCH, devices + 1 - first) }, (_, index) => first + index);
    for (const number of batch) {
      const device = { ...deviceRecord(number), moduleSet };
      await store.putDevice({ device, actor: "bench", key: `add ${device.id}` });
    }
    await importDevices(store, batch, (number) => itemsOf(routerTree(schema, number, devices)), { schema, moduleSet });
  }
}

function routerTree(schema: Schema, router: number, devices: number): DataTree {
  const links = DISTANCES.map((distance) => linkOf(router, distance, devices));
  const ports = [
    ...links.map(({ own }, at) => portXml(`core${String(at)}`, own, 31)),
    ...Array.from({ length: CUSTOMER_PORTS }, (_, at) =>
      portXml(`customer${String(at)}`, customerAddress(router, at), 28),
    ),
  ];
  const peers = links.map(
    ({ other }) =>
      `<neighbor><neighbor-address>${other}</neighbor-address><config><peer-as>64500</peer-as></config></neighbor>`,
  );
  const xml = `<interfaces xmlns="urn:tenure:lab:openconfig-interfaces">${ports.join("")}</interfaces>
    <network-instances xmlns="urn:tenure:lab:openconfig-network-instance"><network-instance><name>default</name><protocols>
    <protocol><identifier>BGP</identifier><name>BGP</name><bgp><global><config><as>64500</as></config></global>
    <neighbors>${peers.join("")}</neighbors></bgp></protocol></protocols></network-instance></network-instances>`;
  const options = { source: "router", unknown: "error", nodes: "config", defaultsMode: "explicit" } as const;
  return valueOf(
    dataFromXmlText(schema, `<data xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">${xml}</data>`, options),
  );
}

/** A link takes its number from the router at which it starts. */
function linkOf(router: number, distance: number, devices: number): Readonly<Record<"own" | "other", string>> {
  const start = (router + Math.min(distance, 0) + devices) % devices;
  const subnet = 2 * (2 * start + Math.abs(distance) - 1);
  const side = distance > 0 ? 0 : 1;
  return { own: addressAt(10, subnet + side), other: addressAt(10, subnet + 1 - side) };
}

function customerAddress(router: number, port: number): string {
  return addressAt(100, 16 * (router * CUSTOMER_PORTS + port) + 1);
}

function addressAt(network: number, host: number): string {
  return [network, (host >> 16) & 255, (host >> 8) & 255, host & 255].join(".");
}

function portXml(name: string, ip: string, length: number): string {
  return `<interface><name>${name}</name><config><name>${name}</name><mtu>1500</mtu></config><subinterfaces><subinterface>
    <index>0</index><ipv4><addresses><address><ip>${ip}</ip><config><prefix-length>${String(length)}</prefix-length></config>
    </address></addresses></ipv4></subinterface></subinterfaces></interface>`;
}
