import { z } from "zod";
import { changeOptions } from "../changes/requests.ts";
import { pageQuery, pageShape, startedRun, startedSubmission } from "../common.ts";
import { selectorQuery } from "../devices/requests.ts";
import { revisionQuery } from "../history/requests.ts";
import type { RouteTable } from "../route.ts";
import {
  definitionQuery,
  discoveryQuery,
  discoveryRequest,
  exportServicesRequest,
  graphQuery,
  putServicesRequest,
  refreshServicesRequest,
  removeServiceRequest,
  serviceFormQuery,
  upgradeServicesRequest,
} from "./requests.ts";
import {
  coverageView,
  definitionDetail,
  definitionView,
  deviceDiscovery,
  serviceDetail,
  serviceExport,
  serviceForm,
  serviceNode,
  serviceNodeGroup,
  serviceView,
} from "./views.ts";

export const serviceRoutes = {
  "GET /v1/services": { role: "viewer", summary: "List services", query: revisionQuery, reply: z.array(serviceView) },
  "GET /v1/services/:service": { role: "viewer", summary: "Get a service", query: revisionQuery, reply: serviceDetail },
  "GET /v1/services/:service/graph": {
    role: "viewer",
    summary: "List the nodes that a service owns or depends on, and the services that share them",
    query: graphQuery,
    reply: z.object({ ...pageShape, rows: z.array(serviceNode) }).meta({ id: "ServiceNodePage" }),
  },
  "GET /v1/services/:service/node-groups": {
    role: "viewer",
    summary: "List a service's nodes, grouped where they differ only in list keys and devices",
    query: pageQuery,
    reply: z.object({ ...pageShape, rows: z.array(serviceNodeGroup) }).meta({ id: "ServiceNodeGroupPage" }),
  },
  "GET /v1/service-form": {
    role: "viewer",
    summary: "Get the parameter schema and the document for creating or editing an instance",
    query: serviceFormQuery,
    reply: serviceForm,
  },
  "POST /v1/services": {
    role: "operator",
    scope: "compiled",
    summary: "Submit service definitions and instances",
    body: putServicesRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/services/:service/removal": {
    role: "operator",
    scope: "service",
    summary: "Plan the removal of a service",
    body: removeServiceRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/services/:service/pause": {
    role: "operator",
    scope: "service",
    summary: "Pause a service",
    reply: serviceView,
  },
  "POST /v1/services/:service/resume": {
    role: "operator",
    scope: "service",
    summary: "Resume a service",
    reply: serviceView,
  },
  "POST /v1/service-refreshes": {
    role: "operator",
    scope: "compiled",
    summary: "Compile stored services again with their present inputs",
    body: refreshServicesRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/definitions/:definition/upgrade": {
    role: "operator",
    scope: "compiled",
    summary: "Move the instances of a definition to another version",
    body: upgradeServicesRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/service-exports": {
    role: "operator",
    scope: "services",
    summary: "Get services and the documents that they use as YAML files",
    body: exportServicesRequest,
    reply: serviceExport,
  },
  "GET /v1/coverage": {
    role: "viewer",
    summary: "Count owned, unowned and unmanaged nodes by device and area",
    query: selectorQuery,
    reply: coverageView,
  },
  "GET /v1/devices/:device/discovery": {
    role: "viewer",
    summary: "Find the service documents that describe a device's desired configuration and change nothing",
    description: "It does the work within the request. For a large device, use POST /v1/discoveries.",
    query: discoveryQuery,
    reply: deviceDiscovery,
  },
  "POST /v1/discoveries": {
    role: "viewer",
    forAgents: true,
    summary: "Start a run that finds the service documents of devices",
    body: discoveryRequest,
    status: 202,
    reply: startedRun,
  },
  "GET /v1/discoveries/:findings": {
    role: "viewer",
    summary: "Get the findings of such a run on one device",
    reply: deviceDiscovery,
  },
  "GET /v1/definitions": {
    role: "viewer",
    summary: "List service definitions",
    query: revisionQuery,
    reply: z.array(definitionView),
  },
  "GET /v1/definitions/:definition": {
    role: "viewer",
    summary: "Get a service definition",
    query: definitionQuery,
    reply: definitionDetail,
  },
  "POST /v1/definitions/:definition/removal": {
    role: "operator",
    summary: "Remove an unused definition, vendor document or pool, or a compliance rule",
    body: changeOptions.pick({ mode: true, title: true, comment: true, at: true, until: true }),
    status: 202,
    reply: startedSubmission,
  },
} as const satisfies RouteTable;
