// Runs a change with the types that openapi-typescript generates. The test copies it next to them.
import createClient from "openapi-fetch";
import type { paths } from "./tenure.js";

function dataOf<Data>({ data, error }: { data?: Data; error?: { message: string } }): Data {
  if (data === undefined) throw new Error(error?.message);
  return data;
}

export async function setLeaf(baseUrl: string, headers: Record<string, string>, path: string, value: string) {
  const api = createClient<paths>({ baseUrl, headers });
  const devices = dataOf(await api.GET("/v1/devices")).map(({ name }) => name);
  const { submission } = dataOf(
    await api.POST("/v1/edits", { body: { devices, edit: { kind: "set", path, value }, mode: "plan" } }),
  );
  const poll = async () =>
    dataOf(await api.GET("/v1/submissions/{submission}", { params: { path: { submission }, query: { wait: 25 } } }));
  let view = await poll();
  while (view.kind === "running") view = await poll();
  if (view.kind !== "planned") throw new Error(view.kind === "failed" ? view.error.message : view.kind);

  let { plan } = view;
  const params = { path: { plan: plan.plan } };
  dataOf(await api.POST("/v1/plans/{plan}/approve", { params, body: { digest: plan.digest } }));
  while (["waiting", "applying"].includes(plan.state))
    plan = dataOf(await api.GET("/v1/plans/{plan}", { params: { ...params, query: { after: plan.state, wait: 25 } } }));
  return { state: plan.state, outcomes: plan.outcomes.map(({ name, kind }) => `${name} ${kind}`) };
}
