/** The resources that describe the server: host-meta, the API root, capabilities, the YANG library and module texts. */
import { restconfCapability } from "../../../codec/restconf-names.ts";
import { type XmlElement, childElements, findChild, textOf } from "../../../codec/xml/xml-element.ts";
import { findModuleText } from "../../datastore/module-library.ts";
import { deviceState } from "../../device-state.ts";
import type { Device } from "../../device.ts";
import { type Reply, type Request, builderOf, documentReply, notFound, textReply } from "./messages.ts";
import type { RestconfServerOptions } from "./options.ts";

/** Matches a path below the datastore resource that `discover` serves. */
export const SERVER_DATA = /^\/ietf-(yang-library|restconf-monitoring)(:|%3A)/iu;

export function discover(device: Device, options: RestconfServerOptions, request: Request): Reply {
  const { root } = options;
  if (request.path === "/.well-known/host-meta") {
    const link = `<Link rel="restconf" href="${root}"/>`;
    return textReply("application/xrd+xml", `<XRD xmlns="http://docs.oasis-open.org/ns/xri/xrd-1.0">${link}</XRD>`);
  }
  if (!`${request.path}/`.startsWith(`${root}/`)) throw notFound();
  const names = request.path
    .slice(root.length)
    .split("/")
    .filter((name) => name !== "");
  if (names[0] === "modules") {
    const module = findModuleText(device.library, names[1] ?? "", names[2]);
    if (module.kind === "error") throw notFound();
    return textReply("application/yang", module.text);
  }
  const data = names[0] === "data" ? [restconfState(device, options), ...libraries(device, request.origin + root)] : [];
  const found = names.reduce<XmlElement | undefined>(
    (parent, name) => parent && childElements(parent).find((child) => child.name === name.replace(/^.*(:|%3A)/iu, "")),
    apiResource(device, data),
  );
  if (found === undefined) throw notFound();
  return documentReply(request.encoding, found);
}

function apiResource({ offer }: Device, data: readonly XmlElement[]): XmlElement {
  const element = builderOf("ietf-restconf");
  const version = element("yang-library-version", offer.yangLibrary === "1.1" ? "2019-01-04" : "2016-06-21");
  return element("restconf", [element("data", data), element("operations"), version]);
}

function restconfState({ offer: { withDefaults } }: Device, { yangPatch }: RestconfServerOptions): XmlElement {
  const element = builderOf("ietf-restconf-monitoring");
  const uris = [
    `${restconfCapability("defaults")}?basic-mode=${withDefaults.basicMode}`,
    ...(withDefaults.capability === "offered" ? [restconfCapability("with-defaults")] : []),
    ...(yangPatch === "none" ? [] : [restconfCapability("yang-patch")]),
  ];
  return element("restconf-state", [
    element(
      "capabilities",
      uris.map((uri) => element("capability", uri)),
    ),
  ]);
}

function libraries({ offer, library, datastores }: Device, api: string): readonly XmlElement[] {
  const state = deviceState({
    offer: { ...offer, monitoring: "none" },
    capabilities: [],
    library,
    datastores,
    sessions: [],
  });
  return state.map((root) => withUrls(root, api, root.name === "yang-library" ? "location" : "schema"));
}

function withUrls(element: XmlElement, api: string, leaf: string): XmlElement {
  const children = element.children.map((child) => (child.kind === "text" ? child : withUrls(child, api, leaf)));
  if (!element.name.endsWith("module")) return { ...element, children };
  const id = ["name", "revision"].flatMap((name) => findChild(element, element.namespace, name) ?? []).map(textOf);
  return {
    ...element,
    children: [...children, builderOf("ietf-yang-library")(leaf, `${api}/modules/${id.join("/")}`)],
  };
}
