/** Commands about the team and whole buckets. */
import { pipeline } from 'node:stream/promises';
import type {
  BucketPage,
  ConflictPage,
  InviteInfo,
  KeyPage,
  LeaveResult,
  MemberInfo,
  NewInvite,
  RepairReport,
  RingInfo,
  SearchPage,
  Status,
} from '../contract/index.ts';
import { formatAuthor } from '../base/formats/author.ts';
import { namesOf } from './absent.ts';
import { CliError, type ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at, type MemberRequest } from './member-client.ts';
import { warnOfNoBucket } from './no-bucket.ts';
import { shellWord } from '../base/formats/shell-word.ts';
import { show as printable, showName, table } from './table.ts';

/** The member's default page size. */
const ROWS = 100;

export async function ls(call: Invocation): Promise<ExitCode> {
  const bucket = call.words[0];
  if (bucket === undefined) {
    return show<BucketPage>(
      call,
      { path: at('buckets') },
      ({ buckets, partial }) =>
        table(
          ['bucket'],
          buckets.map((name) => [showName(name)]),
        ) + missing(partial),
    );
  }
  const query = {
    prefix: call.either(call.option('prefix'), call.words[1]),
    after: call.option('after'),
    limit: call.option('limit'),
    deleted: call.deleted ? 'true' : undefined,
  };
  let isEmpty = false;
  const code = await showPage(
    call,
    { path: at('buckets', bucket, 'keys'), query },
    ({ keys, next, partial, maybeStale }) => {
      isEmpty = keys.length === 0;
      if (maybeStale === true)
        call.warn('this list may be old: too few of the devices that keep these records could be asked');
      const rows = keys.map(({ key, siblings, contentType, size, writtenAt, deleted }) => [
        showName(key),
        siblings,
        deleted ? '(deleted)' : contentType,
        size,
        writtenAt,
      ]);
      const more = next === undefined ? '' : `more: --after=${shellWord(next)}\n`;
      return table(['key', 'siblings', 'type', 'bytes', 'written'], rows) + more + missing(partial);
    },
  );
  if (isEmpty) await warnOfNoBucket(call, bucket);
  return code;
}

export async function search(call: Invocation): Promise<ExitCode> {
  call.word(0, 'a word to look for');
  const query = {
    q: call.words.join(' '),
    loose: call.loose ? 'true' : undefined,
    bucket: call.option('bucket'),
    after: call.option('after'),
    limit: call.option('limit'),
  };
  const page = (await call.client.json({ path: at('search'), query })) as SearchPage;
  if (call.json) call.out(`${JSON.stringify(page)}\n`);
  else {
    const rows = page.hits.map(({ bucket, key, where, field, snippet }) => [
      showName(bucket),
      showName(key),
      printable(field ?? (where === 'text' ? '' : where)),
      printable(snippet),
    ]);
    call.out(
      table(['bucket', 'key', 'field', 'line'], rows) + (page.next === undefined ? '' : `more: --after ${page.next}\n`),
    );
  }
  if (page.cut === true) call.warn('too many words match loosely: a longer word may find more');
  else if (!page.complete) call.warn('the index is being made: there may be more');
  return page.hits.length === 0 ? 2 : 0;
}

export function conflicts(call: Invocation): Promise<ExitCode> {
  const query = {
    bucket: call.either(call.words[0], call.option('bucket')),
    after: call.option('after'),
    limit: call.option('limit'),
  };
  return show<ConflictPage>(call, { path: at('conflicts'), query }, (page) => {
    const rows = page.conflicts.map((row) => [showName(row.bucket), showName(row.key), row.siblings, row.writtenAt]);
    return (
      table(['bucket', 'key', 'siblings', 'written'], rows) +
      (page.next === undefined ? '' : `more: --after ${page.next}\n`) +
      missing(page.partial)
    );
  });
}

/** Notes that a list is incomplete. */
function missing(partial: readonly number[] | undefined): string {
  return partial === undefined ? '' : `${partial.length} partitions could not be reached\n`;
}

