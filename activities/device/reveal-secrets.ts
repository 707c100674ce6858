/** Clear texts of the secrets that a change writes: fetched before the session opens, told only while it renders. */
import { WITHHELD_SECRET } from "../../codec/data-scope.ts";
import type { SealedValue } from "../../model/value.ts";
import type { Operation } from "../../plan/operation.ts";
import { sentSecrets } from "../../plan/device/secrets/written-secrets.ts";
import { ProviderError, ProviderErrorCode } from "../../providers/error.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import type { SecretBox } from "../../runtime/secrets/secrets.ts";

export interface RevealOptions {
  readonly device: string;
  readonly owner: Pick<ServerClient, "getCiphertext">;
  readonly secrets: SecretBox;
}

export interface Revealer {
  /** Only secrets that the operations carry can be revealed; any other asks for trouble and throws. */
  readonly reveal: (sealed: SealedValue) => string;
  /** Words of the device without those secrets: some devices repeat the value that they refuse. */
  readonly conceal: (words: string) => string;
}

export async function revealer(
  operations: readonly Operation[],
  { device, owner, secrets }: RevealOptions,
): Promise<Revealer> {
  const clear = new Map<string, string>();
  for (const { sealed, path } of sentSecrets(operations)) {
    const text = secrets.unseal(sealed, { device, path }, await owner.getCiphertext(sealed));
    // Releases up to 0.16.0 stored it, in desired state and in versions.
    if (text === WITHHELD_SECRET)
      throw new ProviderError({
        code: ProviderErrorCode.InvalidArgument,
        message: `${path} is the placeholder of a secret that the account could not read; set the secret, or import the device again`,
      });
    clear.set(nameOf(sealed), text);
  }
  const texts = [...new Set(clear.values())].filter((text) => text !== "").sort((a, b) => b.length - a.length);
  return {
    reveal: (sealed) => {
      const text = clear.get(nameOf(sealed));
      if (text === undefined) throw new RangeError("the secret is not part of any operation");
      return text;
    },
    conceal: (words) => texts.reduce((left, text) => left.replaceAll(text, "(secret)"), words),
  };
}

function nameOf(sealed: SealedValue): string {
  return `${sealed.keyId}:${sealed.hmac}`;
}
