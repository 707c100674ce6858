import type { ReactNode } from "react";
import { Link } from "react-router";
import { useRole } from "../../identity/session.ts";

/** The address is not below /devices, where `new` may be the name of a device. */
export function AddDeviceLink({ isPrimary = false }: { readonly isPrimary?: boolean }): ReactNode {
  if (!useRole("admin")) return null;
  return (
    <Link className={isPrimary ? "button primary" : "button"} to="/add-device">
      Add a device
    </Link>
  );
}

export function NoDevices(): ReactNode {
  return <>No devices yet. {useRole("admin") ? <AddDeviceLink isPrimary /> : "An admin can add them."}</>;
}
