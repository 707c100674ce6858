import { expect, test } from "vitest";
import { runTicket } from "../../../support/cli/campus.ts";

const PORTS = "monitor session 1 source interface";
const VLANS = "monitor session 1 source vlan";

test.for([
  [`${PORTS} Gi1/0/1`, `${PORTS} GigabitEthernet1/0/2`, `${PORTS} Gi1/0/1 - 2`],
  [`${PORTS} Gi1/0/1`, `no monitor session 1\n${PORTS} Gi1/0/1 - 2`, `${PORTS} Gi1/0/1 - 2`],
  [`${PORTS} Gi1/0/10 rx`, `${PORTS} Gi1/0/2 - 3 rx`, `${PORTS} Gi1/0/2 - 3 , Gi1/0/10 rx`],
  [`${PORTS} Gi1/0/1 rx`, `${PORTS} Gi1/0/2 both`, `${PORTS} Gi1/0/2`],
  [`${VLANS} 10 , 12`, `${VLANS} 11`, `${VLANS} 10 - 12`],
  ["", `${VLANS} 20 , 10`, `${VLANS} 10 , 20`],
])("beside %j, %j negates no source", async ([config, text, joined]) => {
  const { commands } = await runTicket("ios-xe-17", config, text);
  expect(commands).toEqual([joined]);
});

test.for([
  [`no ${PORTS} Gi1/0/2`, [`- ${PORTS} Gi1/0/1 - 3`, `+ ${PORTS} Gi1/0/1 , Gi1/0/3`]],
  [`no ${PORTS} GigabitEthernet1/0/3`, [`- ${PORTS} Gi1/0/1 - 3`, `+ ${PORTS} Gi1/0/1 - 2`]],
  [`no ${PORTS} Gi1/0/1 - 4`, [`- ${PORTS} Gi1/0/1 - 3`]],
  [`${PORTS} gi1/0/4-5`, [`- ${PORTS} Gi1/0/1 - 3`, `+ ${PORTS} Gi1/0/1 - 5`]],
  [`no ${PORTS} Gi1/0/9`, []],
  [`${PORTS} Gi1/0/2`, []],
])("%j changes only the sources that it names", async ([text, changes]) => {
  expect((await runTicket("ios-xe-17", `${PORTS} Gi1/0/1 - 3`, text)).changes).toEqual(changes);
});

test.for([`${PORTS} Gi1/0/2 tx`, `no ${PORTS} Gi1/0/2`])("%j is refused for a source of rx", async (text) => {
  await expect(runTicket("ios-xe-17", `${PORTS} Gi1/0/1 - 3 rx`, text)).rejects.toThrow("another direction");
});
