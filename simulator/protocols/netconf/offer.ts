import type { SchemaModule } from "../../../model/schema.ts";
import type { ModuleLibrary } from "../../datastore/module-library.ts";
import type { Dialect } from "./dialect.ts";
import { baseCapability, monitoringNamespace, yangLibraryNamespace } from "./netconf-names.ts";
import type { ReportMode, WithDefaultsMode } from "../../datastore/with-defaults.ts";

type Offered = "offered" | "none";

/** What the device says it can do, and does. Every part can be switched off by itself. */
export interface DeviceOffer {
  readonly bases: readonly ("1.0" | "1.1")[];
  readonly candidate: Offered;
  readonly writableRunning: Offered;
  /**
   * `none`: running survives a reboot. Otherwise a reboot loads startup, which is a full datastore (`offered`), advertised
   * but only for copy-config and delete-config (`copy-only`), the same without the capability (`unadvertised`), or
   * reached by `saveRpc` alone (`hidden`).
   */
  readonly startup: Offered | "copy-only" | "unadvertised" | "hidden";
  /** A vendor RPC that copies running to startup. It needs the child `parameter` and answers with `<result>`, if given. */
  readonly saveRpc?: {
    readonly namespace: string;
    readonly name: string;
    readonly parameter?: string;
    readonly result?: string;
  };
  readonly confirmedCommit: "1.1" | "1.0" | "none";
  readonly validate: "1.1" | "1.0" | "none";
  readonly rollbackOnError: Offered;
  readonly withDefaults: {
    readonly basicMode: WithDefaultsMode;
    readonly alsoSupported: readonly ReportMode[];
    /** `none`: the basic mode is used, but neither announced nor may another be asked for. */
    readonly capability: Offered;
  };
  /** get-schema and the list of schemas (RFC 6022). */
  readonly monitoring: Offered;
  /** The YANG library of RFC 7895 (`offered`; `as-module` without its capability) or of RFC 8525 (`1.1`). */
  readonly yangLibrary: Offered | "as-module" | "1.1";
  /** `:notification` and `:interleave` (RFC 5277). Default: none. */
  readonly notifications?: Offered;
  readonly dialect: Dialect;
}

/** Everything but writable-running and startup, as a modern router has it. */
export const defaultOffer: DeviceOffer = {
  bases: ["1.0", "1.1"],
  candidate: "offered",
  writableRunning: "none",
  startup: "none",
  confirmedCommit: "1.1",
  validate: "1.1",
  rollbackOnError: "offered",
  withDefaults: {
    basicMode: "explicit",
    alsoSupported: ["report-all", "report-all-tagged", "trim"],
    capability: "offered",
  },
  monitoring: "offered",
  yangLibrary: "offered",
  dialect: {},
};

const standard = "urn:ietf:params:netconf:capability:";

/** The capabilities of the server's hello. `recorded` replaces all of them, or the modules if it has no base capability. */
export function capabilityUris(
  offer: DeviceOffer,
  library: ModuleLibrary,
  recorded?: readonly string[],
): readonly string[] {
  if (recorded?.some((uri) => uri.startsWith("urn:ietf:params:netconf:base:")) === true) return recorded;
  const own = [...protocolUris(offer), ...discoveryUris(offer, library), ...(offer.dialect.capabilities ?? [])];
  const uris = [...own, ...(recorded ?? moduleUris(offer, library))];
  // One capability for each module; the later one has its real revision and features.
  return [...new Map(uris.map((uri) => [/[?&]module=([^&]+)/u.exec(uri)?.[1] ?? uri, uri])).values()];
}

function protocolUris(offer: DeviceOffer): readonly string[] {
  const uris: string[] = offer.bases.map((base) => baseCapability[base]);
  if (offer.writableRunning === "offered") uris.push(`${standard}writable-running:1.0`);
  if (offer.candidate === "offered") uris.push(`${standard}candidate:1.0`);
  if (offer.confirmedCommit !== "none") uris.push(`${standard}confirmed-commit:${offer.confirmedCommit}`);
  if (offer.rollbackOnError === "offered") uris.push(`${standard}rollback-on-error:1.0`);
  if (offer.validate !== "none") uris.push(`${standard}validate:${offer.validate}`);
  if (offer.startup === "offered" || offer.startup === "copy-only") uris.push(`${standard}startup:1.0`);
  if (offer.notifications === "offered") uris.push(`${standard}notification:1.0`, `${standard}interleave:1.0`);
  const { basicMode, alsoSupported, capability } = offer.withDefaults;
  if (capability === "offered") {
    const also = alsoSupported.length === 0 ? "" : `&also-supported=${alsoSupported.join(",")}`;
    uris.push(`${standard}with-defaults:1.0?basic-mode=${basicMode}${also}`);
  }
  return uris;
}

function discoveryUris({ monitoring, yangLibrary, dialect }: DeviceOffer, { setId }: ModuleLibrary): readonly string[] {
  const asModule = `${monitoringNamespace}?module=ietf-netconf-monitoring&revision=2010-10-04`;
  const forms = { module: [asModule], namespace: [monitoringNamespace], both: [monitoringNamespace, asModule] };
  const libraries = {
    none: [],
    offered: [`${standard}yang-library:1.0?revision=2016-06-21&module-set-id=${setId}`],
    "as-module": [`${yangLibraryNamespace}?module=ietf-yang-library&revision=2016-06-21`],
    "1.1": [`${standard}yang-library:1.1?revision=2019-01-04&content-id=${setId}`],
  };
  return [...(monitoring === "none" ? [] : forms[dialect.monitoringCapability ?? "module"]), ...libraries[yangLibrary]];
}

/** Modules of YANG 1.1 are advertised only through the YANG library (RFC 7950, section 5.6.4), if there is one. */
function moduleUris(
  { yangLibrary, dialect: { helloModules } }: DeviceOffer,
  library: ModuleLibrary,
): readonly string[] {
  if (helloModules === "none") return [];
  const all = helloModules !== undefined || yangLibrary === "none";
  const modules = library.modules.filter((module) => !module.importOnly && (all || module.yangVersion === "1"));
  const submodules = helloModules === "with-submodules" ? [...library.submodules.values()].flat() : [];
  return [...modules, ...submodules.map((each) => ({ ...each, features: [], deviatedBy: [] }))].map(moduleUri);
}

function moduleUri(module: Pick<SchemaModule, "name" | "namespace" | "revision" | "features" | "deviatedBy">): string {
  let uri = `${module.namespace}?module=${module.name}`;
  if (module.revision !== undefined) uri += `&revision=${module.revision}`;
  if (module.features.length > 0) uri += `&features=${module.features.join(",")}`;
  if (module.deviatedBy.length > 0) uri += `&deviations=${module.deviatedBy.join(",")}`;
  return uri;
}
