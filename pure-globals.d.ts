/**
 * The only globals beyond the language itself that pure folders may use. Both exist in Node and in Temporal's
 * workflow sandbox and depend on their input alone. Everything else (timers, console, process, files, clocks) is
 * left undeclared on purpose, so that using it in a pure folder is a compile error.
 */

interface TextEncoder {
  encode(input?: string): Uint8Array<ArrayBuffer>;
}
declare var TextEncoder: { new (): TextEncoder };

interface TextDecoder {
  decode(input?: Uint8Array, options?: { readonly stream?: boolean }): string;
}
declare var TextDecoder: {
  /** The sandbox has only UTF-8. The others are for files, which workflows never read. */
  new (
    label?: "utf-8" | "utf-16le" | "utf-16be" | "windows-1252",
    options?: { readonly fatal?: boolean; readonly ignoreBOM?: boolean },
  ): TextDecoder;
};
