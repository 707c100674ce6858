/**
 * A server on PostgreSQL is a standby until it gets the claim. It leads once in its life: when the claim is lost the
 * process exits, so nothing of the old leader keeps running, and its command starts a new standby.
 */
import { setTimeout as pause } from "node:timers/promises";
import { DATABASE_UNAVAILABLE, notLeader } from "../../api/http/leader-gate.ts";
import type { ServedApi } from "../../api/serve-api.ts";
import { serveStandby } from "../../api/serve-standby.ts";
import type { ApiErrorBody } from "../../contract/api/common.ts";
import type { Backend, Claim, Leader, PostgresSettings, Standbys } from "../../graph/backend/backend.ts";
import { ledByAnother, openBackend } from "../../graph/backend/open-backend.ts";
import { type Follower, followJournal } from "../../graph/follow/follow-journal.ts";
import { StoreError, isStoreError } from "../../graph/store-error.ts";
import { DEPOSED_EXIT_CODE } from "../../runtime/deposed.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { type DataPaths, dataPaths } from "../../runtime/paths.ts";
import { refuseMissingKeys } from "../../server/inventory/secrets/required-keys.ts";
import { replicaAlerts } from "../../server/operations/system/replica-alerts.ts";
import { listenSettings } from "../roles/listen-settings.ts";
import type { RoleContext } from "../roles/role-context.ts";
import { graphOptions } from "../roles/graph-options.ts";
import { workerToken } from "../roles/server-link.ts";
import { hasIdentity } from "../temporal/directory-identity.ts";
import { type RoleMetrics, roleMetrics } from "./role-metrics.ts";
import { type Policies, readPolicies } from "../settings/policies.ts";
import { policyNotice } from "./policy-notice.ts";
import { parseConnectionUrl } from "../../graph/backend/postgres/connection-url.ts";
import { DiskSpace } from "../../graph/disk/free-space.ts";
import { monitorDisk } from "../../server/inventory/disk/monitor-disk.ts";
import { monitorPostgresCertificate } from "../../server/operations/system/postgres-certificate.ts";
import { reserveBytesOf } from "../settings/config.ts";

export interface StandbyOptions {
  /** Called once, with the API's address, if the server has to wait. */
  readonly onWaiting?: (api: string) => void;
  /** Ends the wait with the signal's reason. */
  readonly signal?: AbortSignal;
}

export interface Term {
  readonly claim: Claim;
  readonly policies: Policies;
  readonly standbys: Standbys | undefined;
  /** Resolves when the standby has closed the graph's file. */
  readonly graphReleased: Promise<void>;
  /** Frees the API's port. Until then requests are declined. */
  readonly releasePort: () => Promise<void>;
}

const POLL_MS = 500;

export async function becomeLeader(
  context: RoleContext,
  postgres: PostgresSettings,
  { onWaiting, signal }: StandbyOptions = {},
): Promise<Term> {
  const { dataFolder, config, monitor, logger, closers } = context;
  const policies = await readPolicies(context);
  monitorDisk(monitor, new DiskSpace(dataPaths(dataFolder), reserveBytesOf(config)));
  monitorPostgresCertificate(monitor, parseConnectionUrl(postgres.url, process.env));
  const standby = new Standby(context, postgres, policies);
  closers.push(() => standby.close());
  // A mistake in the settings must not wait for the takeover.
  const listen = await listenSettings(dataFolder, config.api);
  workerToken();
  let api: ServedApi | undefined;
  let released: Promise<void> | undefined;
  const releasePort = async (): Promise<void> => (released ??= api?.close());
  closers.push(releasePort);
  for (;;) {
    const claim = await standby.tryLead();
    if (claim !== undefined) {
      logger.info({ epoch: claim.epoch }, "this server leads");
      void claim.lost.then(({ message }) => {
        logger.fatal({ epoch: claim.epoch, reason: message }, "this server no longer leads; restarting as a standby");
        process.exit(DEPOSED_EXIT_CODE);
      });
      return { claim, policies, standbys: standby.standbys, graphReleased: standby.stopFollowing(), releasePort };
    }
    if (api === undefined) {
      api = await serveStandby({ dataFolder, listen, monitor, logger, refusal: () => standby.refusal() });
      onWaiting?.(api.address);
    }
    await pause(POLL_MS, undefined, signal && { signal });
  }
}

class Standby {
  readonly #context: RoleContext;
  readonly #postgres: PostgresSettings;
  readonly #paths: DataPaths;
  readonly #metrics: RoleMetrics;
  readonly #announcePolicies: ReturnType<typeof policyNotice>;
  readonly #started = performance.now();
  #backend: Backend | undefined;
  #follower: Follower | undefined;
  #logged = "";
  #refusal: ApiErrorBody = DATABASE_UNAVAILABLE;
  #asking: Promise<unknown> | undefined;
  #declinedAt = 0;

