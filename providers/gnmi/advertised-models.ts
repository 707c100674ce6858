/** The modules of a device, from its Capabilities. gNMI serves no module texts. */
import type { JsonValue } from "../../codec/json/json-value.ts";
import type { GnmiPathElem } from "../../codec/path/gnmi-path-text.ts";
import { localName } from "../../model/path.ts";
import type { CapabilityResponse, Model } from "../../proto/gnmi.ts";
import type { AdvertisedModule, ModuleList } from "../capability.ts";
import { ProviderErrorCode, isProviderError } from "../error.ts";
import { deviceText } from "../transport/device-text.ts";
import { MalformedReply } from "../../codec/gnmi/malformed-reply.ts";
import { jsonOf, typedValueOf } from "./decode/update-value.ts";
import { type GnmiSession, readEncoding, requestPath } from "./gnmi-session.ts";

export function announcementOf({
  gnmiVersion = "",
  supportedEncodings = [],
  supportedModels = [],
}: CapabilityResponse): readonly string[] {
  const lines = [
    `gnmi-version=${gnmiVersion}`,
    ...supportedEncodings.map((encoding) => `encoding=${String(encoding)}`),
    ...supportedModels.map(
      (model) => `module=${moduleName(model)}&version=${model.version ?? ""}&organization=${model.organization ?? ""}`,
    ),
  ];
  return [...new Set(lines.map((line) => deviceText(line)))].sort();
}

export async function listModules(session: GnmiSession): Promise<ModuleList> {
  const models = (session.capabilities?.supportedModels ?? []).map(advertisedModule);
  const modules = new Map(
    models.filter(({ name }) => /^[A-Za-z_][\w.-]*$/u.test(name)).map((each) => [each.name, each]),
  );
  const source = session.options.features;
  const warnings =
    session.capabilities === undefined
      ? ["The device does not implement gNMI Capabilities, so its modules and encodings are unknown."]
      : [];
  if (source !== undefined) {
    const name = source.module;
    const features = await readFeatures(session, source.path);
    if (features.length > 0) modules.set(name, { name, role: "implement", ...modules.get(name), features });
    else warnings.push(`the device does not list the features of ${name} (options.features)`);
  }
  return { modules: [...modules.values()], warnings };
}

/** SR Linux puts the namespace before the name; other servers give the file name. */
function moduleName({ name = "" }: Model): string {
  return name.slice(name.lastIndexOf(":") + 1).replace(/(@[\d-]{10})?(\.yang)?$/u, "");
}

/** The version is a revision, an OpenConfig version, or a software release, which selects nothing. */
function advertisedModule(model: Model): AdvertisedModule {
  const { version = "" } = model;
  return {
    name: moduleName(model),
    role: "implement",
    ...(/^\d{4}-\d\d-\d\d$/u.test(version) ? { revision: version } : {}),
    ...(/^\d+\.\d+\.\d+$/u.test(version) ? { version } : {}),
  };
}

async function readFeatures(session: GnmiSession, elem: readonly GnmiPathElem[]): Promise<readonly string[]> {
  try {
    const request = { path: [requestPath(session.options, elem)], encoding: readEncoding(session) };
    const updates = (await session.client.get(request)).flatMap(({ update = [] }) => update);
    return updates
      .flatMap((update) => typedValueOf(update) ?? [])
      .flatMap((value) => stringsIn(jsonOf(value)))
      .map(localName)
      .sort();
  } catch (error) {
    if (error instanceof MalformedReply || (isProviderError(error) && error.code === ProviderErrorCode.DeviceRejected))
      return [];
    throw error;
  }
}

function stringsIn(json: JsonValue): readonly string[] {
  if (json.kind === "object") return json.members.flatMap(({ value }) => stringsIn(value));
  if (json.kind === "array") return json.items.flatMap(stringsIn);
  return json.kind === "string" ? [json.value] : [];
}
