/**
 * The line of a user that has its attributes and its credential. Each form of that line is a pattern:
 *
 *     username anna privilege 15 secret 9 HASH                    privilege-secret[level=15]/secret
 *     username anna role network-operator secret sha512 HASH      role-secret[options=network-operator]/secret
 */
import type { ConfigNode } from "../../mapping/config-node.ts";
import { clause, words } from "../../mapping/line-words.ts";
import { type Platform } from "./lines.ts";

export interface Attributes {
  /** Undefined for level 1, which the device does not show. */
  readonly privilege: number | undefined;
  /** Only on EOS. */
  readonly role: string | undefined;
  /** The words that no field has, such as `view NOC` or `shell /bin/bash`. */
  readonly options: string;
}

export interface Login extends Attributes {
  readonly line: ConfigNode;
  /** `secret`, `password` or `nopassword`. */
  readonly credential: string;
}

const LOGIN = /^(?:(privilege|role|shell|options)-)?.*?(secret|nopassword|password)$/u;

export function loginOf(user: ConfigNode | undefined): Login | undefined {
  const line = user?.children().find(({ name }) => LOGIN.test(name));
  if (line === undefined) return undefined;
  const [, keyword, credential = ""] = LOGIN.exec(line.name) ?? [];
  const text = words(keyword !== "options" && keyword, line.keys.join(" role "));
  const [, privilege, role, options = ""] = /^(?:privilege (\d+) ?)?(?:role (\S+) ?)?(.*)$/u.exec(text) ?? [];
  return { line, credential, privilege: privilege === undefined ? undefined : Number(privilege), role, options };
}

/** The line with these attributes and a secret. */
export function loginLine(user: ConfigNode, { privilege, role, options }: Attributes, platform: Platform): ConfigNode {
  const level = privilege?.toString();
  if (level !== undefined && options === "")
    return role === undefined ? user.at("privilege-secret", level) : user.at("privilege-role-secret", level, role);
  if (level !== undefined)
    return user.at(
      platform === "ios" ? "privilege-options-secret" : "privilege-secret",
      words(level, clause("role", role), options),
    );
  if (role !== undefined) return user.at("role-secret", words(role, options));
  if (options === "") return user.at("secret");
  return platform === "ios"
    ? user.at("options-secret", options)
    : user.at("shell-secret", options.replace(/^shell /u, ""));
}

/** A line without attributes is the leaf itself. */
export function secretLeafOf(line: ConfigNode): ConfigNode {
  return line.keys.length === 0 ? line : line.at("secret");
}
