/**
 * The settings of IOS and EOS that stop the routes of a peer without a policy (RFC 8212). FRR's are roles of its dialect.
 * A form whose reach is not established, such as a router's line for the peers of a VRF, is not modelled.
 */
import { type PlacedLine, linesFrom, nestedText, shownLine } from "../../cli/placed-lines.ts";
import type { PeerScope } from "../../cli/policy/policy-lines.ts";
import type { RoutingPolicy } from "../../cli/policy/routing-policy.ts";
import { statementsIn } from "../../../codec/cli/statements.ts";
import type { Session } from "../filter-change.ts";
import type { Side } from "../sides.ts";
import type { CliChange } from "./acl-changes.ts";
import { isExternalPeer } from "./peer-kinds.ts";

export const DEFAULT_SETTING: RegExp = /^(?:bgp safe-ebgp-policy$|(?:bgp|neighbor \S+) missing-policy )/u;

const FORM =
  /^(?:bgp|neighbor (?<peer>\S+)) missing-policy (?<all>address-family all )?(?:include (?:\S+-(?:list|map) )+)?direction (?<direction>in|out) action (?<action>permit|deny|deny-in-out)$/u;

/** What is undefined is not limited. */
interface Setting {
  readonly line: PlacedLine;
  readonly vrf: string | undefined;
  readonly peer: string | undefined;
  readonly family: string | undefined;
  readonly direction: string | undefined;
  /** Undefined if the line has another form. */
  readonly action: string | undefined;
  readonly isForAllFamilies: boolean;
}

export interface SessionDefault {
  /** The settings that may apply to the session. */
  readonly lines: readonly PlacedLine[];
  readonly result: "unaffected" | "closed" | "unknown";
}

export class DefaultPolicy {
  readonly #settings: readonly Setting[];
  readonly #isIos: boolean;

  constructor({ platform, root, trees }: CliChange, side: Side) {
    this.#isIos = platform === "ios";
    const routers = statementsIn(root, trees[side].roots)
      .map((top) => ({ ...top, above: [] }))
      .filter((top) => top.pattern.children.size > 0 && shownLine(top).startsWith("router bgp "));
    this.#settings = routers
      .flatMap(linesFrom)
      .filter((line) => DEFAULT_SETTING.test(shownLine(line)))
      .map(settingOf);
  }

  /** The lines that change what a named but undefined filter does. */
  get forUndefinedFilters(): string | undefined {
    const lines = this.#isIos ? [] : this.#settings.filter(({ action }) => action !== "permit");
    return lines.map(({ line }) => shownLine(line)).join("; ") || undefined;
  }

  /** `mayHavePolicy`: the peer has filters that its gate does not show. */
  of(policy: RoutingPolicy, scope: PeerScope, session: Session, mayHavePolicy: boolean): SessionDefault {
    const peers = [undefined, scope.peer, policy.groupOf(scope)];
    const near = this.#settings.filter(
      ({ vrf, peer, family }) =>
        [undefined, session.vrf].includes(vrf) && peers.includes(peer) && [undefined, session.family].includes(family),
    );
    const own = near.filter(({ direction = session.direction }) => direction === session.direction);
    const opposite = near.filter((each) => !own.includes(each) && each.action === "deny-in-out");
    const lines = [...own, ...opposite].map(({ line }) => line);
    const mapIn = (direction: string): string | undefined =>
      policy.boundTo(scope, direction).find(({ source }) => source.clauses !== undefined)?.id;
    const reverseMap = mapIn(session.direction === "in" ? "out" : "in");
    if (opposite.length > 0 && !policy.filters.has(reverseMap ?? "")) return { lines, result: "unknown" };

    const isExternal = isExternalPeer(policy, scope);
    const isExempt = mapIn(session.direction) !== undefined || (this.#isIos && isExternal === false);
    if (isExempt || own.every(({ action }) => action === "permit")) return { lines, result: "unaffected" };
    const isCertain =
      isExternal === true &&
      !mayHavePolicy &&
      policy.boundTo(scope, session.direction).length === 0 &&
      own.every(({ action }) => action?.startsWith("deny") === true) &&
      own.some((each) => reaches(each, session));
    return { lines, result: isCertain ? "closed" : "unknown" };
  }
}

function reaches({ vrf, family, isForAllFamilies }: Setting, session: Session): boolean {
  return vrf === session.vrf && (isForAllFamilies || (family ?? "ipv4") === session.family);
}

function settingOf(line: PlacedLine): Setting {
  const text = shownLine(line);
  const blocks = nestedText(line).slice(0, -text.length);
  const isIos = text === "bgp safe-ebgp-policy";
  const { peer, all, direction, action } = FORM.exec(text)?.groups ?? {};
  return {
    line,
    vrf: / vrf (\S+)/u.exec(blocks)?.[1],
    peer,
    family: /address-family ([^>]+?)(?: unicast)?(?: vrf \S+)? >/u.exec(blocks)?.[1],
    direction,
    action: isIos ? "deny" : action,
    isForAllFamilies: isIos || all !== undefined,
  };
}
