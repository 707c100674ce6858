/** The declaration of a route. Authorization, validation, handler types, the clients and OpenAPI derive from it. */
import type { z } from "zod";
import type { Role } from "./protocol.ts";

/**
 * Where the devices of a request are found, all of which a scoped role must cover.
 * - `device`: the path's device or selector. `metadata` also protects labels.
 * - `devices`: the body's `devices`, or else the targets of its `service`. A request for all devices is refused.
 * - `service`, `services`: the targets of the path's service, or of the body's `services`.
 * - `plan`: everything that the path's plan changes.
 * - `watch`: the body's `devices`, and those of the watch that is replaced or stopped.
 * - `compiled`: the handler only calls `startChange`, whose proposal is checked. That check follows the others too.
 * - `filtered`: the handler changes nothing, and leaves out what the scope does not cover.
 */
export type RouteScope =
  "device" | "metadata" | "devices" | "service" | "services" | "plan" | "watch" | "compiled" | "filtered";

export interface RouteDeclaration {
  /** With a list, any one of the roles is enough. `public` needs no credential, `worker` the workers' credential. */
  readonly role: Role | readonly Role[] | "worker" | "public";
  /** Absent: a role that is limited to a selector is not enough. */
  readonly scope?: RouteScope;
  /** An agent may call it. Other routes refuse agents unless their method is GET. */
  readonly forAgents?: true;
  /** It compiles files without `startChange`, so `auth.secretRefs` could not limit the session of a local sign-in link. */
  readonly notForLinks?: true;
  readonly summary: string;
  readonly description?: string;
  readonly query?: z.ZodType;
  readonly body?: z.ZodType;
  /** The status of a successful reply; 200 by default. */
  readonly status?: number;
  /** The JSON body of a successful reply. */
  readonly reply?: z.ZodType;
  /** In place of `reply`: the media types of a text that is sent as it is. The first is the default. */
  readonly media?: readonly string[];
}

/** By method and path, such as `GET /v1/plans/:plan`. */
export type RouteTable = Readonly<Record<`${"GET" | "POST" | "PUT" | "DELETE"} /${string}`, RouteDeclaration>>;

export type ParameterName<Path> = Path extends `${infer Head}/${infer Rest}`
  ? ParameterName<Head> | ParameterName<Rest>
  : Path extends `:${infer Name}`
    ? Name
    : Extract<Path, "*">;