export function status(call: Invocation): Promise<ExitCode> {
  return show<Status>(call, { path: at('status') }, (now) =>
    table(
      ['what', 'now'],
      [
        ['member', now.memberId],
        ['name', now.name],
        ['person', now.person],
        ['team', now.team?.name],
        ['membership', now.membership?.status],
        ['keys', now.counts.keys],
        ['conflicts', now.counts.siblings],
        ['partitions', now.counts.partitions],
        ['members', `${now.counts.alive} of ${now.counts.members} alive`],
        ...levelRows(now),
        ...accessRows(now),
        ['hints', now.hints],
        ['safe to close', `${now.closing.isSafe ? 'yes' : 'no'}: ${now.closing.detail}`],
        ['last repair round', now.antiEntropy.lastRound],
        ['partitions to fetch', now.transfers.owed],
        ['last scrub', now.disk.scrub.last],
        ['damaged records', now.disk.scrub.refused],
        ['deletions to forget', deletionsText(now.reaping)],
        ['read only', now.disk.readOnly],
        ['quarantine', now.quarantine],
        ...now.listen.map((address) => ['listens', address]),
        ...now.warnings.map((warning) => ['warning', warning]),
      ],
    ),
  );
}

function accessRows({ teamAccess: { enabled, own, hasCopy, kept } }: Status): readonly (readonly [string, string])[] {
  if (!enabled) return [];
  return [
    ['access', hasCopy ? own : `${own}, still fetching its copy`],
    ...(kept === 0 ? [] : [['kept changes', `${kept}: see "ringleaf kept"`] as const]),
  ];
}

function levelRows({ level, version }: Status): readonly (readonly [string, string | number])[] {
  if (level === undefined) return [];
  const effect =
    level.current >= level.understood
      ? 'it cannot open newer large files'
      : 'sending only the changes of files and emptying the Trash wait for it';
  return [
    ['level', level.current],
    ...level.behind.map(({ name }) => ['needs an update', `${name}, to ${version}: ${effect}`] as const),
    ...(level.refusedAt === null ? [] : [['refused a device', `${level.refusedAt}: its release is too old`] as const]),
  ];
}

export function members(call: Invocation): Promise<ExitCode> {
  const nameOf = ({ name, self }: MemberInfo): string => (self ? `${name} (this device)` : name);
  return show<readonly MemberInfo[]>(call, { path: at('members') }, (all) =>
    call.memberWords
      ? table(
          ['name', 'person', 'words', 'member'],
          all.map((one) => [nameOf(one), one.person, one.words.join(' '), one.memberId]),
        )
      : table(
          ['name', 'person', 'role', 'status', 'liveness', 'partitions', 'hints', 'connection', 'member'],
          all.map((one) => [
            nameOf(one),
            one.person,
            one.role,
            one.status,
            one.liveness,
            one.partitionsOwned,
            one.hintsFor,
            connectionOf(one, all),
            one.memberId,
          ]),
        ),
  );
}

function connectionOf({ connection }: MemberInfo, all: readonly MemberInfo[]): string | null {
  if (connection?.kind !== 'relayed') return connection?.kind ?? null;
  return `through ${all.find(({ memberId }) => memberId === connection.via)?.name ?? connection.via}`;
}

export function ring(call: Invocation): Promise<ExitCode> {
  return show<RingInfo>(
    call,
    { path: at('ring') },
    (now) =>
      `${now.partitions} partitions, ring ${now.version}\n${table(
        ['partition', 'owners'],
        now.owners.map((owners, index) => [index, owners.join(' ')]),
      )}`,
  );
}

function deletionsText({ waiting, reaped, blockedBy }: Status['reaping']): string {
  const held = blockedBy.length === 0 ? '' : `, held up by ${blockedBy.join(' ')}`;
  return `${waiting} waiting, ${reaped} forgotten since the start${held}`;
}

export async function repair(call: Invocation): Promise<ExitCode> {
  const query = { bucket: call.either(call.words[0], call.option('bucket')) };
  const report = (await call.client.json({ method: 'POST', path: at('repair'), query })) as RepairReport;
  const { partitions, exchanged, differing, repaired, leftOut = [] } = report;
  if (call.json) call.out(`${JSON.stringify(report)}\n`);
  else
    call.out(
      table(
        ['partitions', 'comparisons', 'keys that differed', 'repaired'],
        [[partitions, exchanged, differing, repaired]],
      ),
    );
  if (leftOut.length > 0)
    call.warn(`busy, and not wholly compared with: ${await namesOf(call, leftOut)}. Repair again later`);
  return 0;
}

