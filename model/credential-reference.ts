/** Tells a credentials reference from a secret that was typed in its place. */

const FORMS: Readonly<Record<string, RegExp>> = {
  env: /^[A-Z_][A-Z0-9_]*$/u,
  file: /^\/[\w./@+-]+$/u,
  command: /^\/[\w./@+-]+$/u,
  agent: /^(?:[A-Za-z_][\w.-]{0,63})?$/u,
};

/** It never quotes the text. */
export const NOT_A_REFERENCE =
  "the credentials look like a password, so they were not stored; give a reference such as env:NET or file:/etc/tenure/net.json";

/** `env:NET` and `agent:noc` have the form of a reference. `env:S3cret!` and `agent:noc:S3cret` do not. */
export function hasReferenceForm(text: string): boolean {
  const [, kind = "", name = ""] = /^(env|file|command|agent):(.*)$/su.exec(text) ?? [];
  return FORMS[kind]?.test(name) === true;
}
