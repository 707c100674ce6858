/** What the approver of a device test agrees to. The terms are in the plan's header, and so in its digest. */
import type { Stored } from "../documents/fields.ts";
import type { testTerms } from "../documents/header-schema.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import { counted } from "../text/value-text.ts";

export type TestTerms = Stored<typeof testTerms>;

/** Some devices count the timer in minutes. The longest must fit into one activity. */
export const TIMER_SECONDS = { least: 5, usual: 60, most: 300 } as const;

export function testTermsText({ timerSeconds, port, walk }: TestTerms): string {
  const shut = port === undefined ? "" : ` ${port} stays shut down.`;
  const walked =
    walk === undefined
      ? ""
      : `Walk: ${counted(walk.lines, "line")} from ${walk.files.join(", ")}. Each is typed and removed, without a rollback timer; those commands are not listed here. The test below follows if every prediction was right. `;
  return `${walked}Device test: where the device offers it, the change rolls back once by a ${timerSeconds} s timer. It is then written, confirmed, saved, undone and saved again. Desired state does not change.${shut}`;
}

/** A profile's `options` cannot mark its devices. */
export function labRefusal(device: string, providerOptions: Readonly<Record<string, string>> = {}): string | undefined {
  if (providerOptions["lab"] === "true") return undefined;
  return `a walk interrupts traffic, and ${device} is not marked as a lab device. If it is one, run: tenure device set ${device} --provider-option lab=true`;
}

/** Why these operations are not harmless enough for a test; undefined if they are. */
export function testRefusal(
  device: string,
  operations: readonly Pick<OperationDocument, "op" | "path" | "impact">[],
  effects: readonly { readonly message: string }[] = [],
): string | undefined {
  const [only, ...more] = operations;
  const other = `Choose another leaf: tenure device test ${device} --path PATH`;
  if (only === undefined) return `${device} already has the test value. Choose another with --value`;
  if (more.length > 0 || (only.op !== "create" && only.op !== "replace"))
    return `the test would change more than one leaf on ${device}. Check for pending changes with: tenure drift ${device}. ${other}`;
  const reason = only.impact === "ordinary" ? effects[0]?.message : `its impact is ${only.impact}`;
  return reason === undefined ? undefined : `a test does not change ${only.path} on ${device}: ${reason}. ${other}`;
}