export function invite(call: Invocation): Promise<ExitCode> {
  const withdrawn = call.option('withdraw');
  if (withdrawn !== undefined)
    return show<readonly InviteInfo[]>(call, { method: 'DELETE', path: at('invites', withdrawn) }, invitesTable);
  if (call.list) return show<readonly InviteInfo[]>(call, { path: at('invites') }, invitesTable);
  const expires = call.option('expires-in-s');
  const body = JSON.stringify({
    ...(expires !== undefined && { expiresInS: Number(expires) }),
    access: call.option('access'),
  });
  return show<NewInvite>(call, { method: 'POST', path: at('invites'), body }, (made) => `${made.invite}\n`);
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
  return table(['invite', 'state', 'made', 'expires', 'used', 'access'], rows);
}

export function join(call: Invocation): Promise<ExitCode> {
  const body = JSON.stringify({ invite: call.word(0, 'INVITE'), ...personGiven(call) });
  return show<{ name: string }>(call, { method: 'POST', path: at('join'), body }, ({ name }) => `joined ${name}\n`);
}

/** Shows the names, and sets those given as options. An empty `--person` clears the user's name. */
export function names(call: Invocation): Promise<ExitCode> {
  const name = call.option('name');
  const body = JSON.stringify({ ...(name !== undefined && { name }), ...personGiven(call) });
  return show<{ name: string; person: string | null }>(call, { method: 'PUT', path: at('names'), body }, (now) =>
    table(
      ['what', 'now'],
      [
        ['device', now.name],
        ['person', now.person],
      ],
    ),
  );
}

function personGiven(call: Invocation): { readonly person?: string | null } {
  const person = call.option('person')?.trim();
  return person === undefined ? {} : { person: person || null };
}

/** Exits with 0 once the device has left, or with 4 while the handoff continues in the background. */
export async function leave(call: Invocation): Promise<ExitCode> {
  const body = JSON.stringify({ force: call.force });
  const answer = (await call.client.json({ method: 'POST', path: at('leave'), body })) as LeaveResult;
  const waits = `leaving: not everything is handed over yet, ${answer.waitingFor.length} members that are to take it are away, busy, or without room on their disks; it goes on by itself\n`;
  const text = answer.status === 'left' ? `left; what this device kept is in ${answer.setAside ?? ''}\n` : waits;
  call.out(call.json ? `${JSON.stringify(answer)}\n` : text);
  return answer.status === 'left' ? 0 : 4;
}

export async function remove(call: Invocation): Promise<ExitCode> {
  const path = at('members', await memberIdOf(call, call.word(0, 'MEMBER (its id or name)')), 'remove');
  return show<MemberInfo>(call, { method: 'POST', path }, ({ name, memberId }) => `removed ${name} ${memberId}\n`);
}

/** Finds a member by id or by unique name. */
export async function memberIdOf(call: Invocation, wanted: string): Promise<string> {
  const all = (await call.client.json({ path: at('members') })) as readonly MemberInfo[];
  const named = all.filter(
    ({ memberId, name, status: now }) =>
      memberId === wanted || (name === wanted && now !== 'removed' && now !== 'left'),
  );
  if (named.length > 1) throw new CliError(1, `${named.length} members are called ${wanted}: give the id`);
  return named[0]?.memberId ?? wanted;
}

export async function watch(call: Invocation): Promise<ExitCode> {
  const query = { bucket: call.words[0], prefix: call.either(call.option('prefix'), call.words[1]) };
  await pipeline(await call.client.stream({ path: at('watch'), query }), process.stdout, { end: false });
  return 5;
}

/** Without `--json`, fills a page that deleted keys have shortened from the following pages. */
async function showPage(call: Invocation, ask: MemberRequest, toText: (page: KeyPage) => string): Promise<ExitCode> {
  let page = (await call.client.json(ask)) as KeyPage;
  const limit = Number(call.option('limit') ?? ROWS);
  while (!call.json && page.next !== undefined && page.keys.length < limit) {
    const { next, keys, partial = [], ...rest } = page;
    const query = { ...ask.query, after: next, limit: String(limit - keys.length) };
    const more = (await call.client.json({ ...ask, query })) as KeyPage;
    const missing = [...new Set([...partial, ...(more.partial ?? [])])];
    page = { ...rest, ...more, keys: [...keys, ...more.keys], ...(missing.length > 0 && { partial: missing }) };
  }
  call.out(call.json ? `${JSON.stringify(page)}\n` : toText(page));
  return 0;
}

export async function show<T>(call: Invocation, ask: MemberRequest, toText: (answer: T) => string): Promise<ExitCode> {
  const answer = await call.client.json(ask);
  call.out(call.json ? `${JSON.stringify(answer)}\n` : toText(answer as T));
  return 0;
}
