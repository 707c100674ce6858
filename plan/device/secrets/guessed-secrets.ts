/** Whether the secrets of a device are known from its model, or only guessed from the words of its lines. */
import { type CliRules, isWritable } from "../profile/cli-rules.ts";

const SECRET_SLOT = /\{(?:[\w-]+:)?secret/u;

/** True of a CLI profile that only reads, or whose patterns mark no secret. One of its secrets may be readable. */
export function guessesSecrets({ dialect, shell }: CliRules): boolean {
  if (dialect === undefined) return false;
  const marksSecrets = dialect.patterns?.some((text) => SECRET_SLOT.test(text)) === true;
  return !marksSecrets || !isWritable(shell);
}
