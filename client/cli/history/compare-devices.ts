/** `history DEVICE --against OTHER`: how the running configurations of two devices differ. */
import type { RunningText } from "../../../contract/api/running/views.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import { unifiedDiff } from "../../../plan/text/unified-diff.ts";
import { readText } from "../output/running-text.ts";
import type { Session } from "../session.ts";
import { patchLines } from "./running.ts";

/** One secret has another fingerprint on each device. */
const FINGERPRINT = /\bsecret [^\s:]+:[0-9a-f]{12}\b/gu;

export async function compareDevices(session: Session, device: string, other: string): Promise<void> {
  const textOf = (name: string): Promise<RunningText> =>
    session.api.call("GET /v1/devices/:device/running/config", { params: { device: name }, query: {} });
  const from = await textOf(other);
  const to = await textOf(device);
  const masked = ({ text }: RunningText): string => text.replaceAll(FINGERPRINT, "(secret)");
  const diff = unifiedDiff(masked(from), masked(to));
  const heads = [
    `--- ${other}, ${readText(from.version, from.readAt)}`,
    `+++ ${device}, ${readText(to.version, to.readAt)}`,
  ].map((text): TextLine => ({ text, style: "heading" }));
  const body = diff.patch === "" ? ["no difference"] : patchLines(diff.patch);
  session.result({ from: from.version, to: to.version, ...diff }, () => [...heads, ...body]);
  if ([from, to].some((each) => masked(each) !== each.text)) session.remark("The values of secrets are not compared.");
  if ([from, to].some(({ omitted }) => omitted.length > 0))
    session.remark("Unmanaged nodes are not compared. To list them, run: tenure show DEVICE --running");
}
