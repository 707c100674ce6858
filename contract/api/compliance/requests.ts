import { z } from "zod";
import { changeOptionsShape, fixScopeShape, permissionsShape } from "../changes/requests.ts";

/** It has no `includeDrift`: a fix changes nothing else. */
export const fixRequest = z.strictObject({
  ...fixScopeShape,
  mode: changeOptionsShape.mode.default("plan"),
  policy: changeOptionsShape.policy,
  ...permissionsShape,
});
