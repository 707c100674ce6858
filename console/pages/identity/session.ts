import { type UseMutationResult, type UseQueryResult, useMutation } from "@tanstack/react-query";
import type { Role } from "../../../contract/api/protocol.ts";
import type { SignInRequest } from "../../../contract/api/identity/requests.ts";
import type { SessionView } from "../../../contract/api/identity/views.ts";
import { SESSION, queryClient, useGet } from "../../api/queries.ts";
import { request } from "../../api/request.ts";

export function useSession(): UseQueryResult<SessionView> {
  return useGet<SessionView>(SESSION, { refetchOnMount: false });
}

/** Decides only what is shown; the server checks every request. */
export function useRole(role: Role): boolean {
  return useSession().data?.user?.roles.includes(role) ?? false;
}

export type SessionChange = UseMutationResult<unknown, Error, SignInRequest | "sign-out">;

/** Also forgets what the previous user has loaded. */
export function useSessionChange(): SessionChange {
  return useMutation({
    mutationFn: (change) => (change === "sign-out" ? request("DELETE", SESSION) : request("POST", SESSION, change)),
    onSuccess: () => queryClient.resetQueries(),
  });
}
