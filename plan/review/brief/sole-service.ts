/** The plan of one service needs no block for it, if a remark beside its devices can say what their diffs do not. */
import type { PlainJson } from "../../documents/plain-json.ts";
import type { PlanHeader, PlanSection, PlannedInstance } from "../../documents/plan-document.ts";
import { isContent } from "../../text/value-text.ts";
import { targetLines } from "../header-review.ts";
import { CHANGE_MARKS, type DiffLine, type ReviewBlock } from "../review.ts";
import { isBuiltInKind } from "../services/document-label.ts";
import { fieldLines, parameterLines } from "../services/parameter-lines.ts";

const LONGEST_REMARK = 80;

/** `services` is the block of the plan's documents. Returns it, followed by `devices`. */
export function withSoleService(
  header: PlanHeader,
  sections: readonly PlanSection[],
  services: ReviewBlock,
  devices: readonly ReviewBlock[],
): readonly ReviewBlock[] {
  const instance = soleInstance(header);
  const written = sections.filter(({ operations }) => operations.length > 0).map(({ name }) => name);
  const remark = instance && written.length > 0 ? remarkOf(instance, written) : undefined;
  const isCause = ({ lines, cause }: ReviewBlock): boolean =>
    lines.length === 0 || cause === `service ${instance?.service}`;
  const isShort = remark !== undefined && remark.length <= LONGEST_REMARK;
  if (!isShort || services.notes.length > 0 || !devices.every(isCause)) return [services, ...devices];
  return [
    { ...services, brief: { isHidden: true } },
    ...devices.map((block) =>
      block.lines.length === 0 ? block : { ...block, brief: { ...block.brief, cause: remark } },
    ),
  ];
}

function soleInstance({ instances = [], definitions, upgrades, unread }: PlanHeader): PlannedInstance | undefined {
  const [instance, other] = instances;
  if (other !== undefined || [definitions, upgrades, unread].some((each) => (each?.length ?? 0) > 0)) return undefined;
  const isPlain =
    (instance?.renamedFrom ?? instance?.waiting) === undefined && (instance?.allocations ?? []).length === 0;
  return isPlain ? instance : undefined;
}

function remarkOf(instance: PlannedInstance, written: readonly string[]): string | undefined {
  const { service, before, after, fields = [] } = instance;
  const parameters = unshownParameters(instance);
  if (after === undefined || parameters === undefined) return undefined;
  const targets = before?.targets ?? written;
  if (targetLines("create", after.targets, targets).length + targetLines("delete", targets, after.targets).length > 0)
    return undefined;
  const details = [...parameters, ...fields.flatMap((each) => fieldLines(each.name, each.before, each.after))];
  const texts = details.map(({ kind, text }) =>
    before === undefined || kind === "update" ? text : `${CHANGE_MARKS[kind]} ${text}`,
  );
  const subject = `${before === undefined ? "new " : ""}service ${service}`;
  return texts.length === 0 ? subject : `${subject} (${texts.join(", ")})`;
}

/** The diff of a device shows the spec of a resource. Undefined if the parameters need lines of their own. */
function unshownParameters({ before, after }: PlannedInstance): readonly DiffLine[] | undefined {
  if (after === undefined || (before ?? after).definition !== after.definition) return undefined;
  const isResource = isBuiltInKind(after.definition);
  if (before === undefined) {
    const isExclusive = isContent(after.parameters) && after.parameters["exclusive"] === true;
    return isResource ? parameterLines(undefined, isExclusive ? { exclusive: true } : {}) : undefined;
  }
  const lines = parameterLines(before.parameters, after.parameters);
  if (lines.filter(({ kind }) => kind !== "context").length !== 1) return undefined;
  if (isResource) return parameterLines(exclusivity(before.parameters), exclusivity(after.parameters));
  return lines.length === 1 ? lines : undefined;
}

function exclusivity(parameters: PlainJson | undefined): PlainJson {
  const exclusive = isContent(parameters) ? parameters["exclusive"] : undefined;
  return exclusive === undefined ? {} : { exclusive };
}
