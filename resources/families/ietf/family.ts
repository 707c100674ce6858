import type { ModelFamily } from "../../family.ts";
import { interfaceStatus } from "./status.ts";

export const ietf: ModelFamily = {
  name: "ietf",
  version: 1,
  recognises: ({ module }) => /^ietf-(interfaces|system)$/u.test(module),
  kinds: { Interface: { status: interfaceStatus } },
};
