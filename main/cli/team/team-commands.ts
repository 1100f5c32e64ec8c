/** Commands about the team. */
import type { InviteInfo, MemberInfo, Result, Status } from '../../contract/index.ts';
import { isStranded } from '../../shared/stranded.ts';
import { formatAuthor } from '../../base/formats/author.ts';
import { isOutdated } from '../../shared/outdated-devices.ts';
import { formatMemberNames } from '../output/absent.ts';
import { checkVersion } from '../connection/member-client.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

export async function status(call: Invocation): Promise<ExitCode> {
  const now = await call.api.status({});
  checkVersion(now, call.dataDir);
  const absent = call.json ? [] : [...(await absentRows(call, now)), ...(await riskRows(call, now))];
  return call.print(now, () =>
    formatTerminalTable(
      ['what', 'now'],
      [
        ['member', now.memberId],
        ['name', now.name],
        ['person', now.person],
        ['team', process.stdout.isTTY ? (now.team?.title ?? now.team?.name) : now.team?.name],
        ['membership', now.membership?.status],
        ['keys', now.counts.keys],
        ['conflicts', now.counts.siblings],
        ['partitions', now.counts.partitions],
        ['members', `${now.counts.alive} of ${now.counts.members} alive`],
        ...levelRows(now),
        ...accessRows(now),
        ['hints', now.hints],
        ['safe to close', safetyText(now)],
        ['last repair round', now.antiEntropy.lastRound],
        ['partitions to fetch', now.transfers.owed],
        ['last scrub', now.disk.scrub.last],
        ['damaged records', now.disk.scrub.refused],
        ['deletions to forget', deletionsText(now.reaping)],
        ...tombstoneRows(now.reaping),
        ['read only', now.disk.readOnly],
        ['quarantine', now.quarantine],
        ['disk encryption', now.disk.encryption?.state],
        ...(now.disk.encryption?.dataFolder === 'on' ? [['data folder', 'encrypted']] : []),
        ...now.listen.map((address) => ['listens', address]),
        ...now.warnings.map((warning) => ['warning', warning]),
        ...absent,
      ],
    ),
  );
}

/** Scripts rely on `closing`, so only a terminal shows `safety`. */
function safetyText({ closing, safety }: Status): string {
  const { isSafe, detail } = process.stdout.isTTY ? safety : closing;
  return `${isSafe ? 'yes' : 'no'}: ${detail}`;
}

const UPDATE = 'update it to sync';
const TURN_ON = 'turn it on to sync its data';

/** Scripts rely on the piped wording, so only a terminal changes the advice. */
async function absentRows(
  call: Invocation,
  { reaping, copies, level }: Status,
): Promise<readonly (readonly [string, string])[]> {
  if (reaping.absent === undefined) return [];
  const all = await call.api.members({});
  return reaping.absent.map(({ member, name, days }) => {
    const person = all.find(({ memberId }) => memberId === member)?.person ?? null;
    const device = showName(person === null ? name : `${name} (${person})`);
    if (isOutdated(level, member)) return ['absent', `${device}, for ${days} days; ${UPDATE}`];
    if (process.stdout.isTTY && isStranded(copies)) return ['absent', `${device}, for ${days} days; ${TURN_ON}`];
    return [
      'absent',
      `${device}, for ${days} days; deleted data stays until it returns, or: ringleaf remove ${member}`,
    ];
  });
}

/** Only a terminal shows these rows. Scripts have `--json`. */
async function riskRows(
  call: Invocation,
  { copies, reaping, transfers, team, level }: Status,
): Promise<readonly string[][]> {
  if (!process.stdout.isTTY || team === null) return [];
  const rows = transfers.waitingFor ? [['sync waits for', await formatMemberNames(call, transfers.waitingFor)]] : [];
  if (copies === undefined) return rows;
  const { absent, partitions, fewest } = copies;
  const adviceFor = (member: string): string =>
    isOutdated(level, member) ? UPDATE : isStranded(copies) ? TURN_ON : `if it is lost: ringleaf remove ${member}`;
  const short = `too few in ${partitions} of ${team.partitions} partitions`;
  return [
    ...rows,
    ['copies', fewest === undefined ? 'complete' : `${short}, down to ${fewest}`],
    ...absent
      .filter(({ member }) => reaping.absent?.some((listed) => listed.member === member) !== true)
      .map(({ member, name, days }) => ['offline', `${showName(name)}, for ${days} days; ${adviceFor(member)}`]),
  ];
}

