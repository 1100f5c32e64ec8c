/** The `people` command. */
import type { DeviceSelection, MemberInfo, PeopleList } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { formatTerminalTable } from '../output/table.ts';

const PHONE_ID = /^[0-9a-f]{16}$/;

export async function people(call: Invocation): Promise<ExitCode> {
  const { api } = call;
  const [action, ...rest] = call.words;
  if (action === undefined) return call.print(await api.people({}), peopleTable);
  if (action === 'merge' && rest.length === 2)
    return call.print(await api.mergePeople({ from: call.word(1, 'FROM'), to: call.word(2, 'TO') }), peopleTable);
  if (action === 'separate' && rest.length === 1)
    return call.print(await api.separatePerson({ name: call.word(1, 'NAME') }), peopleTable);
  if (action === 'remove' && rest.length > 0) return change(call, rest, (devices) => remove(call, devices));
  if (action === 'access' && rest.length > 1) {
    const grant = { access: call.word(1, 'ACCESS'), force: call.has('force') };
    return change(call, rest.slice(1), (devices) => api.setMembersAccess({ ...devices, ...grant }));
  }
  throw new CliError(1, 'use "merge FROM TO", "separate NAME", "access ACCESS ID…" or "remove ID…"');
}

async function remove(call: Invocation, devices: DeviceSelection): Promise<readonly MemberInfo[]> {
  const removed = await call.api.removeMembers({ ...devices, force: call.has('force') });
  if (removed[0]?.warning !== undefined) call.warn(removed[0].warning);
  return removed;
}

/** Looks up the computer of each phone among `ids`. With phones, it prints the people, who show what is pending. */
async function change(
  call: Invocation,
  ids: readonly string[],
  send: (devices: DeviceSelection) => Promise<readonly MemberInfo[]>,
): Promise<ExitCode> {
  const members = ids.filter((id) => !PHONE_ID.test(id));
  if (members.length === ids.length) return call.print(await send({ members }), membersTable);
  const list = await call.api.people({});
  const devices = [...list.people.flatMap((person) => person.devices), ...list.unnamed];
  const phones = ids
    .filter((id) => PHONE_ID.test(id))
    .map((phoneId) => {
      const [phone, twin] = devices.filter((device) => device.phoneId === phoneId);
      if (phone === undefined) throw new CliError(2, `no phone has the id ${phoneId}`);
      if (twin !== undefined) throw new CliError(1, `several computers list the phone ${phoneId}; use Team or HTTP`);
      return { memberId: phone.memberId, phoneId };
    });
  const changed = await send({ members, phones });
  const after = await call.api.people({});
  return call.print(changed, () => peopleTable(after));
}

function peopleTable(list: PeopleList): string {
  const all = [...list.people, ...list.unnamed.map((device) => ({ name: null, aliases: [], devices: [device] }))];
  const rows = all.flatMap(({ name, aliases, devices }) =>
    (devices.length > 0 ? devices : [undefined]).map((device) => [
      name,
      aliases.join(', ') || null,
      device?.name,
      device?.kind,
      device?.access,
      device?.phoneId ?? device?.memberId,
      device?.pending,
    ]),
  );
  return formatTerminalTable(['person', 'formerly', 'device', 'kind', 'access', 'id', 'pending'], rows);
}

function membersTable(members: readonly MemberInfo[]): string {
  const rows = members.map(({ name, person, status, access, memberId }) => [name, person, status, access, memberId]);
  return formatTerminalTable(['name', 'person', 'status', 'access', 'member'], rows);
}
