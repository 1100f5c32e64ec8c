/**
 * The one place where the contract meets the core: every call of the window, the browser, HTTP and
 * the CLI is validated here, turned into a core command, and its outcome into the contract's words.
 */
import { DOOR_OPEN_MAX_MS } from '../../p2p/bounds.ts';
import type { BucketSettings, Command, Outcome, ReadOutcome } from '../../p2p/index.ts';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import type { Files } from '../files/files.ts';
import { decodeManifest } from '../formats/manifest.ts';
import type { Engine } from '../engine/engine.ts';
import {
  expect,
  toApiEvent,
  toConflictPage,
  toHistoryResult,
  toInviteInfo,
  toKeyPage,
  toMemberInfo,
  toReadResult,
  toWriteResult,
  whoIn,
  type Viewer,
  type WhoIs,
} from '../engine/answers.ts';
import { ApiError, errorBody, expectedOf, noTeam } from '../contract/api-error.ts';
import type { Backend } from './backend.ts';
import type {
  ApiEvent,
  BucketInfo,
  CallName,
  MembershipInfo,
  ReadResult,
  Result,
  RingInfo,
  WriteResult,
} from '../contract/index.ts';
import { fileCalls, type FileCalls } from '../files/file-calls.ts';
import { FileLinks } from '../files/file-links.ts';
import { answerEverywhere, beginBucket, everywhereOffer } from '../records/everywhere.ts';
import { memberReport } from './doctor-facts.ts';
import { answerWords } from '../formats/dial-messages.ts';
import {
  checkParams,
  HITS_LIMIT_DEFAULT,
  KEYS_LIMIT_DEFAULT,
  KEYS_LIMIT_MAX,
  PARAMS,
  WRITE_BYTES,
  type Checked,
} from '../formats/params.ts';
import { restoreBucket, restorePart, undoRestore } from '../history/restore.ts';
import { readRows, recordPage } from '../records/record-rows.ts';
import { readCopies } from '../records/copies.ts';
import { keepFolder, madeFolders } from '../records/made-folders.ts';
import { readSummaries } from '../records/summaries.ts';
import { statusFrom } from './http/status.ts';
import { transferCalls, type TransferCalls } from './transfer-calls.ts';
import { encodeUnsaved, toTypingWindow } from '../formats/unsaved.ts';
import { decodeValue } from '../formats/values.ts';

export interface Dispatch {
  /** @throws ApiError for every expected failure. */
  call<C extends CallName>(name: C, params: unknown): Promise<Result<C>>;
  /** The call `get`, with values as the bytes that they are. @throws ApiError as that. */
  read(params: unknown): Promise<BytesRead>;
  /** The call `put` of these bytes. @throws ApiError as that. */
  write(params: unknown, value: Uint8Array): Promise<WriteResult>;
  /** The core itself, for exports and imports, which are streams and no calls. @throws ApiError `NO_TEAM`. */
  engine(): Engine;
  /** Files are streams, too. @throws ApiError `NO_TEAM`. */
  files(): Files;
  /** What `linkFile` has given out. */
  readonly links: Pick<FileLinks, 'find'>;
  /** Everything that watchers are told; returns how to stop listening. While somebody listens, each write costs a context. */
  onEvent(handler: (event: ApiEvent) => void): () => void;
  /** Tells that this device is in another team, or in none. */
  onTeam(handler: () => void): () => void;
  /** The place of this device in its team; `undefined` without one. */
  membership(): MembershipInfo | undefined;
}

export interface BytesRead {
  readonly outcome: ReadOutcome;
  /** The same as the call `get` answers it. */
  result(): ReadResult;
}

type Handlers = { readonly [C in CallName]: (params: Checked<C>) => Result<C> | Promise<Result<C>> };

const PARTITIONS_DEFAULT = 1024;
const INVITE_EXPIRES_S_DEFAULT = 24 * 3_600;
const LEAVE_WAITS_MS = 20_000;
/** For so long a list is read on while there is no row in it. */
const EMPTY_PAGES_MS = 5_000;

