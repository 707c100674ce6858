/** Returns a device to its configuration before the walk. The profile may be wrong, so only reads show progress. */
import { matchLine, wordsOf } from "../../../codec/cli/match-line.ts";
import { TYPED_DELIMITERS, textWithBody } from "../../../codec/cli/print-lines.ts";
import { bodyOf, negation } from "../../../codec/cli/statements.ts";
import { undoCommands } from "../../cli/commands.ts";
import { isGroup } from "./printed.ts";
import { removeAdded, removeBlockOf, removeLine } from "./remove-lines.ts";
import { type Walker, secretsOf } from "./walker.ts";

const ROUNDS = 2;

/** From the gentlest to the most drastic. */
const REMEDIES: readonly ((walker: Walker) => Promise<void>)[] = [
  sendPlannedUndo,
  async (walker) => {
    for (const line of walker.addedLines) if (walker.now.keys.has(line.key)) await removeLine(walker, line);
  },
  typeLostLines,
  async (walker) => {
    for (const line of walker.addedLines) await removeBlockOf(walker, line);
  },
  typeLostLines,
];

/** Returns false if it paused. Lines that could not be restored are in `addedLines` and `lostLines`. */
export async function walkBack(walker: Walker): Promise<boolean> {
  if (!(await removeAdded(walker, () => false))) return false;
  for (let round = 0; round < ROUNDS; round += 1)
    for (const remedy of REMEDIES) if (!isAtStart(walker)) await remedy(walker);
  await removeEmptyBlocks(walker);
  return true;
}

export function isAtStart({ addedLines, lostLines }: Walker): boolean {
  return addedLines.length + lostLines.length === 0;
}

/** To the profile they do not exist. FRR 8 keeps printing one if its interface is active. */
async function removeEmptyBlocks(walker: Walker): Promise<void> {
  const { start, now, device } = walker;
  const isKnown = (text: string): boolean => now.keys.has(text) || start.top.some((line) => line.text === text);
  for (const { text, children } of now.top) {
    const pattern = matchLine(device.dialect.root, wordsOf(text), { absence: "none" })?.step.pattern;
    if (children.length > 0 || pattern?.has.vanishes === undefined || isKnown(text)) continue;
    await walker.send({
      purpose: "restore",
      blocks: [],
      command: negation(text, device.dialect.negation),
      secrets: [],
    });
  }
}

/** The planner knows the order of commands, and how to edit a rule list. */
async function sendPlannedUndo(walker: Walker): Promise<void> {
  const blocks: string[] = [];
  for (const command of undoCommands(walker.device.dialect, walker.now.tree, walker.start.tree).commands) {
    const { text, mode, depth, changes, isAction } = command;
    blocks.splice(depth);
    const opens = mode === "enters";
    if (mode !== "leaves" && isAction !== true && (!opens || changes.length > 0))
      await walker.send({ purpose: "restore", blocks: [...blocks], command: text, opens, secrets: secretsIn(command) });
    if (opens) blocks.push(text);
  }
}

function secretsIn({
  text,
  shown,
  isPredicted,
}: {
  text: string;
  shown: string;
  isPredicted: boolean;
}): readonly string[] | undefined {
  return isPredicted ? text.split(" ").filter((word) => !shown.split(" ").includes(word)) : undefined;
}

async function typeLostLines(walker: Walker): Promise<void> {
  for (const line of walker.lostLines.filter((each) => !isGroup(each))) {
    if (walker.now.keys.has(line.key)) continue;
    const body = line.placed && bodyOf(line.placed.node);
    const command = textWithBody(walker.device.dialect, { text: line.text, body }, TYPED_DELIMITERS);
    await walker.send({ purpose: "restore", blocks: line.blocks, command, secrets: secretsOf(line) });
  }
}
