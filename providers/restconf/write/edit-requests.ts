/** A change as HTTP requests. They hold secrets in clear text. Throws UnsupportedField if it cannot be expressed. */
import { type JsonObject, formatJson } from "../../../codec/json/json-value.ts";
import { type WriteRestconfOptions, percentEncode } from "../../../codec/path/restconf-path.ts";
import { patchMediaType } from "../../../codec/restconf-names.ts";
import { nodeToXml } from "../../../codec/xml/data-to-xml.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import type { XmlElement } from "../../../codec/xml/xml-element.ts";
import { type Result, formatDiagnostic } from "../../../model/diagnostic.ts";
import { type DataNode, findNode, walkNode } from "../../../model/tree.ts";
import { UnmanagedIndex } from "../../../model/unmanaged.ts";
import { secretReturnOf } from "../../../plan/device/secrets/secret-rule.ts";
import { type Operation, operationPath } from "../../../plan/operation.ts";
import { explicitDeletes, withExplicitDeletes } from "../../../plan/render/explicit-deletes.ts";
import { withImplicitAppends } from "../../../plan/render/implicit-appends.ts";
import { movedEntries } from "../../../plan/render/moved-entries.ts";
import { nodesToIetfJson } from "../../../plan/render/nodes-to-ietf-json.ts";
import { renderYangPatch, renderYangPatchXml } from "../../../plan/render/render-yang-patch.ts";
import { type RestconfEdit, restconfEdits } from "../../../plan/render/restconf-edits.ts";
import { type SecretOptions, revealNode } from "../../../plan/render/reveal.ts";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { RpcEffect } from "../../transport/classify-error.ts";
import type { Change } from "../../write.ts";
import type { RestconfRequest } from "../client/restconf-client.ts";
import type { RestconfSession } from "../restconf-session.ts";

export interface SingleEdit extends RestconfRequest {
  /** A DELETE for each node that the edit deletes implicitly. */
  readonly implied: readonly RestconfRequest[];
}

export class EditRequests {
  readonly #session: RestconfSession;
  readonly #change: Change;
  /** Not every server has `insert`, so it is used only where the position is not the default. */
  readonly #operations: readonly Operation[];
  readonly #secrets: string[] = [];
  readonly #revealing: SecretOptions = { reveal: (sealed, path) => this.#secret(this.#change.reveal(sealed, path)) };

  constructor(session: RestconfSession, change: Change) {
    this.#session = session;
    this.#change = change;
    this.#operations = withImplicitAppends(change.base.tree, change.operations);
  }

  yangPatch(): RestconfRequest {
    const { encoding } = this.#session;
    const { base, id: patchId } = this.#change;
    const operations = withExplicitDeletes(this.#operations);
    const render = encoding === "json" ? renderYangPatch : renderYangPatchXml;
    return {
      method: "PATCH",
      path: "/data",
      headers: { "content-type": patchMediaType(encoding) },
      body: this.#text(render(base.tree.schema, operations, { ...this.#rendering(), patchId })),
      effect: RpcEffect.MayChange,
      secrets: this.#secrets,
      editPaths: operations.map(operationPath),
    };
  }

  /** One request for each operation, in order. */
  singleEdits(): readonly SingleEdit[] {
    const implied = this.#operations.map((operation) => this.#requests(explicitDeletes(operation)));
    return this.#requests(this.#operations).map((request, index) => ({ ...request, implied: implied[index] ?? [] }));
  }

  #requests(operations: readonly Operation[]): readonly RestconfRequest[] {
    const { tree } = this.#change.base;
    const moved = movedEntries(tree, operations, []);
    return this.#value(restconfEdits(tree.schema, operations, this.#rendering())).map(({ source, fields, value }) => {
      const node = source.op === "move" ? this.#rewritten(source, moved.get(source)) : value;
      return {
        name: operationPath(source),
        ...routeOf({ source, fields }),
        body: node && this.#body(source, node),
        effect: RpcEffect.MayChange,
        secrets: this.#secrets,
      };
    });
  }

  #rendering(): SecretOptions & WriteRestconfOptions {
    return { ...this.#revealing, identities: this.#session.options.identities };
  }

  /** A PUT that moves an entry also replaces it, so all of its content must be known. */
  #rewritten(move: Operation, entry: DataNode | undefined): DataNode {
    const { tree, unmanaged = [] } = this.#change.base;
    const refuse = (content: string): ProviderError =>
      this.#unsupported(`without YANG Patch, moving ${operationPath(move)} rewrites the entry, which holds ${content}`);
    const whole = entry ?? findNode(tree, move.path);
    if (whole === undefined) throw refuse("a secret in its path");
    if ([...new UnmanagedIndex(unmanaged).below(operationPath(move))].length > 0) throw refuse("unmanaged nodes");
    for (const { node } of walkNode(move.path, whole)) {
      const returned = secretReturnOf(this.#session.profile.quirks.secrets, node.schema);
      if (returned === undefined || !("value" in node) || node.value.kind !== "plain") continue;
      if (returned !== "stable") throw refuse("a secret that the device does not return as it was written");
      this.#secret(node.value.text);
    }
    return revealNode(whole, move.path, this.#revealing);
  }

  #body({ path }: Operation, node: DataNode): string {
    const { schema } = this.#change.base.tree;
    return this.#text(
      this.#session.encoding === "json" ? nodesToIetfJson(schema, [node], path.slice(0, -1)) : nodeToXml(schema, node),
    );
  }

  /** Notes a secret as a URL or an XML body would spell it, for redaction. */
  #secret(text: string): string {
    const escaped = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
    this.#secrets.push(text, percentEncode(text), escaped);
    return text;
  }

  #text(rendered: Result<JsonObject | XmlElement>): string {
    const document = this.#value(rendered);
    if (document.kind === "object") return formatJson(document, { layout: "compact" });
    const xml = formatXml(document);
    if (xml.kind === "failed") throw this.#unsupported(xml.error.message);
    return xml.value;
  }

  #value<Value>(result: Result<Value>): Value {
    if (result.kind === "ok") return result.value;
    throw this.#unsupported(result.diagnostics.slice(0, 3).map(formatDiagnostic).join("; "));
  }

  #unsupported(reason: string): ProviderError {
    return new ProviderError({
      code: ProviderErrorCode.UnsupportedField,
      message: `cannot send this change to ${this.#session.client.target} over RESTCONF: ${reason}`,
      remedy: "make this change over NETCONF; see tenure device set --provider",
    });
  }
}

function routeOf({ source, fields }: RestconfEdit): Pick<RestconfRequest, "method" | "path"> {
  const path = `/data${fields.target}`;
  if (source.op === "delete") return { method: "DELETE", path };
  // Not every server takes a PUT of one leaf-list value.
  if (source.op === "create" && source.after.kind === "leaf-list-entry")
    return { method: "POST", path: path.slice(0, path.lastIndexOf("/")) + positionQuery(fields) };
  return { method: "PUT", path: path + positionQuery(fields) };
}

/** RFC 8040, 4.8.5 and 4.8.6. */
function positionQuery({ where, point }: RestconfEdit["fields"]): string {
  if (where === undefined) return "";
  return `?insert=${where}${point === undefined ? "" : `&point=${percentEncode(point)}`}`;
}
