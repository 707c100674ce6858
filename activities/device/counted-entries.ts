/** Refuses typed sequence numbers that would mean other entries on the device. */
import { STEP, readEntries } from "../../codec/cli/lists/entries.ts";
import { entryTexts, isRuleList, listSetting, numberingOf } from "../../codec/cli/lists/rule-list.ts";
import type { CountedList } from "../../codec/cli/lists/typed-lists.ts";
import { stateOf } from "../../codec/cli/predict/state.ts";
import { ownText, statementsIn } from "../../codec/cli/statements.ts";
import type { DataTree } from "../../model/tree.ts";
import { type DeviceConnection, canReadOutput } from "../../providers/capability.ts";
import { RefusedError } from "../../server/base/refused-error.ts";

const SHOWN_NUMBERS = 12;
const REMEDY =
  "Leave out the numbers: negate an entry's text, and write a new entry above the one that is to follow it";

export async function refuseOtherNumbers(
  connection: DeviceConnection,
  running: DataTree,
  counted: readonly CountedList[] = [],
): Promise<void> {
  if (counted.length === 0 || !canReadOutput(connection)) return;
  const state = stateOf(running);
  const lists = statementsIn(state.top.pattern, running.roots).filter(isRuleList);
  for (const { header, rules } of counted) {
    const list = lists.find((each) => ownText(each) === header);
    const command = list && listSetting(state, [list], "numbers");
    if (list === undefined || command === undefined) continue;
    const shown = readEntries(numberingOf(state, [list], []), entryTexts(state, [list]));
    if (shown.entries.map(({ rule }) => rule).join("\n") !== rules.join("\n"))
      throw new RefusedError(
        `the text names entries of ${header} by number, but the device has other entries or another order than the ` +
          `desired configuration. Nothing was sent. ${REMEDY}`,
        [],
      );
    const output = await connection.readOutput(command);
    const numbers = output.match(/^ +\d+(?= )/gmu)?.map(Number) ?? [];
    if (numbers.length === rules.length && numbers.every((each, at) => each === (at + 1) * STEP)) continue;
    throw new RefusedError(
      `the text counts the ${String(rules.length)} entries of ${header} as 10, 20 and so on, but "${command}" has ` +
        `${numbers.slice(0, SHOWN_NUMBERS).join(", ") || "no numbers"}. Nothing was sent. ${REMEDY}`,
      [],
    );
  }
}
