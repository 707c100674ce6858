export * from "../../../codec/netconf/capabilities.ts";
