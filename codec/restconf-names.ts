/** Media types, namespaces and capabilities of RFC 8040 and RFC 8072. */
export type RestconfEncoding = "json" | "xml";

export const dataMediaType = (encoding: RestconfEncoding): string => `application/yang-data+${encoding}`;
export const patchMediaType = (encoding: RestconfEncoding): string => `application/yang-patch+${encoding}`;

/** The XML namespace of an IETF module. */
export const ietfNamespace = (module: string): string => `urn:ietf:params:xml:ns:yang:${module}`;

export function restconfCapability(name: "defaults" | "depth" | "fields" | "with-defaults" | "yang-patch"): string {
  return `urn:ietf:params:restconf:capability:${name}:1.0`;
}
