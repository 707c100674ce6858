/** The server's side of secrets in services: resolving, encrypting and storing them. */
import type { GraphStore } from "../../../graph/store.ts";
import { type ResolvedSecret, resolveSecret } from "../../../runtime/secrets/secret-reference.ts";
import type { IdentityKey, SecretBox } from "../../../runtime/secrets/secrets.ts";
import type { SecretKeeper } from "../../../services/compile/secret-values.ts";
import { isAllowedReference } from "../../../runtime/secrets/allowed-reference.ts";
import type { AccessControl } from "../../base/identity/access-control.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { readIdentityKey } from "../../inventory/secrets/line-identities.ts";

interface SecretSources {
  readonly store: GraphStore;
  readonly openSecrets?: (() => Promise<SecretBox>) | undefined;
  readonly access?: AccessControl | undefined;
  readonly agent?: string | undefined;
  readonly limitsSecretRefs?: boolean | undefined;
}

export const NO_REFERENCES =
  "the change needs a secretRef, and Tenure reads no file, variable or program for an agent; a person must submit it";

/** Keepers by device id for one submission, in which each reference is read once. */
export function secretKeepers(sources: SecretSources): (device: string) => SecretKeeper {
  const { store, openSecrets, access, agent, limitsSecretRefs = false } = sources;
  const resolved = new Map<string, ResolvedSecret>();
  let box: SecretBox | undefined;
  let identityKey: IdentityKey | undefined;
  const openBox = async (): Promise<SecretBox> => {
    if (openSecrets === undefined) throw new RangeError("the server has no secret key");
    return (box ??= await openSecrets());
  };
  const keeperOf = (device: string, isLimited: boolean): SecretKeeper => ({
    limited: () => keeperOf(device, true),
    async identifier() {
      identityKey ??= await readIdentityKey(store, await openBox());
      return identityKey.forDevice(device);
    },
    async resolve(reference) {
      // Thrown, because a trial compilation would ignore a problem and plan something else.
      if (agent !== undefined) throw new RefusedError(NO_REFERENCES, []);
      if ((isLimited || access?.hasUsers()) && !isAllowedReference(access?.secretRefs ?? [], reference))
        return { problem: "not allowed by auth.secretRefs in the server's config.yaml" };
      const secret = resolved.get(reference) ?? (await resolveSecret(reference));
      resolved.set(reference, secret);
      return secret;
    },
    async seal({ type, text }, path) {
      const { sealed, ciphertext } = (await openBox()).seal({ device, path, type, text });
      await store.sealedDocuments.put(sealed, ciphertext);
      return sealed;
    },
  });
  return (device) => keeperOf(device, limitsSecretRefs);
}
