/** IOS and EOS over the CLI. Their nodes are the line patterns of the built-in profiles, which a user's profile may extend. */
import type { ModelFamily } from "../../family.ts";
import { eosConfig, iosConfig } from "./config.ts";
import { isDialectOf } from "./dialects.ts";
import { interfaceCapability } from "./kinds/interface.ts";
import { lagCapability } from "./kinds/lag.ts";
import { ntpCapability } from "./kinds/ntp.ts";
import { snmpCapability } from "./kinds/snmp.ts";
import { syslogCapability } from "./kinds/syslog.ts";
import { userCapability } from "./kinds/user.ts";
import { vlanCapability } from "./kinds/vlan.ts";
import type { Platform } from "./lines.ts";

function kindsOf(platform: Platform): ModelFamily["kinds"] {
  return {
    VLAN: vlanCapability(platform),
    LAG: lagCapability(platform),
    Interface: interfaceCapability(platform),
    NTP: ntpCapability(platform),
    Syslog: syslogCapability(platform),
    User: userCapability(platform),
    SNMP: snmpCapability(platform),
  };
}

const FILTER_LISTS =
  /^\/(?:[\w-]*(?:access|prefix|community)-list(?:-seq|-extended)?|(?:route|class|policy)-map|peer-filter)$/u;

export const iosCli: ModelFamily = {
  name: "ios-cli",
  version: 1,
  recognises: ({ module }) => module === "tenure-cli",
  fits: (names) => isDialectOf("ios", names),
  kinds: kindsOf("ios"),
  filterLists: FILTER_LISTS,
  configSchema: iosConfig,
};

export const eosCli: ModelFamily = {
  name: "eos-cli",
  version: 1,
  recognises: ({ module }) => module === "tenure-cli",
  fits: (names) => isDialectOf("eos", names),
  kinds: kindsOf("eos"),
  filterLists: FILTER_LISTS,
  configSchema: eosConfig,
};
