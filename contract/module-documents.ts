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
