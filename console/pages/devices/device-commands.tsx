/** Runs a read-only command or a ping on a CLI device. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import type { AnswerView } from "../../../contract/api/devices/run-results.ts";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { visibleBlock } from "../../../model/visible-text.ts";
import { omittedText } from "../../../plan/text/answer-text.ts";
import { ApiError, api } from "../../api/request.ts";
import { completed } from "../../api/runs.ts";
import { Failure } from "../../components/feedback.tsx";
import { FilterField, FilterForm } from "../../components/filter-form.tsx";
import { Card } from "../../components/page-header.tsx";
import { useRoleOn } from "../identity/session.ts";

export function DeviceCommands({ device }: { readonly device: DeviceDetail }): ReactNode {
  const mayRun = useRoleOn("operator")(device);
  const run = useMutation({ mutationFn: (command: string) => answerOn(device.id, command) });
  if (!mayRun) return <p className="card padded">Commands need the role operator on this device.</p>;
  const start = (command: string): void => {
    if (!run.isPending) run.mutate(command);
  };
  return (
    <>
      <CommandForm onRun={start} />
      <PingForm onRun={start} />
      <span role="status" className="muted">
        {run.isPending ? "Waiting for the device…" : run.data?.noReply && "The ping got no reply."}
      </span>
      <Failure error={run.error} />
      {run.data && <Answer command={run.variables} answer={run.data} />}
    </>
  );
}

async function answerOn(device: string, command: string): Promise<AnswerView> {
  const run = await completed(await api.call("POST /v1/execs", { body: { devices: [device], command } }));
  const { answers: [first] = [], failures: [failure] = [] } = run.runKind === "exec" ? run.result : {};
  if (first === undefined) throw new ApiError(failure ?? { code: "internal", message: "the run has no answer" });
  return api.call("GET /v1/answers/:answer", { params: { answer: first.answer } });
}

interface FormProps {
  readonly onRun: (command: string) => void;
}

function CommandForm({ onRun }: FormProps): ReactNode {
  const [command, setCommand] = useState("");
  return (
    <FilterForm label="Read-only command" action="Run" onSubmit={() => onRun(command)}>
      <FilterField
        label="Command"
        placeholder="show ip route | include 192.0.2"
        value={command}
        onChange={setCommand}
        error={null}
        required
      />
    </FilterForm>
  );
}

function PingForm({ onRun }: FormProps): ReactNode {
  const [address, setAddress] = useState("");
  const [vrf, setVrf] = useState("");
  const [source, setSource] = useState("");
  const option = (name: string, value: string): string => (value.trim() === "" ? "" : ` ${name} ${value.trim()}`);
  const command = `ping ${address.trim()}${option("vrf", vrf)}${option("source", source)}`;
  return (
    <FilterForm label="Ping" action="Ping" onSubmit={() => onRun(command)}>
      <FilterField label="Address to ping" value={address} onChange={setAddress} error={null} required />
      <FilterField label="VRF" placeholder="default" value={vrf} onChange={setVrf} error={null} />
      <FilterField label="Source address" value={source} onChange={setSource} error={null} />
    </FilterForm>
  );
}

function Answer({ command, answer }: { readonly command: string; readonly answer: AnswerView }): ReactNode {
  return (
    <Card title={command}>
      <pre className="configuration answer" dir="ltr" role="group" aria-label="Answer" tabIndex={0}>
        {visibleBlock(answer.text) || "No output."}
      </pre>
      {answer.omittedLines !== undefined && <p className="padded">{omittedText(answer.omittedLines)}</p>}
    </Card>
  );
}
