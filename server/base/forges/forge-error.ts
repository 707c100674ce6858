import { RequestError } from "../request-error.ts";

const REMEDIES = {
  unreachable: "check the repository's url in config.yaml and the server's proxy settings, then try again",
  timeout: "try again later",
  "rate-limited": "try again later",
  unauthorized: "check the repository's token in config.yaml and its permissions",
  "not-found": "check that it was pushed, the repository's project in config.yaml, and the token's access to it",
  refused: undefined,
  "bad-reply": "check the repository's kind and url in config.yaml",
  incomplete: undefined,
};

export type ForgeFailure = keyof typeof REMEDIES;

export function forgeError(kind: ForgeFailure, message: string, remedy = REMEDIES[kind]): RequestError {
  const body = { code: `forge-${kind}`, message, ...(remedy === undefined ? {} : { remedy }) };
  return new RequestError(kind === "not-found" ? 404 : 502, body);
}

/** Forges tell some cases apart only by the text of their error. */
export function isForgeError(error: unknown, kind: ForgeFailure, text = /^/u): error is RequestError {
  return error instanceof RequestError && error.body.code === `forge-${kind}` && text.test(error.message);
}

/** The same request will fail again, until someone changes a setting. */
export function isLasting(error: unknown): error is RequestError {
  return (["unauthorized", "not-found", "refused"] as const).some((kind) => isForgeError(error, kind));
}

export function unlessMissing<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) => {
    if (isForgeError(error, "not-found")) return undefined;
    throw error;
  });
}
