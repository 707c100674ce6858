/** The link facts of configurations, with their secrets as fingerprints. */
import { createHash } from "node:crypto";
import { addressColumns, addressKeyOf, searchKey } from "../../analysis/links/address-search.ts";
import { readFacts } from "../../analysis/links/read-facts.ts";
import { itemsOf } from "../../codec/items.ts";
import { schemaPathOf } from "../../model/path.ts";
import { isSecretLeaf } from "../../plan/device/device-profile.ts";
import { sealSecrets } from "../../plan/device/secrets/seal-secrets.ts";
import { cliModel } from "./cli/dialects.ts";

const PROFILES = { frr: "frr", ios: "cisco-ios-cli", eos: "arista-eos-cli" };

export async function lineFacts(platform: keyof typeof PROFILES) {
  const { profile, read } = await cliModel(PROFILES[platform], platform === "frr" ? ["bgpd", "ospfd", "isisd"] : []);
  const seal = ({ type, text }) => ({
    kind: "sealed",
    type,
    keyId: "k",
    hmac: createHash("sha256").update(text).digest("hex"),
  });
  const isSecret = (node) => isSecretLeaf(profile, node);
  return (config: string) => readFacts(sealSecrets(read(config), { isSecret, seal }), profile);
}

/** The settings that each platform of the tests has. */
export const ADDRESSES = ["10.0.0.1/30", "2001:db8::1/64"];
export const KEYS = ["10.0.0.1", "2001:db8::1"].map(searchKey);
export const OSPF = { area: "0.0.0.1", network: "point-to-point", hello: 10, dead: 40 };
export const PEER = {
  address: "10.0.0.2",
  enabled: true,
  localAs: 64_500,
  peerAs: 64_501,
  families: ["ipv4"],
  keys: [],
};

export function searchKeys(tree, profile) {
  const columns = addressColumns(tree.schema, profile);
  return itemsOf(tree)
    .filter(({ path }) => columns.includes(schemaPathOf(path)))
    .flatMap((item) => addressKeyOf(item) ?? [])
    .sort();
}
