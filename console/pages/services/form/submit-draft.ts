/** Puts the form's instance and waits for its plan, so that a refusal comes back to the filled form. */
import type { ServiceForm } from "../../../../contract/api/services/views.ts";
import { ApiError, api } from "../../../api/request.ts";
import { finished } from "../../../api/submissions.ts";
import type { SentOptions } from "../../propose/checked-request.ts";
import { type Draft, type Problem, SOURCE, documentOf, problemsOf, serviceName } from "./instance-draft.ts";

export type Submitted =
  | { readonly kind: "planned"; readonly plan: string }
  | { readonly kind: "refused"; readonly problems: readonly Problem[]; readonly error?: Error };

export async function submitDraft(draft: Draft, form: ServiceForm, options: SentOptions): Promise<Submitted> {
  const expect = [{ service: serviceName(draft), digest: form.instance?.digest }];
  const text = documentOf(draft);
  try {
    const body = { files: [{ name: SOURCE, text }], expect, fromForm: true, repair: false, ...options };
    const view = await finished(await api.call("POST /v1/services", { body }));
    if (view.kind === "compiled") throw new Error("The server compiled the instance, but made no plan.");
    return { kind: "planned", plan: view.plan.plan };
  } catch (error) {
    const { diagnostics = [], omitted = 0 } = error instanceof ApiError ? error.body : {};
    if (diagnostics.length === 0) throw error;
    const more = omitted === 0 ? [] : [{ path: [], message: `and ${String(omitted)} more` }];
    return { kind: "refused", problems: [...problemsOf(diagnostics, text), ...more], error: error as Error };
  }
}
