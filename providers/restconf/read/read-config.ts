/** Reads the configuration: the datastore resource, or each top-level node if that is refused. */
import { decodeLossy } from "../../../codec/decode-text.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import type { ReadWarning } from "../../../model/unmanaged.ts";
import { managedRoots, unreadModules } from "../../../plan/device/scope/managed-scope.ts";
import { replyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { type ConfigRead, type RawRead, UNKNOWN_EXPLICITNESS, digestOfParts, withReplyDigest } from "../../read.ts";
import { MAX_REPLY_BYTES, configTooLarge } from "../../transport/limits.ts";
import { bodyKind } from "../client/reply-document.ts";
import { type Reply, entityTagOf, isMissing, isRefusal, isSuccess } from "../client/restconf-client.ts";
import { type RestconfSession, capabilityOf, send } from "../restconf-session.ts";
import { type Part, decodeConfig } from "./decode-config.ts";

type Defaults = Pick<ConfigRead, "defaultsMode" | "basicMode">;

export async function readConfig(session: RestconfSession, schema: Schema): Promise<ConfigRead> {
  return (await readReplies(session, schema)).parse();
}

/** Parses at once unless the digest is `known`, since a refusal may only show in the body. */
export async function readReplies(session: RestconfSession, schema: Schema, known?: string): Promise<RawRead> {
  const advertised = /basic-mode=([\w-]+)/u.exec(capabilityOf(session, "defaults") ?? "")?.[1];
  const read = async (defaults: Defaults): Promise<RawRead> => {
    const raw = await new ConfigReader(session, schema, defaults).read();
    if (raw.digest === known) return raw;
    const parsed = raw.parse();
    return { digest: raw.digest, parse: () => parsed };
  };
  if (advertised === "explicit" || advertised === "trim")
    return read({ basicMode: advertised, defaultsMode: advertised });
  if (advertised === undefined || capabilityOf(session, "with-defaults") === undefined)
    return read(UNKNOWN_EXPLICITNESS);
  // RESTCONF does not advertise which other modes a server has.
  return read({ basicMode: "report-all", defaultsMode: "explicit" }).catch((error: unknown) => {
    if (isRefusal(error)) return read(UNKNOWN_EXPLICITNESS);
    throw error;
  });
}

/** The entity-tag of the datastore, without its content. */
export async function readDatastoreTag(session: RestconfSession): Promise<string | undefined> {
  const depth = capabilityOf(session, "depth") === undefined ? "" : "&depth=1";
  const reply = await send(session, { method: "HEAD", path: `/data?content=config${depth}` });
  return isSuccess(reply) ? entityTagOf(reply) : undefined;
}

class ConfigReader {
  readonly #session: RestconfSession;
  readonly #schema: Schema;
  readonly #defaults: Defaults;
  /** All parts share one read time-out. */
  readonly #deadline: number;
  #bytes = 0;

  constructor(session: RestconfSession, schema: Schema, defaults: Defaults) {
    this.#session = session;
    this.#schema = schema;
    this.#defaults = defaults;
    this.#deadline = performance.now() + replyTimeouts(session.profile).readMs;
  }

  async read(): Promise<RawRead> {
    const { client, options, profile } = this.#session;
    const root = options.read === "root" ? await this.#get("") : undefined;
    if (root !== undefined && root.status !== 413 && client.optional(root) && !isBlank(root))
      return this.#decode([{ reply: root }], entityTagOf(root), []);
    // The tag is read first, so that a change between two parts fails the write that is based on them.
    const entityTag = options.ifMatch ? await readDatastoreTag(this.#session) : undefined;
    const replies: Part[] = [];
    for (const node of managedRoots(this.#schema, profile)) replies.push({ node, reply: await this.#getPart(node) });
    // IOS-XE answers 204 for a container without data.
    const parts = replies.filter(({ reply }) => reply.status === 200);
    if (parts.length === 0 && !statesEmpty(root, replies)) throw this.#noData(root);
    return this.#decode(parts, entityTag, unreadModules(this.#schema, profile));
  }

  async #getPart(node: DataSchemaNode): Promise<Reply> {
    const reply = await this.#get(`/${node.id}`);
    if (reply.status === 200 || reply.status === 204 || isMissing(reply)) return reply;
    const error = this.#session.client.rejection(reply);
    if (!isRefusal(error)) throw error;
    const remedy = `check the user's permissions, or add ${node.module} to unmanagedModules in the device profile`;
    throw new ProviderError({ code: error.code, message: error.message, reports: error.reports, remedy });
  }

  async #get(path: string): Promise<Reply> {
    const { basicMode, defaultsMode } = this.#defaults;
    const query = `?content=config${basicMode === defaultsMode ? "" : `&with-defaults=${defaultsMode}`}`;
    const timeoutMs = Math.max(1, this.#deadline - performance.now());
    const reply = await send(this.#session, { path: `/data${path}${query}`, timeoutMs });
    this.#bytes += reply.body.length;
    if (this.#bytes <= MAX_REPLY_BYTES) return reply;
    throw configTooLarge(this.#session.client.target);
  }

  #decode(parts: readonly Part[], entityTag: string | undefined, added: readonly ReadWarning[]): RawRead {
    const { client, profile } = this.#session;
    const context = { target: client.target, profile, datastore: "running", ...this.#defaults };
    const digest = digestOfParts([
      JSON.stringify([this.#defaults, added]),
      ...parts.flatMap(({ node, reply }) => [JSON.stringify([node?.id, bodyKind(reply)]), reply.body]),
    ]);
    const parse = (): ConfigRead => {
      const read = decodeConfig({ client, schema: this.#schema, digest }, parts, {
        ...context,
        ...(entityTag === undefined ? {} : { entityTag }),
      });
      return withReplyDigest({ ...read, warnings: [...(read.warnings ?? []), ...added] }, digest);
    };
    return { digest, parse };
  }

  #noData(root: Reply | undefined): ProviderError {
    const { client, profile } = this.#session;
    if (root !== undefined && !isSuccess(root) && !isMissing(root)) return client.rejection(root);
    return new ProviderError({
      code: ProviderErrorCode.ProtocolError,
      message: `RESTCONF GET on ${client.target} returned no data for any top-level node`,
      remedy: `check the user's permissions, and managedModules and options.root in profile ${profile.name}`,
    });
  }
}

/** OpenDaylight's empty datastore is `{}`, with 409 data-missing for each node. A 404 may only mean a wrong URL. */
function statesEmpty(root: Reply | undefined, replies: readonly Part[]): boolean {
  return root?.status === 200 && replies.length > 0 && replies.every(({ reply }) => reply.status === 409);
}

/** Unlike an empty `ietf-restconf:data`, such a reply does not state that the datastore is empty. */
function isBlank({ body }: Reply): boolean {
  return body.length < 64 && /^(\{\s*\})?$/u.test(decodeLossy(body).trim());
}
