/** Entity-tags and conditional requests (RFC 8040, 3.4.1.2 and 3.5.2). */
import { randomUUID } from "node:crypto";
import type { Device } from "../../device.ts";
import { HttpRefusal, type Request } from "./messages.ts";
import type { RestconfServerOptions } from "./options.ts";
import { selected } from "./read-data.ts";

export class EntityTags {
  readonly #device: Device;
  readonly #mode: RestconfServerOptions["entityTags"];
  /** Trees are immutable, so a node that changed is another object. */
  readonly #tags = new WeakMap<object, string>();

  constructor(device: Device, { entityTags }: RestconfServerOptions) {
    this.#device = device;
    this.#mode = entityTags;
  }

  /** The ETag header for a successful reply. */
  header(resource: string, kind: "read" | "write"): Readonly<Record<string, string>> {
    const etag = this.#mode === "on-read" && kind === "write" ? undefined : this.#tagOf(resource);
    return etag === undefined ? {} : { etag };
  }

  check({ headers }: Request, resource: string): void {
    const matches = (tags: string): boolean =>
      tags === "*"
        ? this.#nodeOf(resource) !== undefined
        : tags.split(",").some((tag) => tag.trim() === this.#tagOf(resource));
    const { "if-match": wanted, "if-none-match": unwanted } = headers;
    if ((wanted !== undefined && !matches(wanted)) || (unwanted !== undefined && matches(unwanted)))
      throw new HttpRefusal(412, "operation-failed", "the resource has changed");
  }

  #nodeOf(resource: string): object | undefined {
    const { running } = this.#device.datastores;
    return resource === "" ? running : selected(running, resource).roots.values().next().value;
  }

  #tagOf(resource: string): string | undefined {
    const node = this.#nodeOf(this.#mode === "per-resource" ? resource : "");
    if (this.#mode === "none" || node === undefined) return undefined;
    if (!this.#tags.has(node)) this.#tags.set(node, `"${randomUUID()}"`);
    return this.#tags.get(node);
  }
}
