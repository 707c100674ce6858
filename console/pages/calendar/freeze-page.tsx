/** The form of `tenure freeze`. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useId, useState } from "react";
import { Link, useNavigate } from "react-router";
import { filterDevices, isSelector, namesIn } from "../../../model/device-selector.ts";
import { useRoute } from "../../api/queries.ts";
import { api, url } from "../../api/request.ts";
import { finished } from "../../api/submissions.ts";
import { teamZone } from "../../api/time-zone.ts";
import { Failure, Notice } from "../../components/feedback.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { TextField } from "../../components/text-field.tsx";
import { TimeField } from "../../components/time-field.tsx";
import { orUndefined, useFilter } from "../../components/url-state.ts";
import { addDays, dayAt } from "./days.ts";
import { useDeviceChoices } from "./device-choices.ts";
import { useMayFreeze } from "./freezes.tsx";

type Draft = Readonly<Record<"devices" | "from" | "until" | "reason" | "ticket", string>>;

export function FreezePage(): ReactNode {
  return (
    <>
      <PageHeader
        title="Propose a freeze"
        about="In a freeze, Tenure changes none of its devices. It needs approval like any change."
      />
      {useMayFreeze() ? (
        <FreezeForm />
      ) : (
        <Notice tone="warn" title="Not allowed" lines={["A freeze needs the role operator on all devices."]} />
      )}
    </>
  );
}

/** A chosen day is frozen as a whole, and today from now. */
function timesOf(day: string): Pick<Draft, "from" | "until"> {
  if (!/^\d{4}-\d\d-\d\d$/u.test(day) || Number.isNaN(Date.parse(day))) return { from: "", until: "" };
  return { from: day > dayAt(Date.now(), teamZone()) ? `${day} 00:00` : "", until: `${addDays(day, 1)} 00:00` };
}

async function propose({ devices, from, until, reason, ticket }: Draft): Promise<string> {
  const body = {
    devices: [devices],
    from: orUndefined(from.trim()),
    until,
    reason,
    comment: orUndefined(ticket.trim()),
  };
  const started = await api.call("POST /v1/freezes", { body });
  await finished(started);
  return started.plan;
}

function FreezeForm(): ReactNode {
  const [day] = useFilter("day");
  const [devices] = useFilter("devices");
  const [draft, setDraft] = useState<Draft>({ devices, ...timesOf(day), reason: "", ticket: "" });
  const navigate = useNavigate();
  const submit = useMutation({ mutationFn: propose });
  const bound = (name: keyof Draft): { value: string; onChange: (text: string) => void } => ({
    value: draft[name],
    onChange: (text) => setDraft({ ...draft, [name]: text }),
  });
  return (
    <form
      className="card padded stack short-form"
      onSubmit={(event) => {
        event.preventDefault();
        submit.mutate(draft, { onSuccess: (plan) => void navigate(url`/plans/${plan}`) });
      }}
    >
      <DevicesField {...bound("devices")} />
      <div className="form-row">
        <TimeField label="Start" example="fri 18:00" {...bound("from")} />
        <TimeField label="End" example="mon 06:00" required {...bound("until")} />
      </div>
      <p className="hint">Without a start, the freeze begins when it is approved.</p>
      <div className="form-row">
        <TextField label="Reason" placeholder="e.g. stocktaking" required maxLength={200} {...bound("reason")} />
        <TextField label="Ticket" placeholder="Optional, e.g. CHG-1042" maxLength={1000} {...bound("ticket")} />
      </div>
      <Failure error={submit.error} />
      <div className="row">
        <button type="submit" className="primary" disabled={submit.isPending}>
          {submit.isPending ? "Submitting…" : "Submit for approval"}
        </button>
        <Link to="/calendar">Back to the calendar</Link>
      </div>
    </form>
  );
}

function DevicesField({
  value,
  onChange,
}: {
  readonly value: string;
  readonly onChange: (text: string) => void;
}): ReactNode {
  const list = useId();
  const { labels, names } = useDeviceChoices();
  const all = useRoute("GET /v1/devices", {}).data;
  const count =
    all &&
    namesIn(value.trim()).flatMap((each) =>
      isSelector(each) ? filterDevices(each, all) : all.filter(({ name }) => name === each),
    ).length;
  const selected = all === undefined || value.trim() === "" ? "" : ` This selects ${count ?? 0} of ${all.length}.`;
  return (
    <>
      <TextField
        label="Devices"
        hint={`Names with commas, a label such as site=ams, or * for all devices.${selected}`}
        list={list}
        required
        autoCapitalize="none"
        spellCheck={false}
        value={value}
        onChange={onChange}
      />
      <datalist id={list}>
        <option value="*">All devices</option>
        {[...labels, ...names].map((choice) => (
          <option key={choice} value={choice} />
        ))}
      </datalist>
    </>
  );
}
