/** The ways to the page that proposes a change. The first page loads this file. */
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { queryString } from "../../components/url-state.ts";
import { useRole, useRoleOn } from "../identity/session.ts";

/** The server refuses a long address, and the browser repeats it in every request. */
const MAX_QUERY = 2000;

/** A list that does not fit the address is in the state of the history entry. */
export function proposalAddress(devices: string): { readonly search: string; readonly state: string | undefined } {
  const search = queryString({ devices });
  return search.length <= MAX_QUERY ? { search, state: undefined } : { search: "", state: devices };
}

export function useMayChange(): (device: DeviceView) => boolean {
  const isOwn = useRoleOn("operator");
  return (device) => isOwn(device) && device.isReadOnly !== true && device.sync.kind !== "not-imported";
}

interface LinkProps {
  readonly devices?: readonly string[];
  readonly isPrimary?: boolean;
}

export function ProposeLink({ devices = [], isPrimary }: LinkProps): ReactNode {
  const { search, state } = proposalAddress(devices.join(","));
  if (!useRole("operator")) return null;
  return (
    <Link className={isPrimary ? "button primary" : "button"} to={`/propose${search}`} state={state}>
      Propose a change
    </Link>
  );
}
