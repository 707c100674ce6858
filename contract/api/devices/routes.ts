import { z } from "zod";
import { startedRun, startedSubmission, waitQuery } from "../common.ts";
import type { RouteTable } from "../route.ts";
import { deviceRun } from "../system/runs.ts";
import * as requests from "./requests.ts";
import { answerView } from "./run-results.ts";
import * as views from "./views.ts";
import { driftWatchStatus, watchView } from "./watches.ts";
import { stateDiff, stateSnapshot } from "../../../plan/state/state-schema.ts";

const devices = z.array(views.deviceView);

const stateChange = {
  role: "operator",
  description: "Replies with one device for a name or id, and with a list for a selector.",
  reply: z.union([views.deviceView, devices]),
} as const;

export const deviceRoutes = {
  "GET /v1/devices": { role: "viewer", summary: "List devices", query: requests.selectorQuery, reply: devices },
  "GET /v1/devices/:device": { role: "viewer", summary: "Get a device", reply: views.deviceDetail },
  "POST /v1/devices": {
    role: "admin",
    summary: "Add a device",
    body: requests.addDeviceRequest,
    status: 202,
    reply: views.startedDevice,
  },
  "POST /v1/devices/:device/settings": {
    role: "admin",
    summary: "Change the connection settings of a device",
    body: requests.setDeviceRequest,
    status: 202,
    reply: views.startedDevice,
  },
  "POST /v1/devices/:device/metadata": {
    role: "operator",
    scope: "metadata",
    summary: "Set the labels and variables of a device",
    body: requests.metadataRequest,
    reply: devices,
  },
  "POST /v1/devices/:device/name": {
    role: "admin",
    summary: "Rename a device",
    body: requests.renameRequest,
    reply: views.deviceView,
  },
  "POST /v1/devices/:device/pause": { ...stateChange, scope: "device", summary: "Pause writes to a device" },
  "POST /v1/devices/:device/resume": { ...stateChange, scope: "device", summary: "Resume writes to a device" },
  "DELETE /v1/devices/:device": {
    role: "admin",
    summary: "Remove a device from the inventory",
    reply: views.deviceView,
  },
  "POST /v1/devices/:device/resolve": {
    role: "operator",
    scope: "device",
    summary: "Recover or release a quarantined device",
    body: requests.resolveRequest,
    reply: views.resolveReply,
  },
  "POST /v1/devices/:device/save": {
    role: "operator",
    scope: "device",
    summary: "Save the running configuration of a device",
    reply: views.saveReply,
  },
  "POST /v1/devices/:device/test": {
    role: "operator",
    scope: "device",
    summary: "Plan a test of commit, rollback and save on a device",
    body: requests.deviceTestRequest,
    status: 202,
    reply: startedSubmission,
  },
  "GET /v1/device-tests": {
    role: "viewer",
    summary: "Group devices by the test that covers them, or would",
    query: requests.selectorQuery,
    reply: z.array(views.testGroup),
  },
  "GET /v1/plans/:plan/walk-report": {
    role: "viewer",
    summary: "Get the report of a device test's walk, without secrets",
    reply: views.deviceWalkReport,
  },
  "POST /v1/traces": {
    role: "operator",
    summary: "Start to trace the sessions of devices",
    body: requests.traceRequest,
    reply: z.object({ trace: z.string() }),
  },
  "DELETE /v1/traces/:trace": { role: "operator", summary: "End a trace, and get it", reply: views.deviceTrace },
  "GET /v1/devices/:device/trace": {
    role: "operator",
    summary: "Get the latest traced sessions of a device",
    reply: views.deviceTrace,
  },
  "POST /v1/probes": {
    role: "admin",
    summary: "Test the connection to a device",
    body: requests.probeRequest,
    status: 202,
    reply: views.startedProbe,
  },
  "GET /v1/probes/:probe": { role: "viewer", summary: "Get the report of a probe", reply: views.probeReport },
  "POST /v1/fingerprints": {
    role: "admin",
    summary: "Read the host key or TLS certificate of a new device, without logging in",
    description: "It takes the body of POST /v1/devices, and refuses a name or address that is taken.",
    body: requests.addDeviceRequest,
    status: 202,
    reply: views.startedProbe,
  },
  "GET /v1/fingerprints/:probe": {
    role: "admin",
    summary: "Get the fingerprint that a device presented",
    reply: views.fingerprint,
  },
  "GET /v1/device-options": {
    role: "admin",
    summary: "List the credentials, providers and profiles that a new device may have",
    reply: views.deviceOptions,
  },
  "POST /v1/inventory": {
    role: "admin",
    summary: "Add and update devices by name",
    body: requests.inventoryRequest,
    reply: views.inventoryReply,
  },
  "POST /v1/imports": {
    role: "operator",
    scope: "devices",
    summary: "Import the running configuration of devices",
    body: requests.importRequest,
    status: 202,
    reply: startedRun,
  },
  "POST /v1/drift-checks": {
    role: "operator",
    scope: "devices",
    summary: "Check devices for drift",
    body: requests.driftRequest,
    status: 202,
    reply: startedRun,
  },
  "POST /v1/state-reads": {
    role: "operator",
    scope: "devices",
    summary: "Read the status of interfaces and BGP sessions, or operational data at a path",
    body: requests.stateRequest,
    status: 202,
    reply: startedRun,
  },
  "POST /v1/state-snapshots": {
    role: "operator",
    scope: "devices",
    forAgents: true,
    summary: "Read the state tables of devices",
    body: requests.snapshotRequest,
    status: 202,
    reply: startedRun.extend({ snapshot: z.string() }),
  },
  "GET /v1/state-snapshots/:snapshot": {
    role: "viewer",
    summary: "Get a snapshot of state tables",
    description:
      "The id may also be a digest from the `state` of a plan's outcome. While it is being read, the reply is 409.",
    query: waitQuery,
    reply: stateSnapshot,
  },
  "GET /v1/state-diffs": {
    role: "viewer",
    summary: "Compare two snapshots of state tables",
    query: waitQuery.extend({ from: z.string().min(1), to: z.string().min(1) }),
    reply: stateDiff,
  },
  // Not for agents: an answer's secrets are found by their look, and its text is written by whoever can reach the device.
  "POST /v1/execs": {
    role: "operator",
    scope: "devices",
    summary: "Run a read-only command or a ping on CLI devices",
    body: requests.execRequest,
    status: 202,
    reply: startedRun,
  },
  "GET /v1/answers/:answer": { role: "viewer", summary: "Get an answer to a read-only command", reply: answerView },
  "GET /v1/runs/:kind/:id": {
    role: "viewer",
    summary: "Get the state of a run",
    description: "The request that starts a run replies with `run`, which is `KIND/ID`.",
    query: waitQuery,
    reply: deviceRun,
  },
  "GET /v1/drift-watches": {
    role: "viewer",
    summary: "Get the state of drift watches and their devices",
    reply: driftWatchStatus,
  },
  "POST /v1/drift-watches": {
    role: "operator",
    scope: "watch",
    summary: "Start a drift watch, or replace the one of that name",
    body: requests.watchRequest,
    reply: watchView,
  },
  "DELETE /v1/drift-watches/:name": {
    role: "operator",
    scope: "watch",
    summary: "Stop a drift watch",
    reply: watchView,
  },
} as const satisfies RouteTable;
