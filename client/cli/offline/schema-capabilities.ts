/** `--capabilities`: the modules and features of a device, from its saved hello or YANG library. */
import { parseCapabilities } from "../../../codec/netconf/capabilities.ts";
import { type LibraryModule, readModuleLibrary } from "../../../codec/netconf/module-list.ts";
import { yangLibraryNamespace } from "../../../codec/netconf/namespaces.ts";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { type XmlElement, childElements, textOf, xmlElement, xmlTextElement } from "../../../codec/xml/xml-element.ts";
import type { ModuleSelector } from "../../../model/yang/compile-yang.ts";
import { usageError } from "../../cli-error.ts";
import { type TextFile, readTextFile } from "../../text-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface AdvertisedSet {
  readonly implement: readonly ModuleSelector[];
  readonly features: ReadonlyMap<string, ReadonlySet<string>>;
}

type Advertised = Pick<LibraryModule, "name" | "revision" | "features" | "deviations">;

/** Deeper than a YANG library in any envelope. */
const MAX_JSON_DEPTH = 16;

/** The union of the files; for a module that several list, the last one counts. */
export async function readAdvertisedSet(paths: readonly string[]): Promise<AdvertisedSet> {
  const modules = new Map<string, Advertised>();
  for (const path of paths) {
    const file = await readTextFile(path, INPUT_LIMITS.data);
    const listed = modulesIn(xmlElement({ namespace: "", name: "file", children: parse(file) }));
    if (listed.length === 0)
      throw usageError(`--capabilities: ${file.name} lists no module. Expected a NETCONF hello or a YANG library.`);
    for (const module of listed) modules.set(module.name, module);
  }
  for (const name of [...modules.values()].flatMap(({ deviations }) => deviations))
    if (!modules.has(name)) modules.set(name, { name, features: [], deviations: [] });
  return {
    implement: Array.from(modules.values(), ({ name, revision }) => ({ name, revision })),
    features: new Map(Array.from(modules.values(), ({ name, features }) => [name, new Set(features)])),
  };
}

function parse({ name, text }: TextFile): readonly XmlElement[] {
  const content = text.trim();
  if (content.startsWith("{")) {
    try {
      return elementsOfJson("data", JSON.parse(content), 0);
    } catch {
      throw usageError(`--capabilities: ${name} is not valid JSON`);
    }
  }
  // The text is already decoded, and a captured hello ends with the NETCONF 1.0 delimiter.
  const xml = parseXml(content.replace(/^<\?xml[^>]*>/, "").replace(/\]\]>\]\]>$/, ""));
  if (xml.kind === "failed") throw usageError(`--capabilities: ${name} is not valid XML: ${xml.error.message}`);
  return [xml.value];
}

/** RFC 7951 members as the XML elements that the library reader takes. */
function elementsOfJson(member: string, value: unknown, depth: number): readonly XmlElement[] {
  const name = { namespace: yangLibraryNamespace, name: member.slice(member.indexOf(":") + 1) };
  if (typeof value === "string") return [xmlTextElement(name, value)];
  if (typeof value !== "object" || value === null || depth > MAX_JSON_DEPTH) return [];
  if (Array.isArray(value)) return value.flatMap((entry) => elementsOfJson(member, entry, depth + 1));
  const children = Object.entries(value).flatMap(([key, child]) => elementsOfJson(key, child, depth + 1));
  return [xmlElement({ ...name, children })];
}

function modulesIn(element: XmlElement): readonly Advertised[] {
  const library = readModuleLibrary(element);
  if (library !== undefined) return library.modules.filter(({ conformance }) => conformance === "implement");
  const children = childElements(element);
  return element.name === "capabilities"
    ? parseCapabilities(children.map(textOf)).modules
    : children.flatMap(modulesIn);
}
