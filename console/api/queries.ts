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
import { useState } from "react";
import { useLocation, useNavigate } from "react-router";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { CallArguments, CallInput } from "../../contract/api/client.ts";
import type { Endpoint, Reply } from "../../contract/api/routes.ts";
import { ApiError, api, url } from "./request.ts";

export const SESSION = "GET /v1/session";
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

type JsonEndpoint = { [E in Endpoint]: Reply<E> extends string ? never : E }[Endpoint];

export function useRoute<E extends JsonEndpoint & `GET ${string}`>(
  endpoint: E,
  input: CallInput<E>,
  options: Omit<UseQueryOptions<Reply<E>>, "queryKey"> = {},
): UseQueryResult<Reply<E>> {
  const args = [input] as CallArguments<E>;
  return useQuery({ queryKey: [endpoint, input], queryFn: () => api.call(endpoint, ...args), ...options });
}

/** Stays pending until the page shows the result. */
export function useAction<Input, Result>(
  act: (input: Input) => Promise<Result>,
): UseMutationResult<Result, Error, Input> {
  return useMutation({ mutationFn: act, onSettled: () => queryClient.invalidateQueries() });
}

/** Asks for a plan and opens it. */
export function useNewPlan<Input>(
  submit: (input: Input) => Promise<StartedSubmission>,
): UseMutationResult<StartedSubmission, Error, Input> {
  const navigate = useNavigate();
  return useMutation({
    mutationFn: submit,
    onSuccess: ({ submission, warnings = [] }) =>
      navigate(url`/submissions/${submission}`, { state: warnings.map(({ message }) => message) }),
  });
}

/** The warnings about the request that led to this page. The plan does not hold them; the browser's history entry does. */
export function useRequestWarnings(): readonly string[] {
  // A link within the page starts a history entry without them.
  const [state] = useState<unknown>(useLocation().state);
  return Array.isArray(state) ? state.map(String) : [];
}
