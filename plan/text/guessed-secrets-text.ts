/** The warning about guessed secrets, for `device add` and a first import. */

export function guessedSecretsText(profile: string): readonly string[] {
  return [
    `secrets are guessed by profile ${profile}, and one that it misses is stored in clear text.`,
    `To list the readable lines of a saved configuration: tenure convert --profile ${profile} --to json FILE | grep -E '"(text|body)"'`,
    "To hide a line, add it to dialect.secretLines in a profile of your own, before the first import or drift check.",
  ];
}