function accessRows({ teamAccess }: Status): readonly (readonly [string, string])[] {
  if (!teamAccess.enabled) return [];
  const { own, hasCopy, kept } = teamAccess;
  return [
    ['access', hasCopy ? own : `${own}, still fetching its copy`],
    ...(kept === 0 ? [] : [['kept changes', `${kept}: see "ringleaf kept"`] as const]),
  ];
}

function levelRows({ level, version }: Status): readonly (readonly [string, string | number])[] {
  if (level === undefined) return [];
  return [
    ['level', level.current],
    ...level.behind.map(({ name }) => ['needs an update', `${name}, to ${version}: it cannot sync`] as const),
    ...(level.refusedAt === null ? [] : [['refused a device', `${level.refusedAt}: its release is too old`] as const]),
  ];
}

/** Whether a table gets its extra columns. Scripts read the last field of a row, so a pipe needs `--wide`. */
function isWide(call: Invocation): boolean {
  return call.has('wide') || process.stdout.isTTY;
}

export async function members(call: Invocation): Promise<ExitCode> {
  const nameOf = ({ name, self }: MemberInfo): string => (self ? `${name} (this device)` : name);
  return call.print(await call.api.members({}), (all) =>
    call.has('words')
      ? formatTerminalTable(
          ['name', 'person', 'words', 'member'],
          all.map((one) => [nameOf(one), one.person, one.words.join(' '), one.memberId]),
        )
      : formatTerminalTable(
          [
            'name',
            'person',
            'role',
            'status',
            'liveness',
            'partitions',
            'hints',
            'connection',
            'member',
            ...(isWide(call) ? ['zone', 'weight', 'encrypted'] : []),
          ],
          all.map((one) => [
            nameOf(one),
            one.person,
            one.role,
            one.status,
            one.liveness,
            partitionsOf(one),
            one.hintsFor,
            connectionOf(one, all),
            one.memberId,
            ...(isWide(call) ? [one.zone, one.weight, one.encryption?.dataFolder] : []),
          ]),
        ),
  );
}

/** Scripts read this column as a number, so only a terminal shows the progress of a join. */
function partitionsOf({ partitionsOwned, joinProgress }: MemberInfo): number | string {
  return process.stdout.isTTY && joinProgress ? `${joinProgress.received} of ${joinProgress.total}` : partitionsOwned;
}

function connectionOf({ connection }: MemberInfo, all: readonly MemberInfo[]): string | null {
  if (connection?.kind !== 'relayed') return connection?.kind ?? null;
  return `through ${all.find(({ memberId }) => memberId === connection.via)?.name ?? connection.via}`;
}

export async function ring(call: Invocation): Promise<ExitCode> {
  const now = await call.api.ring({});
  const all = call.json ? [] : await call.api.members({});
  const namesById = new Map(all.map(({ memberId, name }) => [memberId, name]));
  const body = call.has('summary')
    ? sharesTable(now, all)
    : formatTerminalTable(
        ['partition', 'owners', ...(isWide(call) ? ['names'] : [])],
        now.owners.map((owners, index) => [
          index,
          owners.join(' '),
          ...(isWide(call) ? [owners.map((id) => namesById.get(id) ?? id).join(', ')] : []),
        ]),
      );
  return call.print(now, () => `${now.partitions} partitions, ring ${now.version}\n${body}`);
}

function sharesTable({ owners, tokensPerMember }: Result<'ring'>, all: readonly MemberInfo[]): string {
  const rows = all.flatMap(({ memberId, name, machine, weight }) => {
    const owned = owners.filter((list) => list.includes(memberId));
    const virtualNodes = Math.max(1, Math.round(weight * tokensPerMember));
    const first = owned.filter(([owner]) => owner === memberId);
    return owned.length === 0 ? [] : [[name, machine, virtualNodes, first.length, owned.length]];
  });
  return formatTerminalTable(['name', 'machine', 'virtual nodes', 'first copies', 'all copies'], rows);
}

/** Only a terminal shows this row, because scripts rely on the piped ones. */
function tombstoneRows({ tombstones }: Status['reaping']): readonly (readonly [string, string])[] {
  if (!process.stdout.isTTY || tombstones === undefined || tombstones.count === 0) return [];
  const days = tombstones.oldestAgeMs / 86_400_000;
  return [['tombstones', `${tombstones.count}, the oldest ${days.toFixed(1)} days old`]];
}

function deletionsText({ waiting, reaped, blockedBy }: Status['reaping']): string {
  const held = blockedBy.length === 0 ? '' : `, held up by ${blockedBy.join(' ')}`;
  return `${waiting} waiting, ${reaped} forgotten since the start${held}`;
}

