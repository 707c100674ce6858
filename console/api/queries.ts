/** Cached reads and the actions that invalidate them. */
import {
  QueryCache,
  QueryClient,
  type UseMutationResult,
  type UseQueryOptions,
  type UseQueryResult,
  useMutation,
  useQuery,
} from "@tanstack/react-query";
import { useNavigate } from "react-router";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { CallArguments, CallInput } from "../../contract/api/client.ts";
import type { Endpoint, Reply } from "../../contract/api/routes.ts";
import { ApiError, api, request, url } from "./request.ts";

export const SESSION = "/session";
export const POLL = { refetchInterval: 5000 } as const;

export const queryClient: QueryClient = new QueryClient({
  // A server on loopback is reachable even when the browser reports no network.
  defaultOptions: { queries: { retry: false, networkMode: "always" }, mutations: { networkMode: "always" } },
  queryCache: new QueryCache({
    onError: (error, { queryKey }) => {
      if (error instanceof ApiError && error.status === 401 && queryKey[0] !== SESSION)
        void queryClient.invalidateQueries({ queryKey: [SESSION] });
    },
  }),
});

export function useRoute<E extends Endpoint & `GET ${string}`>(
  endpoint: E,
  input: CallInput<E>,
  options: Omit<UseQueryOptions<Reply<E>>, "queryKey"> = {},
): UseQueryResult<Reply<E>> {
  const args = [input] as CallArguments<E>;
  return useQuery({ queryKey: [endpoint, input], queryFn: () => api.call(endpoint, ...args), ...options });
}

export function useGet<T>(path: string, options: Omit<UseQueryOptions<T>, "queryKey"> = {}): UseQueryResult<T> {
  return useQuery({ queryKey: [path], queryFn: () => request<T>("GET", path), ...options });
}

/** Stays pending until the page shows the result. */
export function useAction<Input, Result>(
  act: (input: Input) => Promise<Result>,
): UseMutationResult<Result, Error, Input> {
  return useMutation({ mutationFn: act, onSettled: () => queryClient.invalidateQueries() });
}

export interface PlanRequest {
  readonly path: string;
  readonly body: object;
}

/** Asks for a plan and opens it. */
export function useNewPlan(): UseMutationResult<StartedSubmission, Error, PlanRequest> {
  const navigate = useNavigate();
  return useMutation({
    mutationFn: ({ path, body }) => request<StartedSubmission>("POST", path, body),
    onSuccess: ({ submission }) => navigate(url`/submissions/${submission}`),
  });
}
