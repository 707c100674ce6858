/** The declaration of a route. Authorization, validation, handler types, the clients and OpenAPI derive from it. */
import type { z } from "zod";
import type { Role } from "./protocol.ts";

export interface RouteDeclaration {
  /** With a list, any one of the roles is enough. `public` needs no credential, `worker` the workers' credential. */
  readonly role: Role | readonly Role[] | "worker" | "public";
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
