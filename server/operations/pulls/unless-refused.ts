import { type Result, failure } from "../../../model/diagnostic.ts";
import { RefusedError } from "../../base/refused-error.ts";

/** For a trial, whose refusal is an answer. */
export async function unlessRefused<T>(trial: () => Promise<Result<T>>): Promise<Result<T>> {
  try {
    return await trial();
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    const { message, diagnostics } = error;
    return failure(
      diagnostics.length > 0 ? diagnostics : [{ code: "Refused", severity: "error", message, places: [] }],
    );
  }
}
