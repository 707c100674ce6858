/** The simulated shells. */
export const RELEASES = ["ios-15", "ios-xe-17", "eos-4.28", "eos-4.35"] as const;
export type Release = (typeof RELEASES)[number];
export type Platform = "ios" | "eos";

/** Switches of one release differ. The starting configuration shows which kind is meant. */
export interface SwitchModel {
  readonly platform: Platform;
  readonly release: Release;
  /** A Catalyst 3750 has `switchport trunk encapsulation`; a 2960 or 9300 does not. */
  readonly hasEncapsulation: boolean;
  /** IOS 15.2(4)E and later print `portfast edge`. */
  readonly printsEdge: boolean;
  /** Defaults that only some models print, as public configurations of IOS show. */
  readonly printedDefaults: ReadonlySet<string>;
}

export function platformOf(release: Release): Platform {
  return release.startsWith("ios") ? "ios" : "eos";
}

export function switchModel(release: Release, config: string): SwitchModel {
  const hasOldPortfast = /portfast(?: trunk| default| bpdu\w+ default)?$/mu.test(config);
  return {
    platform: platformOf(release),
    release,
    hasEncapsulation: config.includes("switchport trunk encapsulation"),
    printedDefaults: new Set(
      config.match(
        /^no (?:service password-encryption|ip routing|ipv6 cef)$|^(?:vtp version 1|cdp run)$|(?:speed|duplex) auto$/gmu,
      ),
    ),
    printsEdge: config.includes("portfast edge") || (release === "ios-15" && !hasOldPortfast),
  };
}
