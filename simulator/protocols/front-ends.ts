import { z } from "zod";
import type { FrontEnd, FrontEndContext } from "./front-end.ts";
import { gnmiServer } from "./gnmi/gnmi-server.ts";
import { gnmiOptionsSchema } from "./gnmi/options.ts";
import { netconfTlsOptionsSchema, netconfTlsServer } from "./netconf/tls-server.ts";
import { restconfOptionsSchema } from "./restconf/options.ts";
import { restconfServer } from "./restconf/restconf-server.ts";

/** The protocols served in addition to NETCONF over SSH. Each is off unless its field is present. */
export const frontEndOptionsSchema = z.strictObject({
  netconfTls: netconfTlsOptionsSchema.exactOptional(),
  gnmi: gnmiOptionsSchema.exactOptional(),
  restconf: restconfOptionsSchema.exactOptional(),
});
export type FrontEndOptions = Readonly<z.input<typeof frontEndOptionsSchema>>;
export type FrontEndName = keyof FrontEndOptions;

/** Creates the enabled servers; none is listening yet. */
export function createFrontEnds(
  context: FrontEndContext,
  options: FrontEndOptions,
): ReadonlyMap<FrontEndName, FrontEnd> {
  const servers = new Map<FrontEndName, FrontEnd>();
  if (options.netconfTls !== undefined) servers.set("netconfTls", netconfTlsServer(context, options.netconfTls));
  if (options.gnmi !== undefined) servers.set("gnmi", gnmiServer(context, options.gnmi));
  if (options.restconf !== undefined) servers.set("restconf", restconfServer(context, options.restconf));
  return servers;
}
