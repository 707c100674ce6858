/**
 * The verbs that need neither server nor database: they read YANG modules and data from files. Here are the options that
 * they share, which name modules and features.
 */
import type { Option } from "commander";
import { option, repeated } from "../command.ts";

export interface ModuleOptions {
  readonly module?: readonly string[];
  readonly features?: readonly string[];
  readonly capabilities?: readonly string[];
}

export interface SchemaOptions extends ModuleOptions {
  /** Absent with a CLI profile. */
  readonly yang?: string | undefined;
  readonly profile?: string;
}

export const yangOption = (): Option =>
  option("--yang <dir>", "directory of YANG modules, searched recursively").makeOptionMandatory();

export const moduleOption = (): Option =>
  repeated("--module <name>", "implement this module, NAME or NAME@REVISION; repeatable (default: all)");

/** As pyang has it: a module that is not named supports all of its features. */
export const featuresOption = (): Option =>
  repeated(
    "--features <list>",
    "MODULE:FEATURE,..: support only these features of the module, MODULE: none (default: all of every module)",
  );

export const capabilitiesOption = (): Option =>
  repeated("--capabilities <file>", "take modules and features from a saved NETCONF hello or YANG library; repeatable");

export const profileOption = (effect: string): Option => option("--profile <name|file>", `a device profile; ${effect}`);
