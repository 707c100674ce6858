/** The errors in a reply: `errors` of RFC 8040, 7.1, or the global and per-edit errors of a YANG Patch status. */
import { type XmlElement, childElements, textOf } from "../../../codec/xml/xml-element.ts";
import type { DeviceReport } from "../../error.ts";
import { deviceText } from "../../transport/device-text.ts";
import { childTexts, descendants } from "./reply-document.ts";

const MAX_REPORTS = 20;

export interface ReportContext {
  /** Clear-text secrets of the request, which no error repeats. */
  readonly secrets?: readonly string[];
  /** The path of each edit of a YANG Patch; edit-ids count from 1. */
  readonly editPaths?: readonly string[];
}

export function errorReports(document: XmlElement | undefined, context: ReportContext = {}): readonly DeviceReport[] {
  const paths = new Map(
    descendants(document, "edit").flatMap((edit) => {
      const path = context.editPaths?.[Number(childTexts(edit, "edit-id")[0]) - 1];
      return descendants(edit, "error").map((error) => [error, path] as const);
    }),
  );
  return descendants(document, "error", "rpc-error")
    .filter((error) => childTexts(error, "error-tag", "error-message").length > 0)
    .slice(0, MAX_REPORTS)
    .map((error) => reportOf(error, paths.get(error), context.secrets));
}

function reportOf(error: XmlElement, editPath: string | undefined, secrets?: readonly string[]): DeviceReport {
  const field = (name: string): string | undefined =>
    childTexts(error, name).map((text) => deviceText(text, secrets))[0];
  const path = field("error-path") ?? editPath;
  const appTag = field("error-app-tag");
  const message = field("error-message") ?? field("error-info");
  const info = descendants(error, "error-info").flatMap(childElements).slice(0, MAX_REPORTS);
  return {
    type: field("error-type") ?? "application",
    tag: field("error-tag") ?? "operation-failed",
    severity: "error",
    ...(appTag === undefined ? {} : { appTag }),
    ...(path === undefined ? {} : { path }),
    ...(message === undefined ? {} : { message }),
    info: info.map((each) => ({ namespace: "", name: deviceText(each.name), text: deviceText(textOf(each), secrets) })),
  };
}
