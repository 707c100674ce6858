/** A node costs about 750 bytes as rows and 20 in a baseline, which repeats the whole device. */
const MIN_NODES = 64;
const MIN_SHARE = 1 / 32;

/** The check replays the journal with this rule, so changing it needs a new migration. An object, for tests to replace it. */
export const threshold = {
  /** Is a write of `written` nodes stored as a baseline? `held`: the size of the device's newest baseline. */
  needsBaseline: (written: number, held: number): boolean => written >= Math.max(MIN_NODES, held * MIN_SHARE),
};
