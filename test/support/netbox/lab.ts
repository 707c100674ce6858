/** A site with two switches in NetBox or its mock, behind a proxy with which a test watches and disturbs requests. */
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { peerPath } from "../peer-folder.ts";
import { type NetboxAccess, type Row, listen, startMockNetbox } from "./mock.ts";

const RUNNING = peerPath("netbox", "running.json");
/** NetBox's web server closes an idle connection after two seconds, before Node does. */
const NO_REUSE = { connection: "close" };

/** Defined while `scripts/start-netbox` runs. */
export const realNetbox = existsSync(RUNNING) ? (JSON.parse(readFileSync(RUNNING, "utf8")) as NetboxAccess) : undefined;

export const SECRETS = { community: "c0mmunity-in-context", tacacs: "tacacs-in-context", enable: "enable-in-a-field" };

/** A real NetBox keeps the objects of earlier runs. */
export const unique = (prefix: string): string => `${prefix}-${randomBytes(4).toString("hex")}`;

export interface Tap {
  readonly requests: string[];
  /** Runs before a request is passed on. If it returns true, the request is not passed on. */
  before: ((url: URL, response: ServerResponse) => unknown) | undefined;
  rewrite:
    | ((url: URL, reply: { count: number; next: unknown; results: Record<string, unknown>[] }) => void)
    | undefined;
}

export type NetboxLab = Awaited<ReturnType<typeof startNetboxLab>>;

/** Without `real`, on a mock. */
export async function startNetboxLab(real: NetboxAccess | undefined, slug = unique("lab")) {
  const netbox = real === undefined ? await startMockNetbox() : { ...real, close: () => Promise.resolve() };
  async function call(method: string, path: string, body?: object): Promise<Row> {
    const scheme = netbox.writeToken.startsWith("nbt_") ? "Bearer" : "Token";
    const headers = {
      ...NO_REUSE,
      authorization: `${scheme} ${netbox.writeToken}`,
      "content-type": "application/json",
    };
    const response = await fetch(`${netbox.url}/api/${path}`, {
      method,
      headers,
      body: body ? JSON.stringify(body) : null,
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${text}`);
    return JSON.parse(text || "{}") as Row;
  }
  const created: string[] = [];
  const api = {
    get: (path: string) => call("GET", path),
    post: (path: string, body: object) => call("POST", path, body),
    async create(table: string, body: object): Promise<number> {
      const { id } = await call("POST", `${table}/`, body);
      // These would affect later runs.
      if (/webhooks|event-rules/u.test(table)) created.unshift(`${table}/${String(id)}/`);
      return id;
    },
    update: (table: string, id: number, body: object) => call("PATCH", `${table}/${String(id)}/`, body),
    remove: (table: string, id: number) => call("DELETE", `${table}/${String(id)}/`),
  };
  const tap: Tap = { requests: [], before: undefined, rewrite: undefined };
  const proxy = await listen(async ({ method = "", url: path = "", headers: { authorization = "" } }, response) => {
    const url = new URL(path, netbox.url);
    tap.requests.push(`${method} ${path}`);
    if ((await tap.before?.(url, response)) === true) return;
    const reply = await fetch(url, { method, headers: { ...NO_REUSE, authorization } });
    const body = (await reply.json()) as Parameters<NonNullable<Tap["rewrite"]>>[1];
    tap.rewrite?.(url, body);
    response.writeHead(reply.status, { "content-type": "application/json" }).end(JSON.stringify(body));
  });
  const folder = await mkdtemp(join(tmpdir(), "tenure-netbox-lab-"));
  async function secretFile(name: string, text: string): Promise<string> {
    await writeFile(join(folder, name), text, { mode: 0o600 });
    return `file:${join(folder, name)}`;
  }
  return {
    ...api,
    tap,
    secretFile,
    ids: await seed(api, slug),
    /** For `sources` in `config.yaml`. */
    source: {
      name: "netbox",
      url: proxy.url,
      token: await secretFile("token", netbox.readToken),
      filters: { site: slug },
    },
    async close(): Promise<void> {
      for (const path of created) await call("DELETE", path);
      await Promise.all([proxy.close(), netbox.close(), rm(folder, { recursive: true })]);
    },
  };
}

interface Api {
  get(path: string): Promise<Row>;
  create(table: string, body: object): Promise<number>;
  update(table: string, id: number, body: object): Promise<unknown>;
}

async function seed(api: Api, slug: string) {
  async function shared(table: string, key: "slug" | "name", name: string, more: object = {}): Promise<number> {
    const [found] = (await api.get(`${table}/?${key}=${name}`))["results"] as readonly Row[];
    return found?.id ?? api.create(table, { name, slug: name, ...more });
  }
  const site = await api.create("dcim/sites", { name: slug, slug });
  const manufacturer = await shared("dcim/manufacturers", "slug", "acme");
  const common = {
    site,
    device_type: await shared("dcim/device-types", "slug", "x1", { model: "X1", manufacturer }),
    role: await shared("dcim/device-roles", "slug", "access-switch"),
  };
  for (const name of ["enable_password", "contract"])
    await shared("extras/custom-fields", "name", name, { type: "text", object_types: ["dcim.device"] });
  const sw1 = await api.create("dcim/devices", {
    ...common,
    name: "sw1",
    platform: await shared("dcim/platforms", "slug", "demo-os"),
    tags: [await shared("extras/tags", "slug", "managed")],
    custom_fields: { enable_password: SECRETS.enable, contract: "C-17" },
    local_context_data: {
      ntp: ["192.0.2.123"],
      snmp: { community: SECRETS.community, contact: "noc" },
      tacacs: [{ host: "192.0.2.49", key: SECRETS.tacacs }],
    },
  });
  const sw2 = await api.create("dcim/devices", { ...common, name: "sw2", status: "planned" });
  const vlan = (vid: number, name: string): Promise<number> => api.create("ipam/vlans", { site, vid, name });
  const vlans = { office: await vlan(10, "office"), guests: await vlan(20, "guests"), voice: await vlan(30, "voice") };
  const port = (device: number, name: string, more: object = {}): Promise<number> =>
    api.create("dcim/interfaces", { device, name, type: "1000base-t", ...more });
  const lag = await port(sw1, "ae0", { type: "lag" });
  const eth0 = await port(sw1, "eth0", { mode: "access", untagged_vlan: vlans.office, description: "desk <b>1</b>" });
  const eth1 = await port(sw1, "eth1", { mode: "tagged", tagged_vlans: [vlans.office, vlans.guests], lag, mtu: 9000 });
  const ends = [eth1, await port(sw2, "eth1")].map((id) => [{ object_type: "dcim.interface", object_id: id }]);
  await api.create("dcim/cables", { a_terminations: ends[0], b_terminations: ends[1] });
  const assigned = {
    assigned_object_type: "dcim.interface",
    assigned_object_id: await port(sw1, "mgmt", { mgmt_only: true }),
  };
  const vrf = await api.create("ipam/vrfs", { name: slug });
  const address = await api.create("ipam/ip-addresses", { address: "127.0.0.1/8", vrf, ...assigned });
  await api.update("dcim/devices", sw1, { primary_ip4: address });
  return { common, sw1, sw2, eth0, eth1, vlans, address };
}
