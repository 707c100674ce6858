/** Documents that hold the YANG modules of a device. */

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
