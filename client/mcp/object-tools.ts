/** The tools that list and show Tenure's own objects. */
import type { McpServer } from "@modelcontextprotocol/server";
import { z } from "zod";
import type { ApiClient } from "../../contract/api/client.ts";
import type { PageQuery } from "../../contract/api/common.ts";
import type { DeviceView } from "../../contract/api/devices/views.ts";
import { usageError } from "../cli-error.ts";
import { planPage } from "./plan-page.ts";
import { planAnswer, submissionAnswer, withoutDigest } from "./plans.ts";
import { type Answer, addTool, name, paged, paging, selector } from "./tool.ts";

const listed = z.enum(["devices", "services", "definitions", "pools", "plans", "open-plans"]);
const shown = z.enum(["device", "service", "definition", "pool", "plan", "submission"]);

const LAST_CHECK = "The sync state is that of the last check. No device was read.";

export function addObjectTools(server: McpServer, api: ApiClient): void {
  addTool(server, "list", {
    description: "List objects with their state. Plans are listed newest first.",
    input: z.strictObject({ kind: listed, devices: selector.optional(), ...paging }),
    async run({ kind, devices, ...page }) {
      if (kind === "plans") return planPage(api, devices, page);
      return { ...paged(await list(api, kind, devices), page), unknown: [kind === "devices" && LAST_CHECK] };
    },
  });

  addTool(server, "show", {
    description:
      "Show one object. A service has its parameters, and its nodes as rows. A definition has its parameter schema. A pool has its allocations as rows. A plan has its state and outcomes, and its changes as rows.",
    input: z.strictObject({ kind: shown, name: name.describe("A name or an id."), ...paging }),
    run: ({ kind, name: id, ...page }) => show(api, kind, id, page),
  });
}

async function list(
  api: ApiClient,
  kind: Exclude<z.infer<typeof listed>, "plans">,
  devices: string | undefined,
): Promise<readonly object[]> {
  const selected = () => api.call("GET /v1/devices", { query: { selector: devices } });
  switch (kind) {
    case "devices":
      return (await selected()).map(deviceFacts);
    case "services": {
      const names = devices === undefined ? undefined : new Set((await selected()).map((each) => each.name));
      const services = await api.call("GET /v1/services");
      return services.filter(({ targets }) => names === undefined || targets.some((each) => names.has(each)));
    }
    case "open-plans": {
      const query = { device: devices, state: "open" } as const;
      return (await api.call("GET /v1/plans", { query })).map(withoutDigest).reverse();
    }
    case "definitions":
    case "pools":
      if (devices !== undefined) throw usageError(`${kind} belong to no device; leave out devices`);
      return api.call(`GET /v1/${kind}`);
  }
}

async function show(api: ApiClient, kind: z.infer<typeof shown>, id: string, page: PageQuery): Promise<Answer> {
  switch (kind) {
    case "device": {
      const device = await api.call("GET /v1/devices/:device", { params: { device: id } });
      const { services, openPlans, scope, needsImport } = device;
      const conditions = device.conditions.filter(({ internal }) => internal !== true);
      return {
        data: { ...deviceFacts(device), services, openPlans, scope, needsImport, conditions },
        unknown: [LAST_CHECK],
      };
    }
    case "service": {
      const { links, ...service } = await api.call("GET /v1/services/:service", { params: { service: id } });
      return paged(
        links.map(({ device, path, relation, absent }) => ({ device, path, relation, absent })),
        page,
        service,
      );
    }
    case "definition":
      return { data: await api.call("GET /v1/definitions/:definition", { params: { definition: id } }) };
    case "pool": {
      const { allocations, ...pool } = await api.call("GET /v1/pools/:pool", { params: { pool: id } });
      return paged(allocations, page, pool);
    }
    case "plan":
      return planAnswer(api, await api.call("GET /v1/plans/:plan", { params: { plan: id } }), page);
    case "submission":
      return submissionAnswer(api, id, page);
  }
}

/** Without the credentials reference, and without the values of variables, which an inventory may fill with secrets. */
function deviceFacts(device: DeviceView): object {
  const { labels, address, provider, profile, state, sync, attention, variables = {} } = device;
  const variableNames = Object.keys(variables);
  return { name: device.name, labels, variableNames, address, provider, profile: profile.name, state, sync, attention };
}
