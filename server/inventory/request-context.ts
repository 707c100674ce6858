import { DEFAULT_MAX_DEVICES } from "../../contract/workflows.ts";
import type { TemporalPort } from "../../runtime/temporal/temporal-port.ts";
import { type ServerContext, type ServerOptions, serverContext } from "./server-context.ts";
import { type Repository, openRepositories } from "../base/forges/repositories.ts";
import type { RepositorySettings } from "../base/forges/settings.ts";
import { profilesDocument } from "../../graph/documents/device-knowledge.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import type { Tasks } from "../base/tasks.ts";

/** The context of a running server. Its API, background tasks and control activities share one. */
export interface RequestContext extends ServerContext {
  readonly temporal: TemporalPort;
  readonly tasks: Tasks;
  /** The most devices of one all-or-nothing transaction. */
  readonly transactionLimit: number;
  /** The document of the device profiles that were given as files. Only a device contact needs it. */
  readonly profiles: () => string;
  readonly repositories: readonly Repository[];
  /** The prefix of workflow ids; see contract/temporal/temporal-scope.ts. */
  readonly scope: string;
  readonly version: string;
  /** Fires when the server closes: a long poll then replies at once. */
  readonly closing: AbortSignal;
  readonly close: () => void;
  /** Only for one request of a browser: the patterns of the credentials with which it may contact a device. */
  readonly allowedCredentials?: readonly string[];
}

export type RequestOptions = Pick<RequestContext, "temporal" | "tasks"> &
  Partial<Pick<RequestContext, "timing" | "transactionLimit" | "scope">> & {
    readonly repositories?: readonly RepositorySettings[];
  };

export function requestContext(server: ServerOptions, options: RequestOptions): RequestContext {
  const closing = new AbortController();
  let profiles: string | undefined;
  // A spread would freeze `approvalPolicy`.
  return Object.assign(serverContext(server), {
    transactionLimit: DEFAULT_MAX_DEVICES,
    scope: "",
    ...options,
    profiles: () => (profiles ??= profilesDocument(server.profiles ?? {})),
    repositories: openRepositories(options.repositories ?? [], closing.signal),
    version: packageVersion(),
    closing: closing.signal,
    close: closing.abort.bind(closing),
  });
}
