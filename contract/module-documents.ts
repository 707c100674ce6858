/** Documents that hold the YANG modules of a device. */
import type { discovery } from "./api/devices/views.ts";
import type { Output } from "./api/schema.ts";

export interface ModuleSetDocument {
  readonly format: "tenure-module-set/1";
  readonly modules: readonly {
    readonly name: string;
    readonly revision?: string | undefined;
    readonly role: "implement" | "import" | "submodule";
    readonly features: readonly string[];
    /** Digest of the module's text. */
    readonly text: string;
  }[];
}

/** Module texts that a person gave for a device which cannot serve its own. */
export interface GivenModulesDocument {
  readonly format: "tenure-given-modules/1";
  readonly modules: readonly { readonly name: string; readonly text: string }[];
}

/** The index of a `--yang` folder. Each text is a document of its own, shared by all folders that contain it. */
export interface ModuleFolderDocument {
  readonly format: "tenure-module-folder/1";
  readonly files: readonly {
    readonly path: string;
    readonly name: string;
    readonly revision?: string | undefined;
    readonly version?: string | undefined;
    /** Digest. */
    readonly text: string;
  }[];
}

/** What the user says where the device is silent. */
export interface ModuleSelection {
  /** `NAME` or `NAME@REVISION`, implemented in addition to the advertised modules. */
  readonly implement?: readonly string[] | undefined;
  /** By module. */
  readonly features?: Readonly<Record<string, readonly string[]>> | undefined;
  /** Use the folder's text even if the device serves the module. */
  readonly preferFolder?: boolean | undefined;
}

/** The module texts that devices of one software release serve. */
export interface ModuleDownloads {
  /** Digest of everything that the device advertises. */
  readonly release: string;
  /** Digest of a DownloadsDocument. */
  readonly texts: string;
}

export interface DownloadsDocument {
  readonly format: "tenure-module-downloads/1";
  /** Text digests by `NAME@REVISION`, as requested. */
  readonly texts: Readonly<Record<string, string>>;
}

/** The downloads of all recorded devices. */
export interface DownloadIndexDocument {
  readonly format: "tenure-download-index/1";
  readonly releases: readonly ModuleDownloads[];
}

export type Discovery = Omit<Output<typeof discovery>, "format">;

export interface DiscoveryDocument extends Discovery {
  readonly format: "tenure-discovery/1";
}
