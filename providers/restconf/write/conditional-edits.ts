/** Sends the requests of one change, each on the condition that nobody else has written since the change's base was read. */
import { formatInstancePath, isWithin, listPath } from "../../../model/path.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { withoutVolatile } from "../../../plan/device/without-nodes.ts";
import { isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { type Operation, impliedDeletes, operationPath } from "../../../plan/operation.ts";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import type { Change } from "../../write.ts";
import { type Reply, type RestconfRequest, entityTagOf, isSuccess } from "../client/restconf-client.ts";
import { readConfig, readDatastoreTag } from "../read/read-config.ts";
import { type RestconfSession, send } from "../restconf-session.ts";

type Condition = Readonly<Partial<Record<"if-match" | "if-none-match", string>>>;

export class ConditionalEdits {
  readonly #session: RestconfSession;
  readonly #change: Change;
  /** Undefined if the last edit returned none. */
  #tag: string | undefined;
  #isGuarded: boolean;
  #hasWritten = false;

  constructor(session: RestconfSession, change: Change) {
    this.#session = session;
    this.#change = change;
    this.#tag = change.base.entityTag;
    this.#isGuarded = session.options.ifMatch && this.#tag !== undefined;
  }

  /** `done` counts the operations that earlier requests carried out. */
  async send(request: RestconfRequest, done: number): Promise<Reply> {
    if (this.#isGuarded && this.#tag === undefined) {
      this.#tag = await this.#reread(done);
      this.#isGuarded = this.#isNew(this.#tag);
    }
    const tag = this.#isGuarded ? this.#tag : undefined;
    if (tag === undefined) return send(this.#session, request);
    const reply = await this.#sendIf(request, { "if-match": tag });
    if (reply.status !== 412) return reply;
    // A server may keep a tag for each resource (RFC 8040, 3.5.2), and a new resource matches no tag.
    const own = request.method === "PATCH" ? undefined : await this.#resourceCondition(request);
    if (own === undefined) {
      const latest = (await readDatastoreTag(this.#session)) ?? (await this.#reread(done));
      return { ...reply, mayConflict: latest !== tag };
    }
    if (own["if-match"] === tag) return reply;
    const current = await this.#reread(done);
    if (!this.#hasWritten && current !== tag) return { ...reply, mayConflict: true };
    const second = await this.#sendIf(request, own);
    if (second.status !== 412) return second;
    const latest = await this.#resourceCondition(request);
    return { ...second, mayConflict: latest === undefined || latest["if-match"] !== own["if-match"] };
  }

  /** Call after the last edit. A tag that a write does not change guards nothing, as on OpenDaylight. */
  async wereGuarded(): Promise<boolean> {
    return this.#isGuarded && this.#isNew(this.#tag ?? (await readDatastoreTag(this.#session).catch(() => undefined)));
  }

  #isNew(tag: string | undefined): boolean {
    return tag !== undefined && tag !== this.#change.base.entityTag;
  }

  async #sendIf(request: RestconfRequest, condition: Condition): Promise<Reply> {
    const reply = await send(this.#session, { ...request, headers: { ...request.headers, ...condition } });
    if (!isSuccess(reply)) return reply;
    this.#tag = entityTagOf(reply);
    this.#hasWritten = true;
    return reply;
  }

  async #resourceCondition({ path, name = path }: RestconfRequest): Promise<Condition | undefined> {
    const reply = await send(this.#session, { name, method: "HEAD", path: path.replace(/\?.*/u, "") });
    if (reply.status === 404) return { "if-none-match": "*" };
    const tag = isSuccess(reply) ? entityTagOf(reply) : undefined;
    return tag === undefined ? undefined : { "if-match": tag };
  }

  /** Returns the datastore's tag. Throws if the configuration differs from the base by more than our own edits. */
  async #reread(done: number): Promise<string | undefined> {
    const { base, operations } = this.#change;
    const { profile, client } = this.#session;
    const current = await readConfig(this.#session, base.tree.schema);
    const own = operations.slice(0, done);
    // The implied deletes of an operation are sent before it.
    const implied = this.#hasWritten ? operations.slice(0, done + 1).flatMap(impliedDeletes) : [];
    const paths = new Set([...own, ...implied].map(({ path }) => formatInstancePath(path)));
    const lists = new Set(own.map(listOf));
    const [now, before] = [withoutVolatile(current.tree, profile.quirks), withoutVolatile(base.tree, profile.quirks)];
    const foreign = compare(now, before, { defaultsMode: base.basicMode }).operations.find((found) => {
      if (isWithin(operationPath(found), paths)) return false;
      if (found.op === "move") return !lists.has(listOf(found));
      // A device may show a secret differently in each read.
      return !isSecretLeaf(profile, (found.op === "create" ? found.after : found.before).schema);
    });
    if (foreign === undefined) return current.entityTag;
    const message = `${client.target} was changed out of band during the write, at ${listOf(foreign)}`;
    throw new ProviderError({
      code: ProviderErrorCode.FailedPrecondition,
      message,
      reports: [{ type: "protocol", tag: "operation-failed", severity: "error", message, info: [] }],
    });
  }
}

function listOf({ path }: Operation): string {
  return formatInstancePath(listPath(path));
}
