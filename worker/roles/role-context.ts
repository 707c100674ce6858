import type { NativeConnection, WorkerOptions } from "@temporalio/worker";
import type { Logger } from "pino";
import type { ProviderRegistry } from "../../providers/registry.ts";
import type { TemporalSettings } from "../../runtime/temporal/settings.ts";
import type { TenureConfig } from "../settings/config.ts";
import type { Monitor } from "../../server/base/background/monitor.ts";

export type Closer = () => Promise<unknown>;

/** Shared by the roles of one process. */
export interface RoleContext {
  readonly dataFolder: string;
  readonly config: TenureConfig;
  readonly temporal: TemporalSettings;
  readonly registry: ProviderRegistry;
  readonly logger: Logger;
  readonly monitor: Monitor;
  /** Options for every Temporal worker. */
  readonly base: Omit<WorkerOptions, "taskQueue"> & { readonly connection: NativeConnection };
  /** Run in reverse order after the workers have ended. */
  readonly closers: Closer[];
}
