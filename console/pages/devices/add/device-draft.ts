/** The fields of the form, and the request that they stand for. A draft is never stored. */
import type { AddDeviceRequest } from "../../../../contract/api/devices/requests.ts";
import { NOT_A_REFERENCE, hasReferenceForm } from "../../../../model/credential-reference.ts";
import { ApiError } from "../../../api/request.ts";
import { orUndefined } from "../../../components/url-state.ts";

export interface DeviceDraft {
  readonly name: string;
  readonly address: string;
  /** Empty: detect it. */
  readonly provider: string;
  readonly profile: string;
  /** `site=ams, role=access`. */
  readonly labels: string;
  /** A reference, or a pattern that `typedCredentials` fills in. */
  readonly credentials: string;
  readonly typedCredentials: string;
  readonly legacyAlgorithms: boolean;
  readonly modules: readonly File[];
}

export const EMPTY_DRAFT: DeviceDraft = {
  name: "",
  address: "",
  provider: "",
  profile: "",
  labels: "",
  credentials: "",
  typedCredentials: "",
  legacyAlgorithms: false,
  modules: [],
};

const PROTOCOLS: Readonly<Record<string, string>> = {
  netconf: "NETCONF",
  gnmi: "gNMI",
  restconf: "RESTCONF",
  cli: "CLI over SSH",
};

export function protocolName(provider: string): string {
  return PROTOCOLS[provider] ?? provider;
}

/** Text that may be a password is refused here, so it does not even reach the server. */
export async function requestOf(draft: DeviceDraft): Promise<AddDeviceRequest> {
  const isTyped = draft.credentials.includes("*");
  const credentials = isTyped ? draft.typedCredentials.trim() : draft.credentials;
  if (isTyped && !hasReferenceForm(credentials)) throw new ApiError({ code: "typed-secret", message: NOT_A_REFERENCE });
  const modules = await Promise.all(draft.modules.map(async (file) => ({ name: file.name, text: await file.text() })));
  return {
    name: draft.name.trim(),
    address: draft.address.trim(),
    provider: orUndefined(draft.provider),
    profile: orUndefined(draft.profile),
    labels: labelsOf(draft.labels),
    credentials,
    ssh: draft.legacyAlgorithms ? { legacyAlgorithms: true } : undefined,
    modules: modules.length === 0 ? undefined : modules,
  };
}

/** Labels are separated by commas, or by spaces before a key. */
function labelsOf(text: string): Readonly<Record<string, string>> | undefined {
  const terms = text.replaceAll(/\s*=\s*/gu, "=").split(/,|\s+(?=[^\s,]+=)/u);
  const pairs = terms.filter((term) => term.trim() !== "").map(pairOf);
  return pairs.length === 0 ? undefined : Object.fromEntries(pairs);
}

function pairOf(term: string): readonly [string, string] {
  const at = term.indexOf("=");
  if (at < 1) throw new ApiError({ code: "bad-request", message: "write each label as KEY=VALUE, such as site=ams" });
  return [term.slice(0, at).trim(), term.slice(at + 1).trim()];
}
