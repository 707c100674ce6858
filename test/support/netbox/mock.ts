/** The part of NetBox's REST API that the tests use. `test/integration/sources/netbox-contract.test.ts` compares it with NetBox. */
import { createHmac } from "node:crypto";
import { type IncomingMessage, type ServerResponse, createServer } from "node:http";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { END_TABLES, type End, trace } from "./cables.ts";

export interface NetboxAccess {
  readonly url: string;
  readonly readToken: string;
  readonly writeToken: string;
}

export type Row = { readonly id: number } & Readonly<Record<string, unknown>>;
type Fields = Record<string, unknown>;

const TOKENS = { readToken: "nbt_reader.mock", writeToken: "nbt_writer.mock" };

export async function listen(
  handle: (request: IncomingMessage, response: ServerResponse) => Promise<void>,
): Promise<{ readonly url: string; readonly close: () => Promise<void> }> {
  const server = createServer((request, response) => void handle(request, response).catch(() => response.destroy()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`,
    async close() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
}

export async function startMockNetbox(): Promise<NetboxAccess & { readonly close: () => Promise<void> }> {
  const tables = new Tables();
  const server = await listen(async (request, response) => {
    const url = new URL(request.url ?? "", server.url);
    const [, table = "", id] = /^\/api\/(\w+\/[\w-]+)\/(?:(\d+)\/)?$/u.exec(url.pathname) ?? [];
    const send = (status: number, body?: object): void =>
      void response.writeHead(status, { "content-type": "application/json" }).end(body && JSON.stringify(body));
    const allowed = request.method === "GET" ? Object.values(TOKENS) : [TOKENS.writeToken];
    const user = /^Bearer nbt_(.+)\.limited$/u.exec(request.headers.authorization ?? "")?.[1];
    if (user !== undefined && request.method === "GET") {
      const mayView = tables.permission(user, table);
      if (mayView === undefined) send(403, { detail: "You do not have permission to perform this action." });
      else send(200, tables.list(table, url, mayView));
    } else if (url.pathname === "/api/users/tokens/provision/") {
      send(201, { key: JSON.parse(await text(request)).username, token: "limited" });
    } else if (!allowed.some((token) => request.headers.authorization === `Bearer ${token}`)) {
      send(403, { detail: "Invalid v2 token" });
    } else if (request.method === "GET") send(200, tables.list(table, url));
    else if (request.method === "DELETE") {
      tables.remove(table, Number(id));
      send(204);
    } else {
      send(id === undefined ? 201 : 200, tables.put(table, id, JSON.parse(await text(request)) as Fields));
      if (table === "dcim/interfaces" && id !== undefined) await tables.sendWebhooks();
    }
  });
  return { ...server, ...TOKENS };
}

class Tables {
  readonly #rows = new Map<string, Row>();
  #lastId = 0;

  put(table: string, given: string | undefined, fields: Fields): Row {
    const id = given === undefined ? ++this.#lastId : Number(given);
    const row = { ...this.#rows.get(`${table}/${String(id)}`), ...fields, id };
    this.#rows.set(`${table}/${String(id)}`, row);
    return row;
  }

  remove(table: string, id: number): void {
    this.#rows.delete(`${table}/${String(id)}`);
  }

  /** Undefined if the user may not view the table. */
  permission(username: string, table: string): ((row: Row) => boolean) | undefined {
    const user = this.#all("users/users").find((row) => row["username"] === username);
    const plural = table.replace("/", ".").replace("-", "");
    const found = this.#all("users/permissions").find(
      (row) => String(row["users"]) === String(user?.id) && plural.startsWith(String(row["object_types"])),
    );
    return found && (({ id }) => (found["constraints"] as { id__in: number[] } | null)?.id__in.includes(id) ?? true);
  }

  list(table: string, url: URL, mayView: (row: Row) => boolean = () => true): object {
    const query = url.searchParams;
    const allows = (name: string, value: unknown): boolean =>
      !query.has(name) || query.getAll(name).includes(String(value));
    const found = this.#all(table).filter((row) => {
      const device = row["device"] ?? this.#get("dcim/interfaces", row["assigned_object_id"])?.["device"];
      const site = this.#get("dcim/sites", row["site"])?.["slug"];
      const isNamed = allows("name", row["name"]) && allows("slug", row["slug"]);
      const availableOn = this.#get("dcim/devices", query.get("available_on_device"));
      return (
        mayView(row) &&
        row.id > Number(query.get("id__gt")) &&
        isNamed &&
        allows("id", row.id) &&
        allows("site", site) &&
        allows("device_id", device) &&
        allows("virtual_chassis_id", row["virtual_chassis"]) &&
        (availableOn === undefined || [undefined, availableOn["site"]].includes(row["site"]))
      );
    });
    if (query.get("ordering") === "-id") found.reverse();
    const limit = Number(query.get("limit") ?? 50);
    const fields = query.get("fields")?.split(",");
    const results = found
      .slice(0, limit)
      .map((row) =>
        Object.fromEntries(Object.entries(this.#render(table, row)).filter(([name]) => fields?.includes(name) ?? true)),
      );
    return {
      count: found.length,
      next: found.length > limit ? `${url.href}&offset=${String(limit)}` : null,
      previous: null,
      results,
    };
  }

  async sendWebhooks(): Promise<void> {
    const body = '{"event": "updated", "object_type": "dcim.interface"}';
    for (const rule of this.#all("extras/event-rules")) {
      const hook = this.#get("extras/webhooks", rule["action_object_id"]);
      const signature = createHmac("sha512", String(hook?.["secret"])).update(body).digest("hex");
      const headers = { "content-type": "application/json", "x-hook-signature": signature };
      await fetch(String(hook?.["payload_url"]), { method: "POST", headers, body });
    }
  }

  #all(table: string): Row[] {
    return [...this.#rows].flatMap(([key, row]) => (key.startsWith(`${table}/`) ? [row] : []));
  }

  #get(table: string, id: unknown): Row | undefined {
    return this.#rows.get(`${table}/${String(id)}`);
  }

  #brief(table: string, id: unknown, ...names: readonly string[]): Fields | null {
    const row = this.#get(table, id);
    return row === undefined ? null : Object.fromEntries(["id", ...names].map((name) => [name, row[name] ?? null]));
  }

  #count(table: string, field: string, id: number): number {
    return this.#all(table).filter((row) => row[field] === id).length;
  }

  #port(id: unknown): Fields {
    return this.#end({ object_type: "dcim.interface", object_id: id });
  }

  #end({ object_type: type, object_id: id }: End): Fields {
    const row = this.#get(END_TABLES[type]!, id);
    const device = this.#brief("dcim/devices", row?.["device"], "name") ?? undefined;
    return {
      id,
      name: row?.["name"],
      device,
      circuit: this.#brief("circuits/circuits", row?.["circuit"], "cid") ?? undefined,
    };
  }

  #chassis(id: unknown): Fields | null {
    const row = this.#get("dcim/virtual-chassis", id);
    if (row === undefined) return null;
    const master = this.#brief("dcim/devices", row["master"], "name");
    return { ...row, master, member_count: this.#count("dcim/devices", "virtual_chassis", row.id) };
  }

  #render(table: string, row: Row): Fields {
    const choice = (name: string, fallback?: string): Fields | null => {
      const value = row[name] ?? fallback;
      return value === undefined ? null : { value };
    };
    const each = (name: string): readonly unknown[] => (row[name] ?? []) as readonly unknown[];
    const tags = each("tags").map((id) => this.#brief("extras/tags", id, "slug"));
    const vlan = (id: unknown): Fields | null => this.#brief("ipam/vlans", id, "vid", "name");
    if (table === "ipam/ip-addresses")
      return {
        ...row,
        status: choice("status", "active"),
        role: choice("role"),
        assigned_object: this.#port(row["assigned_object_id"]),
      };
    if (table === "dcim/interfaces") {
      const path = trace((name) => this.#all(name), { object_type: "dcim.interface", object_id: row.id });
      return {
        ...{
          enabled: true,
          mgmt_only: false,
          description: "",
          mtu: null,
          speed: null,
          parent: null,
          vrf: null,
          custom_fields: {},
        },
        ...row,
        ...this.#port(row.id),
        type: choice("type"),
        mode: choice("mode"),
        untagged_vlan: vlan(row["untagged_vlan"]),
        tagged_vlans: each("tagged_vlans").map(vlan),
        lag: this.#brief(table, row["lag"], "name"),
        qinq_svlan: vlan(row["qinq_svlan"]) ?? undefined,
        count_ipaddresses: this.#count("ipam/ip-addresses", "assigned_object_id", row.id),
        link_peers: path ? [this.#end(path.near)] : [],
        connected_endpoints: path?.far ? [this.#end(path.far)] : null,
        connected_endpoints_type: path?.far?.object_type ?? null,
        connected_endpoints_reachable: path?.isActive ?? false,
        tags,
      };
    }
    if (table !== "dcim/devices") return row;
    const manufacturer = this.#brief(
      "dcim/manufacturers",
      this.#get("dcim/device-types", row["device_type"])?.["manufacturer"],
      "slug",
    );
    const address = this.#brief("ipam/ip-addresses", row["primary_ip4"], "address");
    return {
      ...{
        serial: "",
        tenant: null,
        location: null,
        rack: null,
        cluster: null,
        vc_position: null,
        primary_ip6: null,
        oob_ip: null,
      },
      ...row,
      status: choice("status", "active"),
      site: this.#brief("dcim/sites", row["site"], "slug"),
      role: this.#brief("dcim/device-roles", row["role"], "slug"),
      platform: this.#brief("dcim/platforms", row["platform"], "slug"),
      device_type: { ...this.#brief("dcim/device-types", row["device_type"], "slug"), manufacturer },
      virtual_chassis: this.#chassis(row["virtual_chassis"]),
      interface_count: this.#count("dcim/interfaces", "device", row.id),
      primary_ip: address,
      primary_ip4: address,
      config_context: row["local_context_data"] ?? {},
      custom_fields: {
        ...Object.fromEntries(this.#all("extras/custom-fields").map(({ name }) => [String(name), null])),
        ...(row["custom_fields"] as Fields | undefined),
      },
      tags,
    };
  }
}
