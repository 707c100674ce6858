/** Lets a rule find a default SNMP community by its fingerprint, without decrypting anything. */
import { type SecretTest, namesDefaultCommunity } from "../../../analysis/query/default-communities.ts";
import type { LinesSubject, Subject } from "../../../analysis/query/subject.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";

/** `device` is an id. Undefined if no subject needs the test. */
export async function secretTestFor(
  store: GraphStore,
  device: string,
  subjects: readonly (Subject | LinesSubject)[],
): Promise<SecretTest | undefined> {
  if (!subjects.some((each) => "lines" in each && namesDefaultCommunity(`${each.lines} ${each.noOther ?? ""}`)))
    return undefined;
  const box = await openSecretBox(store.paths.secretKeys);
  return (path, { type, keyId, hmac }, text) =>
    keyId === box.keyId ? box.seal({ device, path, type, text }).sealed.hmac === hmac : undefined;
}