  constructor(context: RoleContext, postgres: PostgresSettings, { digests }: Policies) {
    const { checks, metrics } = context.monitor;
    this.#context = context;
    this.#postgres = postgres;
    this.#paths = dataPaths(context.dataFolder);
    this.#metrics = roleMetrics(metrics);
    this.#announcePolicies = policyNotice(context, digests);
    checks.set("leader", () => "standby");
    checks.set("database", () => {
      if (this.#refusal === DATABASE_UNAVAILABLE) throw new Error("the database is unavailable");
    });
  }

  get standbys(): Standbys | undefined {
    return this.#backend?.standbys;
  }

  /** Asks the database again: if it has failed since the last poll, that is the reason and not the leader. */
  async refusal(): Promise<ApiErrorBody> {
    try {
      if (this.#refusal !== DATABASE_UNAVAILABLE)
        await (this.#asking ??= this.#backend?.leader().finally(() => (this.#asking = undefined)));
      return this.#refusal;
    } catch {
      return DATABASE_UNAVAILABLE;
    }
  }

  /** Undefined while another server leads or the database is unavailable. */
  async tryLead(): Promise<Claim | undefined> {
    const { dataFolder, monitor, logger } = this.#context;
    try {
      const { hangWatch } = graphOptions(this.#context);
      const backend = (this.#backend ??= await openBackend({ dataFolder, postgres: this.#postgres, hangWatch }));
      await refuseMissingKeys(this.#paths, backend.files);
      const asked = performance.now();
      const claim = await backend.tryLead();
      if (claim === undefined) {
        this.#declinedAt = asked;
        const leader = await backend.leader();
        await this.#follow(backend, leader);
        await this.#announcePolicies(backend, leader);
      } else {
        this.#refusal = notLeader("it is taking over. Try again in a few seconds");
        this.#metrics.leads.set(1);
        this.#metrics.epoch.set(claim.epoch);
        for (const check of ["leader", "database"]) monitor.checks.delete(check);
        monitor.alerts.add(() => replicaAlerts(backend));
      }
      return claim;
    } catch (error) {
      if (!isStoreError(error, "database-unavailable")) throw error;
      this.#refusal = DATABASE_UNAVAILABLE;
      if (this.#isNews(error.message))
        logger.warn({ reason: error.message, remedy: error.details["remedy"] }, "waiting for the database");
      return undefined;
    } finally {
      const lagMs = performance.now() - (this.#follower?.caughtUpAt() ?? this.#started);
      this.#metrics.lag.set(monitor.checks.has("leader") ? lagMs / 1000 : 0);
    }
  }

  async #follow({ description, files }: Backend, leader: Leader | undefined): Promise<void> {
    const { temporal, logger } = this.#context;
    if (leader !== undefined) this.#metrics.epoch.set(leader.epoch);
    // Without an address it is a server that is starting, or an offline command.
    if (leader?.address === undefined) {
      this.#refusal = notLeader("no leader is ready yet. Try again in a few seconds");
      if (this.#isNews("unannounced")) logger.info({ leader }, "another process holds the database; waiting");
      return;
    }
    if (temporal.shared !== true) {
      const advice = "A standby needs the leader's Temporal server: set TEMPORAL_ADDRESS on both";
      throw new StoreError("already-open", `${ledByAnother(description, leader).message}. ${advice}`);
    }
    this.#refusal = notLeader(`the leader is ${leader.address} (epoch ${String(leader.epoch)})`);
    this.#follower ??= followJournal({
      ...graphOptions(this.#context),
      paths: this.#paths,
      files,
      declinedAt: () => this.#declinedAt,
      report: (event) => {
        logger.info({ event }, "the standby's graph");
      },
      onError: (error) => {
        logger.warn({ reason: errorMessage(error) }, "the standby cannot update its graph; retrying");
      },
    });
    if (!this.#isNews(String(leader.epoch))) return;
    logger.info({ leader }, "this server is a standby");
    if (!(await hasIdentity(this.#paths.folder, files)))
      logger.warn("the leader runs its own Temporal server, so a takeover loses its open plans; set TEMPORAL_ADDRESS");
  }

  #isNews(state: string): boolean {
    const isNew = state !== this.#logged;
    this.#logged = state;
    return isNew;
  }

  async stopFollowing(): Promise<void> {
    await this.#follower?.stop();
  }

  async close(): Promise<void> {
    await this.stopFollowing();
    await this.#backend?.close();
  }
}
