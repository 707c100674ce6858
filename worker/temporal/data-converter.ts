/** The converters that every worker and client of ours must share: payload guard and failure cutter. */
import { modulePath } from "../../runtime/package-root.ts";

export const dataConverterPaths = {
  payloadConverterPath: modulePath("contract/temporal/payload-converter"),
  failureConverterPath: modulePath("contract/temporal/failure-converter"),
};