export async function repair(call: Invocation): Promise<ExitCode> {
  const report = await call.api.repair({ bucket: call.either(call.words[0], call.option('bucket')) });
  const { partitions, exchanged, differing, repaired, leftOut = [] } = report;
  const row = [partitions, exchanged, differing, repaired];
  call.print(report, () => formatTerminalTable(['partitions', 'comparisons', 'keys that differed', 'repaired'], [row]));
  if (leftOut.length > 0)
    call.warn(
      `couldn't finish comparing with busy members: ${await formatMemberNames(call, leftOut)}. Try again later`,
    );
  return 0;
}

export async function inviteCommand(call: Invocation): Promise<ExitCode> {
  const withdrawn = call.option('withdraw');
  if (withdrawn !== undefined) return call.print(await call.api.withdrawInvite({ inviteId: withdrawn }), invitesTable);
  if (call.has('list')) return call.print(await call.api.invites({}), invitesTable);
  const expires = call.option('expires-in-s');
  const wanted = { ...(expires !== undefined && { expiresInS: Number(expires) }), access: call.option('access') };
  return call.print(await call.api.invite(wanted), (made) => `${made.invite}\n`);
}

function invitesTable(all: readonly InviteInfo[]): string {
  const rows = all.map(({ inviteId, madeAt, expiresAt, used, tooOldAt, access }) => [
    inviteId,
    used === null
      ? `open${tooOldAt === undefined ? '' : '; refused a release that is too old'}`
      : `used by ${formatAuthor({ id: used.by, name: used.byName, person: used.byPerson })}`,
    madeAt,
    expiresAt,
    used?.at,
    access,
  ]);
  return formatTerminalTable(['invite', 'state', 'made', 'expires', 'used', 'access'], rows);
}

export async function joinCommand(call: Invocation): Promise<ExitCode> {
  const team = await call.api.join({ invite: call.word(0, 'INVITE'), ...personGiven(call) });
  return call.print(team, ({ name }) => `joined ${name}\n`);
}

/** Shows the names, and sets those given as options. An empty `--person` clears the user's name. */
export async function names(call: Invocation): Promise<ExitCode> {
  const same = call.option('same-person');
  if (same !== undefined && same !== 'true' && same !== 'false')
    throw new CliError(1, '--same-person must be true or false');
  const change = { name: call.option('name'), ...personGiven(call), ...(same && { samePerson: same === 'true' }) };
  return call.print(await call.api.rename(change), (now) =>
    formatTerminalTable(
      ['what', 'now'],
      [
        ['device', now.name],
        ['person', now.person],
      ],
    ),
  );
}

export function personGiven(call: Invocation): { readonly person?: string | null } {
  const person = call.option('person')?.trim();
  return person === undefined ? {} : { person: person || null };
}

/** Exits with 0 once the device has left, or with 4 while the handoff continues in the background. */
export async function leave(call: Invocation): Promise<ExitCode> {
  const answer = await call.api.leave({ force: call.has('force') });
  const waits = `leaving: not everything is handed over yet, ${answer.waitingFor.length} members that are to take it are away, busy, or without room on their disks; it goes on by itself\n`;
  const text = answer.status === 'left' ? `left; what this device kept is in ${answer.setAside ?? ''}\n` : waits;
  call.print(answer, () => text);
  if (!call.json && answer.waitingFor.length > 0)
    call.warn(`waiting for ${await formatMemberNames(call, answer.waitingFor)}`);
  return answer.status === 'left' ? 0 : 4;
}

export async function removeCommand(call: Invocation): Promise<ExitCode> {
  const member = await resolveMemberId(call, call.word(0, 'MEMBER (its id or name)'));
  const removed = await call.api.removeMember({ member, force: call.has('force') });
  if (removed.warning !== undefined) call.warn(removed.warning);
  return call.print(removed, ({ name, memberId }) => `removed ${name} ${memberId}\n`);
}

/** Finds a member by id or by unique name. */
export async function resolveMemberId(call: Invocation, wanted: string): Promise<string> {
  const all = await call.api.members({});
  const named = all.filter(
    ({ memberId, name, status: now }) =>
      memberId === wanted || (name === wanted && now !== 'removed' && now !== 'left'),
  );
  if (named.length > 1) throw new CliError(1, `${named.length} members are named ${wanted}; use an id instead`);
  return named[0]?.memberId ?? wanted;
}
