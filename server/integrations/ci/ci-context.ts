import { posix } from "node:path";
import type { Repository } from "../../base/forges/repositories.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import type { CiLog } from "./ci-log.ts";

/** Work on one repository runs one step at a time, so its part of the log does not change meanwhile. */
export interface CiContext extends RequestContext, Repository {
  readonly log: CiLog;
}

export function originOf({ settings }: CiContext, directory: string): string {
  return posix.join(settings.name, directory);
}
