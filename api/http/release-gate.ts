import type { FastifyInstance } from "fastify";
import { compareNatural } from "../../model/natural-order.ts";
import { conflict } from "../../server/base/request-error.ts";

interface Server {
  readonly version: string;
  readonly publicUrl?: string | undefined;
}

/**
 * Refuses a CLI that is older than the server, because it could hide a part of a plan from its approver.
 * Only the CLI names a release, so other programs pass.
 */
export function gateOnRelease(app: FastifyInstance, { version, publicUrl }: Server): void {
  app.addHook("onRequest", ({ url, headers, protocol, host }, _reply, done) => {
    const cli = /^tenure\/(\d+\.\d+\.\d+)/u.exec(headers["user-agent"] ?? "")?.[1];
    if (cli !== undefined && url.startsWith("/v1/") && compareNatural(cli, version) < 0)
      throw conflict(
        "cli-outdated",
        `this CLI is Tenure ${cli}, and the server needs ${version}. Nothing was done`,
        installCommand(publicUrl ?? `${protocol}://${host}`, version),
      );
    done();
  });
}

/** The installer needs a new directory. */
function installCommand(server: string, version: string): string {
  const directory = `~/tenure-cli-${version}`;
  return `curl -fO ${server}/cli/install.mjs && node install.mjs ${directory} && export PATH=${directory}/bin:$PATH`;
}
