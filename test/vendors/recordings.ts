/** Readers for the published files under TENURE_VENDOR_DIR. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { DeviceSettings } from "../../simulator/create-device.ts";

export const vendorDirectory = process.env["TENURE_VENDOR_DIR"] ?? "";

export function vendorPath(path: string): string {
  return resolve(vendorDirectory, path);
}

/** The capabilities of the first hello in an XML file, a libscrapli YAML file or a Python list. */
export function readHello(path: string): readonly string[] {
  const [text = ""] = readFileSync(vendorPath(path), "utf8").split("]]>]]>");
  if (path.endsWith(".py")) return [...text.matchAll(/"(urn:[^"]+)"/gu)].map(([, uri = ""]) => uri);
  if (path.endsWith(".yaml")) {
    return [...text.matchAll(/ name: (\S+)\n +revision: *(\S*)/gu)].map(([, uri = "", revision = ""]) =>
      revision === "" ? uri : `${uri}&revision=${revision}`,
    );
  }
  return [...text.matchAll(/<(?:\w+:)?capability>([^<]+)/gu)].map(([, uri = ""]) =>
    uri.trim().replaceAll("&amp;", "&"),
  );
}

/** The modules, deviation modules and features that a hello advertises. */
export function advertised(hello: readonly string[]): Required<Pick<DeviceSettings, "implement" | "features">> {
  const modules = hello.map((uri) => new URLSearchParams(uri.split("?")[1])).filter((each) => each.has("module"));
  const values = (module: URLSearchParams, name: string): string[] => module.get(name)?.split(",") ?? [];
  return {
    implement: [...new Set(modules.flatMap((each) => [...values(each, "module"), ...values(each, "deviations")]))],
    features: Object.fromEntries(modules.map((each) => [each.get("module") ?? "", values(each, "features")])),
  };
}

/** A get-config reply, or the `<configuration>` in the output of the Junos command line. */
export function readConfiguration(path: string): string {
  const text = readFileSync(vendorPath(path), "utf8");
  return text.includes("xmlns:junos") ? text.replace(/<cli>\s*<banner>[^<]*<\/banner>\s*<\/cli>/u, "") : text;
}

const secretLeaf =
  /(<(?:password|secret|encrypted-password|password-hashed|key|snmp-community-string)>)([^<\s][^<]*)/gu;

/**
 * Finds the passwords and keys of a configuration. Short ones get a suffix, because lab passwords such as a vendor's
 * name also occur as user names and in module texts.
 */
export function markSecrets(config: string): { readonly config: string; readonly secrets: readonly string[] } {
  const secrets: string[] = [];
  const marked = config.replaceAll(secretLeaf, (_, tag: string, value: string) => {
    const secret = value.length < 16 ? `${value}Zq7x` : value;
    secrets.push(secret.slice(0, 60));
    return tag + secret;
  });
  return { config: marked, secrets };
}
