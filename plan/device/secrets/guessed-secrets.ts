/** Whether the secrets of a device are known from its model, or only guessed from the words of its lines. */
import { type CliRules, isWritable } from "../profile/cli-rules.ts";

const SECRET_SLOT = /\{(?:[\w-]+:)?secret/u;

/** True of a CLI profile that only reads, or whose patterns mark no secret. One of its secrets may be readable. */
export function guessesSecrets({ dialect, shell }: CliRules): boolean {
  if (dialect === undefined) return false;
  const marksSecrets = dialect.patterns?.some((text) => SECRET_SLOT.test(text)) === true;
  return !marksSecrets || !isWritable(shell);
}

/** For `device add` and a first import. */
export function guessedSecretsText(profile: string): readonly string[] {
  return [
    `secrets are guessed by profile ${profile}, and one that it misses is stored in clear text.`,
    `To list the readable lines of a saved configuration: tenure convert --profile ${profile} --to json FILE | grep -E '"(text|body)"'`,
    "To hide a line, add it to dialect.secretLines in a profile of your own, before the first import or drift check.",
  ];
}
