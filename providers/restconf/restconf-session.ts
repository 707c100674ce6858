/** Finds a server's API root, encoding and capabilities. */
import { type RestconfEncoding, dataMediaType, restconfCapability } from "../../codec/restconf-names.ts";
import { type XmlElement, attributeValue, textOf } from "../../codec/xml/xml-element.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import { deviceText } from "../transport/device-text.ts";
import { bodyKind, childTexts, descendants, replyDocument } from "./client/reply-document.ts";
import {
  MEDIA_TYPE_REMEDY,
  type Reply,
  type RestconfClient,
  type RestconfRequest,
  isSuccess,
} from "./client/restconf-client.ts";
import type { RestconfOptions } from "./restconf-options.ts";

interface Api {
  readonly client: RestconfClient;
  /** Without a trailing slash. */
  readonly root: string;
  readonly encoding: RestconfEncoding;
}

export interface RestconfSession extends Api {
  readonly profile: DeviceProfile;
  readonly options: RestconfOptions;
  readonly capabilities: readonly string[];
  /** Of the YANG library; changes with the module set. */
  readonly contentId: string | undefined;
}

const CAPABILITIES = { path: "/data/ietf-restconf-monitoring:restconf-state/capabilities" };
const CONTENT_IDS = { "yang-library": "content-id", "modules-state": "module-set-id" } as const;

export async function openSession(
  client: RestconfClient,
  profile: DeviceProfile,
  options: RestconfOptions,
): Promise<RestconfSession> {
  const root = (options.root ?? (await discoverRoot(client))).replace(/\/$/u, "");
  const { api, reply } = await negotiate({ client, root }, options);
  checkMediaType(api, reply);
  const capabilities = valuesOf(optionalDocument(api, reply), "capability");
  const contentId = await readContentId(api, profile);
  if (capabilities.length === 0 && contentId === undefined && !isSuccess(reply)) await checkIsRestconf(api, reply);
  return { ...api, profile, options, capabilities, contentId };
}

/** Sends a request for a path below the API root. */
export function send({ client, root, encoding }: Api, request: RestconfRequest): Promise<Reply> {
  const type = dataMediaType(encoding);
  const headers = { accept: type, ...(request.body === undefined ? {} : { "content-type": type }), ...request.headers };
  return client.send({ ...request, headers, path: root + request.path || "/" });
}

/** Undefined if the server lacks the resource. Throws on a reply that is not well-formed. */
export function optionalDocument({ client }: Api, reply: Reply, namespace?: string): XmlElement | undefined {
  if (client.optional(reply) === undefined || reply.status === 204) return undefined;
  const document = replyDocument(reply, namespace);
  if (document === undefined) throw client.malformed(reply);
  return document;
}

/** The advertised URI, with its parameters. */
export function capabilityOf(
  { capabilities }: RestconfSession,
  name: Parameters<typeof restconfCapability>[0],
): string | undefined {
  return capabilities.find((uri) => uri.split("?")[0] === restconfCapability(name));
}

export function libraryRoots({ yangLibrary = "auto" }: DeviceProfile): readonly (keyof typeof CONTENT_IDS)[] {
  if (yangLibrary === "auto") return ["yang-library", "modules-state"];
  return yangLibrary === "none" ? [] : [yangLibrary];
}

/** RFC 8040, 3.1. Many devices leave this path to their web interface, so any other reply means the usual root. */
async function discoverRoot(client: RestconfClient): Promise<string> {
  const reply = await client.send({ path: "/.well-known/host-meta", headers: { accept: "application/xrd+xml" } });
  if (reply.status === 401) throw client.rejection(reply);
  const field = (link: XmlElement, name: string): string | undefined =>
    attributeValue(link, "", name) ?? childTexts(link, name)[0];
  const link = descendants(replyDocument(reply), "Link", "links").find((each) => field(each, "rel") === "restconf");
  const href = link && field(link, "href");
  return (href === undefined ? undefined : client.localPath(href)?.split("?")[0]) ?? "/restconf";
}

/** Asks for the capabilities in JSON. A server that has only XML refuses that, or answers in XML. */
async function negotiate(
  server: Omit<Api, "encoding">,
  { encoding }: RestconfOptions,
): Promise<{ readonly api: Api; readonly reply: Reply }> {
  const api = { ...server, encoding: encoding ?? "json" };
  const reply = await send(api, CAPABILITIES);
  if (encoding !== undefined) return { api, reply };
  const xml: Api = { ...server, encoding: "xml" };
  if (reply.status === 406 || reply.status === 415) return { api: xml, reply: await send(xml, CAPABILITIES) };
  return { api: isSuccess(reply) && bodyKind(reply) === "xml" ? xml : api, reply };
}

/** Some servers that know only the media types of the RESTCONF drafts answer any other with 200 and no body. */
function checkMediaType({ client }: Api, reply: Reply): void {
  if (reply.status !== 200 || bodyKind(reply) !== "empty") return;
  const { message } = client.malformed(reply);
  throw new ProviderError({ code: ProviderErrorCode.ProtocolError, message, remedy: MEDIA_TYPE_REMEDY });
}

async function readContentId(api: Api, profile: DeviceProfile): Promise<string | undefined> {
  for (const root of libraryRoots(profile)) {
    const reply = await send(api, { path: `/data/ietf-yang-library:${root}/${CONTENT_IDS[root]}` });
    const [id] = valuesOf(optionalDocument(api, reply), CONTENT_IDS[root]);
    if (id !== undefined) return id;
  }
  return undefined;
}

/** A server without monitoring data still shows the protocol in its errors or in its API resource. */
async function checkIsRestconf(api: Api, refusal: Reply): Promise<void> {
  if (refusal.status === 403 || refusal.status === 406) throw api.client.rejection(refusal);
  if (descendants(replyDocument(refusal), "error-tag").length > 0) return;
  const reply = await send(api, { path: "" });
  if (optionalDocument(api, reply) === undefined)
    throw api.client.malformed(reply, `no RESTCONF API at this path (HTTP ${String(reply.status)})`);
}

function valuesOf(document: XmlElement | undefined, name: string): readonly string[] {
  return descendants(document, name).map((element) => deviceText(textOf(element)));
}
