import { InvalidArgumentError, type Option } from "commander";
import { isSelector } from "../../../model/device-selector.ts";
import { type RolloutRequest, amountForm, isAmount } from "../../../plan/rollout/rollout.ts";
import { duration, option } from "../command.ts";

type Canary = RolloutRequest["canary"];

export function rolloutFlags(): readonly Option[] {
  return [
    option("--canary <devices>", "roll out to these first: names, a selector, a number or N%; repeatable").argParser(
      addCanary,
    ),
    option("--batch-size <n>", "roll out to this many devices at a time, e.g. 50 or 10%").argParser(amount(1)),
    option("--batch-wait <duration>", "wait this long between batches, e.g. 5m").argParser(duration),
    option("--max-failures <n>", "stop the rollout when more devices fail, e.g. 3 or 5% (default 0)").argParser(
      amount(0),
    ),
  ];
}

export function rolloutOf({ canary, batchSize, batchWait, maxFailures }: RolloutRequest): RolloutRequest | undefined {
  return (canary ?? batchSize ?? batchWait ?? maxFailures) === undefined
    ? undefined
    : { canary, batchSize, batchWait, maxFailures };
}

function amount(least: number): (text: string) => string {
  return (text) => {
    if (isAmount(text, least)) return text;
    throw new InvalidArgumentError(`Expected ${amountForm(least)}.`);
  };
}

function addCanary(text: string, previous: Canary = []): Canary {
  const isCount = /^-?\d+$|%$/u.test(text);
  if (typeof previous !== "object" || (isCount && previous.length > 0))
    throw new InvalidArgumentError("Give either one number, or names and selectors.");
  return isCount
    ? amount(1)(text)
    : [...previous, ...(isSelector(text) ? [text] : text.split(",").map((name) => name.trim()))];
}
