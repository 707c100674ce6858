import type { StoreOptions } from "../../graph/store.ts";
import { exitOnHang } from "../process/exit-on-hang.ts";
import type { RoleContext } from "./role-context.ts";

/** The same for a leader and a standby. */
export function graphOptions({
  config,
  logger,
}: RoleContext): Required<Pick<StoreOptions, "hangWatch" | "bufferPoolBytes">> {
  const hangWatch = exitOnHang((message) => {
    logger.fatal(message);
  });
  return { hangWatch, bufferPoolBytes: config.graph.bufferPool * 2 ** 20 };
}