export function createDispatch(backend: Backend): Dispatch {
  const data = dataCalls(backend);
  const links = new FileLinks();
  const files = fileCalls({ files: () => backend.files(), links, get: data.get, history: data.history, put: data.put });
  const handlers: Handlers = {
    ...teamCalls(backend),
    ...data,
    ...files,
    ...transferCalls(() => engineOf(backend), {
      scarceOf: () => backend.files().scarce,
      setAside: () => backend.setAside,
    }),
  };
  const whoIs = whoInTeam(backend);
  const observed = async <T>(name: CallName, run: () => T | Promise<T>): Promise<T> => {
    const startMs = performance.now();
    let code = 'OK';
    try {
      return await run();
    } catch (thrown) {
      const error = expectedOf(thrown);
      ({ code } = errorBody(error));
      throw error;
    } finally {
      backend.metrics.observeCall(name, code, (performance.now() - startMs) / 1_000);
    }
  };
  return {
    call: <C extends CallName>(name: C, params: unknown): Promise<Result<C>> =>
      observed(name, () => {
        if (name === 'delete') requireContext(params);
        const handler: Handlers[C] = handlers[name];
        return handler(checkParams(PARAMS[name], params));
      }),
    read: (params) =>
      observed('get', async () => {
        const outcome = await readKey(backend, checkParams(PARAMS.get, params));
        return { outcome, result: () => toReadResult(outcome, whoIs) };
      }),
    write: (params, value) => observed('put', () => writeKey(backend, checkParams(WRITE_BYTES, params), value)),
    engine: () => engineOf(backend),
    files: () => backend.files(),
    links,
    onEvent: (handler) => subscribe(backend, handler),
    onTeam: (handler) => backend.onTeam(handler),
    membership: () => backend.membership(),
  };
}

function teamCalls(
  backend: Backend,
): Pick<
  Handlers,
  | 'status'
  | 'protectKey'
  | 'rename'
  | 'createTeam'
  | 'invite'
  | 'invites'
  | 'withdrawInvite'
  | 'phones'
  | 'addPhone'
  | 'removePhone'
  | 'readInvite'
  | 'join'
  | 'neighbours'
  | 'askNeighbour'
  | 'confirmWords'
  | 'stopAsking'
  | 'door'
  | 'openDoor'
  | 'closeDoor'
  | 'answerDoor'
  | 'leave'
  | 'removeMember'
  | 'members'
  | 'ring'
  | 'search'
  | 'activity'
  | 'doctor'
  | 'dial'
  | 'forgetAddress'
> {
  const whoIs = whoInTeam(backend);
  const viewer = (): Viewer => ({ self: backend.memberId, founder: backend.founder(), whoIs });
  const listInvites = async (): Promise<Result<'invites'>> =>
    (await backend.invites()).map((one) => toInviteInfo(one, whoIs));
  return {
    status: () => statusFrom(backend),
    protectKey: (choice) => backend.protectKey(choice),
    createTeam: ({ partitions = PARTITIONS_DEFAULT, ...choices }) => backend.createTeam({ partitions, ...choices }),
    invite: ({ expiresInS = INVITE_EXPIRES_S_DEFAULT, role = 'member' }) =>
      backend.invite({ expiresInMs: expiresInS * 1_000, role }),
    invites: () => listInvites(),
    async withdrawInvite({ inviteId }) {
      await backend.withdrawInvite(inviteId);
      return listInvites();
    },
    phones: () => backend.phones.list(),
    addPhone: (choices) => backend.phones.add(choices),
    removePhone: ({ phoneId }) => backend.phones.remove(phoneId),
    readInvite: ({ invite }) => backend.readInvite(invite),
    join: (params) => backend.join(params),
    neighbours: () => backend.newcomer().look(),
    askNeighbour: ({ id, person, confirms }) => backend.newcomer().ask(id, person, confirms),
    confirmWords: () => backend.newcomer().confirm(),
    stopAsking: () => backend.newcomer().stopAsking(),
    door: () => backend.lettingIn().info,
    openDoor: ({ forS = DOOR_OPEN_MAX_MS / 1_000 }) => backend.lettingIn().open(forS * 1_000),
    closeDoor: () => backend.lettingIn().close(),
    answerDoor: ({ member, isWelcome }) => backend.lettingIn().answer(member, isWelcome),
    async rename(change) {
      await backend.rename(change);
      return { name: backend.name, person: backend.person };
    },
    leave: ({ force = false, timeoutMs = LEAVE_WAITS_MS }) => backend.leave({ force, timeoutMs }),
    async removeMember({ member }) {
      const engine = engineOf(backend);
      expect(await engine.execute({ kind: 'remove-member', member }), 'removed');
      const removed = engine.members().find(({ record }) => record.member === member);
      if (removed === undefined) throw new ApiError('NOT_FOUND', 'No member of the team has this id.');
      return toMemberInfo(removed, viewer());
    },
    members: () =>
      engineOf(backend)
        .members()
        .map((snapshot) => toMemberInfo(snapshot, viewer())),
    ring(): RingInfo {
      const { partitions, tokensPerMember, version, owners } = engineOf(backend).ring();
      return { partitions, tokensPerMember, version, owners };
    },
    search: ({ limit = HITS_LIMIT_DEFAULT, after = '0', ...question }) =>
      backend.search({ ...question, limit, from: Number(after) }),
    activity({ after = 0, limit = KEYS_LIMIT_MAX }) {
      engineOf(backend);
      return backend.activity.page({ after, limit });
    },
    doctor: () => memberReport(backend),
    async dial({ address }) {
      const dialled = await backend.dial(address);
      const memberName = dialled.member === null ? null : whoIs(dialled.member).name || null;
      return { address, ...dialled, memberName, words: answerWords(dialled.outcome) };
    },
    async forgetAddress({ address }) {
      await backend.forgetAddress(address);
      return { keptAddresses: backend.keptAddresses() };
    },
  };
}

