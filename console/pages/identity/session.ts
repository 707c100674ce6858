import { type UseMutationResult, type UseQueryResult, useMutation } from "@tanstack/react-query";
import type { SelectableDevice } from "../../../model/device-selector.ts";
import { covers, scopeFor } from "../../../model/scoped-roles.ts";
import type { Role } from "../../../contract/api/protocol.ts";
import type { SignInRequest } from "../../../contract/api/identity/requests.ts";
import type { SessionView } from "../../../contract/api/identity/views.ts";
import { SESSION, queryClient, useRoute } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { forgetUsers } from "./user-storage.ts";

export function useSession(): UseQueryResult<SessionView> {
  return useRoute(SESSION, {}, { refetchOnMount: false });
}

/** Whether the user has the role, on all devices or some. Decides only what is shown; the server checks every request. */
export function useRole(role: Role): boolean {
  return scopeFor(useSession().data?.user ?? { roles: [] }, [role])?.length !== 0;
}

export function useRoleOn(role: Role): (device: SelectableDevice) => boolean {
  const scope = scopeFor(useSession().data?.user ?? { roles: [] }, [role]);
  return (device) => scope === undefined || covers(scope, device);
}

/** By device names. Only a user with a role by selector needs the devices' labels. */
export function useRoleOnAll(role: Role, names: readonly string[]): boolean {
  const scope = scopeFor(useSession().data?.user ?? { roles: [] }, [role]);
  const isScoped = scope !== undefined && scope.length > 0;
  const { data: devices = [] } = useRoute("GET /v1/devices", {}, { enabled: isScoped });
  if (!isScoped) return scope === undefined;
  const own = new Set(devices.filter((device) => covers(scope, device)).map(({ name }) => name));
  return names.length > 0 && names.every((name) => own.has(name));
}

export type SessionChange = UseMutationResult<unknown, Error, SignInRequest | "sign-out">;

/** Also forgets what the previous user has loaded. */
export function useSessionChange(): SessionChange {
  return useMutation({
    mutationFn: (change) => {
      if (change !== "sign-out") return api.call("POST /v1/session", { body: change });
      forgetUsers();
      return api.call("DELETE /v1/session");
    },
    onSuccess: () => queryClient.resetQueries(),
  });
}
