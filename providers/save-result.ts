/** Checks the output of a save RPC that reports a failure only in its text. */
import { type XmlElement, childElements, textOf } from "../codec/xml/xml-element.ts";
import type { DeviceProfile } from "../plan/device/device-profile.ts";
import { ProviderErrorCode } from "./error.ts";
import { deviceError } from "./transport/device-error.ts";
import { deviceText } from "./transport/device-text.ts";

/** Throws unless the output holds the profile's `save.success`. A reply without any text is a plain acknowledgement. */
export function checkSaveResult(target: string, { save, errors }: DeviceProfile, reply: XmlElement | undefined): void {
  if (typeof save !== "object" || save.success === undefined || reply === undefined) return;
  const message = deviceText(outputTexts(reply).join(" "));
  if (message === "" || message.toLowerCase().includes(save.success.toLowerCase())) return;
  throw deviceError(
    {
      code: ProviderErrorCode.DeviceRejected,
      message: `${save.rpc} on ${target} did not report success: ${message}`,
      reports: [{ type: "application", tag: "operation-failed", severity: "error", message, info: [] }],
    },
    errors,
  );
}

/** An rpc-error in a reply that was accepted is a warning, not output. */
function outputTexts(element: XmlElement): readonly string[] {
  const children = childElements(element);
  if (children.length === 0) return [textOf(element)];
  return children.filter(({ name }) => name !== "rpc-error").flatMap(outputTexts);
}