function dataCalls(
  backend: Backend,
): Omit<Handlers, keyof ReturnType<typeof teamCalls> | keyof TransferCalls | keyof FileCalls> {
  const execute = <K extends Outcome['kind']>(command: Command, kind: K): Promise<Extract<Outcome, { kind: K }>> =>
    engineOf(backend)
      .execute(command)
      .then((outcome) => expect(outcome, kind));
  const whoIs = whoInTeam(backend);

  return {
    async buckets() {
      const { buckets: all, partial } = await execute({ kind: 'buckets' }, 'buckets');
      const buckets = all.filter((bucket) => bucket !== PARTS_BUCKET);
      return { buckets, ...(partial.length > 0 && { partial }) };
    },
    getBucket: ({ bucket }) => bucketInfo(bucket, engineOf(backend).bucketSettings(bucket)),
    async setBucket({ bucket, ...settings }) {
      const set = await execute({ kind: 'set-bucket', bucket, settings }, 'settings');
      return bucketInfo(bucket, set.settings);
    },
    async keys({
      bucket,
      prefix = '',
      limit = KEYS_LIMIT_DEFAULT,
      deleted: withDeleted = false,
      here: isHere = false,
      after: first,
    }) {
      return toKeyPage(
        await withRows(first, (after) =>
          execute({ kind: 'list', bucket, prefix, limit, withDeleted, isHere, ...after }, 'listed'),
        ),
      );
    },
    async rows({ bucket, prefix = '', limit = KEYS_LIMIT_DEFAULT, after: first, only }) {
      const engine = engineOf(backend);
      if (only !== undefined) return { rows: await readRows(engine, bucket, only), others: 0 };
      return recordPage(
        engine,
        bucket,
        await withRows(first, (after) =>
          execute({ kind: 'list', bucket, prefix, limit, withDeleted: false, isHere: true, ...after }, 'listed'),
        ),
      );
    },
    copies: async ({ bucket, keys }) => ({ copies: await readCopies(engineOf(backend), bucket, keys) }),
    summaries: async ({ bucket, keys }) => ({ summaries: await readSummaries(engineOf(backend), bucket, keys) }),
    async conflicts({ limit = KEYS_LIMIT_MAX, after: first, ...bucket }) {
      return toConflictPage(
        await withRows(first, (after) => execute({ kind: 'conflicts', limit, ...bucket, ...after }, 'conflicts')),
      );
    },
    async get(params) {
      return toReadResult(await readKey(backend, params), whoIs);
    },
    put: ({ value, encoding, ...params }) => writeKey(backend, params, decodeValue(value, encoding)),
    async delete(params) {
      return toWriteResult(await execute({ kind: 'put', ...params, value: undefined, contentType: '' }, 'written'));
    },
    beginBucket: async ({ bucket }) => bucketInfo(bucket, await beginBucket(engineOf(backend), bucket)),
    madeFolders: () => ({ folders: madeFolders(engineOf(backend)) }),
    async keepFolder({ bucket, isKept }) {
      await keepFolder(engineOf(backend), bucket, isKept);
      return {};
    },
    everywhere: () => everywhereOffer(engineOf(backend)),
    async answerEverywhere({ isWanted }) {
      await answerEverywhere(engineOf(backend), isWanted);
      return {};
    },
    mergeItself: async (name) => ({ isOne: await backend.mergeItself(name) }),
    async repair(params) {
      const { partitions, exchanged, differing, repaired, leftOut } = await execute(
        { kind: 'repair', ...params },
        'repaired',
      );
      return { partitions, exchanged, differing, repaired, ...(leftOut && { leftOut }) };
    },
    async history(params) {
      return toHistoryResult(await execute({ kind: 'history', ...params }, 'history'), whoIs);
    },
    async sayMerging(params) {
      const { by } = await execute({ kind: 'say-merging', ...params }, 'merging');
      return { bucket: params.bucket, key: params.key, by };
    },
    merging: () => engineOf(backend).merging(),
    async sayTyping({ unsaved, ...params }) {
      const { windows } = await execute(
        { kind: 'say-typing', ...params, unsaved: unsaved === null ? undefined : encodeUnsaved(unsaved) },
        'typing',
      );
      return windows.map(toTypingWindow);
    },
    restoreBucket: ({ prefix = '', dryRun = false, ...params }) =>
      restoreBucket(engineOf(backend), { ...params, prefix, dryRun }),
    restorePart: (params) => restorePart(engineOf(backend), params),
    undoRestore: ({ bucket, restored }) => undoRestore(engineOf(backend), bucket, restored),
    async placement(params) {
      const { partition, position, primaries, fallbacks, holders, dots, silent, hereOnly } = await execute(
        { kind: 'placement', ...params },
        'placed',
      );
      return { partition, position, primaries, fallbacks, holders, dots, silent, ...(hereOnly && { hereOnly }) };
    },
  };
}

