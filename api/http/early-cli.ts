/**
 * Recognises planning requests that may come from the CLI of 0.4.0. The CLIs up to 0.11.3 do not name their release.
 * Their headers tell them from other programs, and only some request bodies tell them from each other.
 */
import type { IncomingHttpHeaders } from "node:http";
import { ACTOR_HEADER, AGENT_HEADER } from "../../contract/api/protocol.ts";
import type { Endpoint } from "../../contract/api/routes.ts";
import type { EarlierCli, PlanReader } from "../../contract/plan-reader.ts";

/** The members of planning requests that depend on the CLI's release. */
interface PlanningBody {
  readonly repair?: unknown;
  readonly unmatchedLines?: unknown;
  readonly allTargets?: unknown;
  readonly directories?: unknown;
  readonly services?: unknown;
  readonly checkout?: { readonly commits?: unknown };
}

type FormatOf = (body: PlanningBody) => PlanReader["earlyFormat"];

const sameInAllReleases: FormatOf = () => "preferred";
/** Later CLIs send `repair` with a directory, with `allTargets`, and with a request that names no service. */
const put: FormatOf = ({ directories, allTargets }) =>
  (directories ?? allTargets) === undefined ? "preferred" : "required";
const refresh: FormatOf = ({ services, allTargets }) =>
  services === undefined || allTargets !== undefined ? "required" : "preferred";
const ciJob: FormatOf = ({ checkout }) => (checkout?.commits === undefined ? "required" : undefined);

/** The routes by which the CLI of 0.4.0 makes a plan for devices and then reads it. */
const PLANNING_ROUTES: Partial<Record<Endpoint, FormatOf>> = {
  "POST /v1/services": put,
  "POST /v1/service-refreshes": refresh,
  "POST /v1/definitions/:definition/upgrade": refresh,
  "POST /v1/ci/plan": ciJob,
  "POST /v1/ci/apply": ciJob,
  "POST /v1/services/:service/removal": sameInAllReleases,
  "POST /v1/definitions/:definition/removal": sameInAllReleases,
  "POST /v1/edits": sameInAllReleases,
  "POST /v1/rollbacks": sameInAllReleases,
  "POST /v1/decommissions": sameInAllReleases,
  "POST /v1/devices/:device/test": sameInAllReleases,
  "POST /v1/plans": sameInAllReleases,
  "POST /v1/plans/:plan/refresh": sameInAllReleases,
  "POST /v1/plans/:plan/revert": sameInAllReleases,
};

const FORMAT_OF_RELEASE = { "0.4.0": "required", "0.11.3": undefined } as const;

/** Adds `earlyFormat` to the validated body of such a request. Any other body is returned as it is. */
export function withPlanReader(
  endpoint: Endpoint,
  headers: IncomingHttpHeaders,
  validated: unknown,
  assumed: EarlierCli | undefined,
): unknown {
  const formatOf = PLANNING_ROUTES[endpoint];
  if (formatOf === undefined || !isUnnamed(headers) || AGENT_HEADER in headers) return validated;
  const body = validated as PlanningBody;
  const hasLaterField = body.repair !== undefined || body.unmatchedLines !== undefined;
  if (hasLaterField) return body;
  const format = formatOf(body);
  const earlyFormat = format === "preferred" && assumed !== undefined ? FORMAT_OF_RELEASE[assumed] : format;
  return { ...body, earlyFormat };
}

/** Whether the request is from a CLI, or its MCP server, of a release before 0.`minor`. `minor` is at least 12. */
export function isCliBefore(minor: number, headers: IncomingHttpHeaders): boolean {
  const named = /^tenure\/0\.(\d+)\./u.exec(headers["user-agent"] ?? "")?.[1];
  return named === undefined ? isUnnamed(headers) : Number(named) < minor;
}

/** Later CLIs, browsers, curl and the common HTTP libraries send `User-Agent`. */
function isUnnamed(headers: IncomingHttpHeaders): boolean {
  return ACTOR_HEADER in headers && !["user-agent", "accept"].some((name) => name in headers);
}
