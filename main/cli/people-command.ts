/** The `people` command. */
import type { MemberInfo, PeopleList } from '../contract/index.ts';
import { CliError, type ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { table } from './table.ts';

export async function people(call: Invocation): Promise<ExitCode> {
  const { api } = call;
  const [action, ...rest] = call.words;
  if (action === undefined) return call.print(await api.people({}), peopleTable);
  if (action === 'merge' && rest.length === 2)
    return call.print(await api.mergePeople({ from: call.word(1, 'FROM'), to: call.word(2, 'TO') }), peopleTable);
  if (action === 'separate' && rest.length === 1)
    return call.print(await api.separatePerson({ name: call.word(1, 'NAME') }), peopleTable);
  if (action === 'remove' && rest.length > 0)
    return call.print(await api.removeMembers({ members: rest }), membersTable);
  if (action === 'access' && rest.length > 1) {
    const change = { access: call.word(1, 'ACCESS'), members: rest.slice(1), force: call.has('force') };
    return call.print(await api.setMembersAccess(change), membersTable);
  }
  throw new CliError(1, 'use "merge FROM TO", "separate NAME", "access ACCESS ID…" or "remove ID…"');
}

/** A phone's row has no member id, because removing that id would remove its computer. */
function peopleTable(list: PeopleList): string {
  const all = [...list.people, ...list.unnamed.map((device) => ({ name: null, aliases: [], devices: [device] }))];
  const rows = all.flatMap(({ name, aliases, devices }) =>
    (devices.length > 0 ? devices : [undefined]).map((device) => [
      name,
      aliases.join(', ') || null,
      device?.name,
      device?.kind,
      device?.access,
      device?.kind === 'computer' ? device.memberId : null,
    ]),
  );
  return table(['person', 'formerly', 'device', 'kind', 'access', 'member'], rows);
}

function membersTable(members: readonly MemberInfo[]): string {
  const rows = members.map(({ name, person, status, access, memberId }) => [name, person, status, access, memberId]);
  return table(['name', 'person', 'status', 'access', 'member'], rows);
}
