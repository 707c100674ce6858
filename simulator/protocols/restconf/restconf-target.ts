/** What RESTCONF requests do on the device. */
import { dataMediaType, patchMediaType } from "../../../codec/restconf-names.ts";
import { xmlElement, xmlTextElement } from "../../../codec/xml/xml-element.ts";
import type { EditNode } from "../../datastore/edit.ts";
import { editAt } from "../../datastore/path-edit.ts";
import type { Device } from "../../device.ts";
import type { Fault } from "../../faults/faults.ts";
import type { RpcError } from "../../rpc-error.ts";
import type { RequestRole } from "../../rpc-log.ts";
import { SERVER_DATA, discover } from "./discovery.ts";
import { EntityTags } from "./entity-tags.ts";
import { HttpRefusal, type Reply, type Request, badRequest, documentReply, errorReply, notFound } from "./messages.ts";
import type { RestconfServerOptions } from "./options.ts";
import { plainEdit } from "./plain-edits.ts";
import { readData } from "./read-data.ts";
import { patchStatus, readPatch } from "./yang-patch.ts";

const READS = ["GET", "HEAD"];
const EDITS = ["POST", "PUT", "PATCH", "DELETE"];

export class RestconfTarget {
  readonly #device: Device;
  readonly #options: RestconfServerOptions;
  readonly #tags: EntityTags;
  readonly #mediaTypes: readonly string[];

  constructor(device: Device, options: RestconfServerOptions) {
    this.#device = device;
    this.#options = options;
    this.#tags = new EntityTags(device, options);
    const { encodings, yangPatch } = options;
    const patches = yangPatch === "offered" || yangPatch === "not-atomic" ? encodings.map(patchMediaType) : [];
    this.#mediaTypes = [...encodings.map(dataMediaType), ...patches];
  }

  roleOf(request: Request): RequestRole {
    const { method, path } = request;
    if (method === "POST" && path.startsWith(`${this.#options.root}/operations/`)) return "save";
    if (this.#resourceOf(request) === undefined) return "discover";
    if (EDITS.includes(method)) return "write";
    return method === "GET" ? "read" : "discover";
  }

  handle(request: Request, faults: readonly Fault[]): Reply {
    try {
      return this.#route(request, faults);
    } catch (error) {
      if (error instanceof HttpRefusal) return this.refuse(request, [error.error], error.status);
      throw error;
    }
  }

  refuse({ encoding }: Request, errors: readonly RpcError[], status?: number): Reply {
    return errorReply({ schema: this.#device.schema, encoding }, errors, status);
  }

  /** The path below the datastore resource; undefined for anything but the device's own data. */
  #resourceOf({ path }: Request): string | undefined {
    const datastore = `${this.#options.root}/data`;
    const resource = path.slice(datastore.length).replace(/\/$/u, "");
    return `${path}/`.startsWith(`${datastore}/`) && !SERVER_DATA.test(resource) ? resource : undefined;
  }

  #route(request: Request, faults: readonly Fault[]): Reply {
    const { method } = request;
    const resource = this.#resourceOf(request);
    this.#checkForm(request);
    if (this.roleOf(request) === "save") return this.#save(request);
    const allowed = ["OPTIONS", ...READS, ...(resource === undefined ? [] : EDITS)];
    if (!allowed.includes(method))
      throw new HttpRefusal(405, "operation-not-supported", `${method} is not allowed here`);
    if (method === "OPTIONS")
      return { status: 200, headers: { allow: allowed.join(", "), "accept-patch": this.#mediaTypes.join(", ") } };
    if (resource === undefined) return discover(this.#device, this.#options, request);
    if (method === "GET" && resource === "" && this.#options.rootGet === "refused")
      throw badRequest("the datastore cannot be read as a whole");
    const kind = READS.includes(method) ? "read" : "write";
    const reply =
      kind === "read" ? readData(this.#device, request, resource, faults) : this.#edit(request, resource, faults);
    return { ...reply, headers: { ...reply.headers, ...this.#tags.header(resource, kind) } };
  }

  #checkForm({ method, query, headers, body, encoding }: Request): void {
    const parameters = READS.includes(method) ? ["content", "with-defaults"] : ["insert", "point"];
    if ([...query.keys()].some((name) => !parameters.includes(name)))
      throw badRequest(`the supported query parameters are ${parameters.join(" and ")}`);
    const { accept = "*", "content-type": type = "" } = headers;
    if (accept.includes("yang-data") && !accept.includes(dataMediaType(encoding)) && !accept.includes("*"))
      throw new HttpRefusal(406, "invalid-value", `the server sends ${dataMediaType(encoding)}`);
    if (body.length > 0 && !this.#mediaTypes.includes(type.replace(/\s*;.*/u, "")))
      throw new HttpRefusal(415, "invalid-value", `the server accepts ${this.#mediaTypes.join(", ")}`);
  }

  #edit(request: Request, resource: string, faults: readonly Fault[]): Reply {
    const { schema, datastores } = this.#device;
    this.#tags.check(request, resource);
    if (request.method === "PATCH" && request.headers["content-type"]?.includes("yang-patch") === true)
      return this.#patch(request, resource, faults);
    const { edits, created } = plainEdit(datastores.running, request, resource);
    const errors = this.#write(
      edits.map((edit) => editAt(schema, edit)),
      faults,
    );
    if (errors.length > 0) return this.refuse(request, errors);
    if (created === undefined) return { status: 204 };
    return { status: 201, headers: { location: `${request.origin}${this.#options.root}/data${created}` } };
  }

  #patch(request: Request, resource: string, faults: readonly Fault[]): Reply {
    const { schema, datastores } = this.#device;
    const patch = readPatch(datastores.running, request, resource);
    const edits = patch.edits.map(({ edit }) => edit);
    let errors: readonly RpcError[] = [];
    for (const commit of this.#options.yangPatch === "not-atomic" ? edits.map((edit) => [edit]) : [edits]) {
      errors = this.#write(commit, faults);
      if (errors.length > 0) break;
    }
    return patchStatus({ schema, encoding: request.encoding }, patch, errors);
  }

  /** Each edit also updates an advertised startup datastore (RFC 8040, 1.4). */
  #write(edits: readonly EditNode[], faults: readonly Fault[]): readonly RpcError[] {
    const errors = this.#device.write({ edits }, faults);
    if (errors.length === 0 && this.#device.offer.startup === "offered") this.#device.save();
    return errors;
  }

  #save(request: Request): Reply {
    const { saveRpc } = this.#device.offer;
    if (saveRpc === undefined || !request.path.endsWith(`:${saveRpc.name}`)) throw notFound();
    const errors = this.#device.save();
    if (errors.length > 0) return this.refuse(request, errors);
    const { namespace, result } = saveRpc;
    if (result === undefined) return { status: 204 };
    const children = [xmlTextElement({ namespace, name: "result" }, result)];
    return documentReply(request.encoding, xmlElement({ namespace, name: "output", children }));
  }
}
