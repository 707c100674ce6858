import type { FastifyInstance, FastifyReply } from "fastify";
import type { ApiErrorBody } from "../../contract/api/common.ts";
import { EPOCH_HEADER, NO_EPOCH } from "../../contract/api/protocol.ts";
import type { Claim } from "../../graph/backend/backend.ts";
import { errorAnswer } from "../../server/base/request-error.ts";

/** Anyone may get this answer, so it does not name the database. */
export const DATABASE_UNAVAILABLE: ApiErrorBody = {
  code: "database-unavailable",
  message: "the Tenure server cannot use its PostgreSQL database, so the request was not carried out",
  remedy: "check the database and the server's log; the server continues by itself when the database is back",
};

export function notLeader(reason: string): ApiErrorBody {
  const remedy = "set TENURE_URL to the URLs of all servers, separated by commas, or run the command on the leader";
  return { code: "not-leader", message: `this Tenure server is a standby; ${reason}`, remedy };
}

/** For a request that had no effect, and may go to another server. */
export function decline(reply: FastifyReply, body: ApiErrorBody): FastifyReply {
  return reply.code(503).header(EPOCH_HEADER, NO_EPOCH).header("cache-control", "no-store").send(body);
}

/** Add it before authentication: a deposed leader's users and tokens are as stale as its graph. */
export function gateOnClaim(app: FastifyInstance, claim: Pick<Claim, "epoch" | "confirm">): void {
  app.addHook("onRequest", async ({ routeOptions: { url = "" } }, reply) => {
    if (url === "/healthz") reply.header(EPOCH_HEADER, String(claim.epoch));
    if (!/^\/(internal\/)?v1\//u.test(url)) return undefined;
    try {
      await claim.confirm();
      return undefined;
    } catch (error) {
      const isDeposed = errorAnswer(error)?.body.code === "not-leader";
      return decline(reply, isDeposed ? notLeader("another server has just taken over") : DATABASE_UNAVAILABLE);
    }
  });
}