async function readKey(backend: Backend, { here: isHere = false, ...params }: Checked<'get'>): Promise<ReadOutcome> {
  return expect(await engineOf(backend).execute({ kind: 'get', ...params, isHere }), 'read');
}

async function writeKey(
  backend: Backend,
  params: Omit<Checked<'put'>, 'value' | 'encoding'>,
  value: Uint8Array,
): Promise<WriteResult> {
  const put = async (): Promise<WriteResult> =>
    toWriteResult(expect(await engineOf(backend).execute({ kind: 'put', ...params, value }), 'written'));
  const file = decodeManifest(value, params.contentType);
  return file === undefined ? put() : backend.files().keep(params, file, put);
}

/** The core ends a page after so many keys, and all of them may be deleted: whoever asks wants to see what is there. */
async function withRows<
  N,
  P extends {
    readonly entries: readonly unknown[];
    readonly next: N | undefined;
    readonly partial: readonly number[];
    readonly isMaybeStale?: boolean;
    readonly away?: readonly string[];
  },
>(first: N | undefined, ask: (after: { readonly after?: N }) => Promise<P>): Promise<P> {
  const untilMs = performance.now() + EMPTY_PAGES_MS;
  let page = await ask(first === undefined ? {} : { after: first });
  while (page.entries.length === 0 && page.next !== undefined && performance.now() < untilMs) {
    const next = await ask({ after: page.next });
    const away = page.away ?? next.away;
    page = {
      ...next,
      partial: [...new Set([...page.partial, ...next.partial])],
      ...(page.isMaybeStale === true && { isMaybeStale: true }),
      ...(away && { away }),
    };
  }
  return page;
}

/** Names of members in the team that this device is in at the time of the question. */
function whoInTeam(backend: Backend): WhoIs {
  return (member) => whoIn(backend.engine())(member);
}

/** @throws ApiError `NO_TEAM`. */
function engineOf(backend: Backend): Engine {
  const engine = backend.engine();
  if (engine === undefined) throw noTeam();
  return engine;
}

function bucketInfo(bucket: string, { merging = 'people', ...settings }: BucketSettings): BucketInfo {
  return { bucket, ...settings, merging };
}

function requireContext(params: unknown): void {
  const given = typeof params === 'object' && params !== null && 'context' in params && params.context !== undefined;
  if (!given)
    throw new ApiError('CONTEXT_REQUIRED', 'A delete needs the context of a read: it deletes exactly what was seen.');
}

/** The core's notices, from the moment that there is a core. */
function subscribe(backend: Backend, handler: (event: ApiEvent) => void): () => void {
  const listen = (): (() => void) | undefined => backend.engine()?.onNotice((notice) => handler(toApiEvent(notice)));
  let stopNotices = listen();
  const stopActivity = backend.activity.onNews(() => handler({ type: 'activity' }));
  const stopDoor = backend.onDoor(() => handler({ type: 'door' }));
  const stopPhones = backend.phones.onChange(() => handler({ type: 'phones' }));
  const stopTeam = backend.onTeam(() => {
    // Another team, another core.
    stopNotices?.();
    stopNotices = listen();
    handler({ type: 'team' });
  });
  return () => {
    stopTeam();
    stopDoor();
    stopActivity();
    stopPhones();
    stopNotices?.();
  };
}
