export * from "../../../codec/netconf/namespaces.ts";
