/** Opens a key over an in-memory store, with mock timers. */
import '../../svelte-modules.ts';
import type { TestContext } from 'node:test';
import type { ApiEvent, Params, ReadResult, Sibling, WriteResult } from '../../../../../main/contract/index.ts';
import type { App } from '../../../../../renderer/context/app.svelte.ts';
import { ClosedEntries } from '../../../../../renderer/workspace/editor/saving/closed-entries.ts';
import type { Draft } from '../../../../../renderer/workspace/editor/drafts/drafts.ts';
import type { NewKey } from '../../../../../renderer/context/overlays.svelte.ts';
import { ReadAhead } from '../../../../../renderer/client/read-ahead.ts';
import { FakeApi } from '../conflicts/fake-api.ts';
import { reading, sibling } from '../conflicts/support.ts';

const { Entry } = await import('../../../../../renderer/workspace/editor/entry/entry.svelte.ts');
const { UndoStack } = await import('../../../../../renderer/context/undo/undo-stack.svelte.ts');
const { Moves } = await import('../../../../../renderer/context/moves.svelte.ts');

export const NAME = { bucket: 'b', key: 'k' };
export const TEXT = 'one\n\ntwo\n\nthree\n';
/** Overlapping edits of a row wait for a decision, unlike those of a note. */
export const ROW = '{"name":"two"}';
export const WITH_ROW = { there: [sibling('ada:1', ROW, { contentType: 'application/json' })] };
const WINDOW = 'this-window';
/** The storage item of this window's draft. */
export const DRAFT = `ringleaf.draft:["t","b","k"]${WINDOW}`;
/** The storage item of a closed window's draft. */
export const LEFT_DRAFT = 'ringleaf.draft:["t","b","k"]gone';

class Drafts {
  readonly #items = new Map<string, string>();
  getItem = (name: string): string | null => this.#items.get(name) ?? null;
  /** The size limit of one item. */
  charsMax = Infinity;
  setItem = (name: string, value: string): void => {
    if (value.length > this.charsMax) throw new Error('There is no room.');
    this.#items.set(name, value);
  };
  removeItem = (name: string): void => void this.#items.delete(name);
  key = (at: number): string | null => [...this.#items.keys()][at] ?? null;
  get length(): number {
    return this.size;
  }
  get size(): number {
    return this.#items.size;
  }
}

/** A draft based on an older version that had only the first line. */
export function draftOf(text: string): Omit<Draft, 'savedType'> {
  return { text, contentType: 'text/plain', context: 'old', saved: 'one\n' };
}

/** Waits until all pending microtasks have run. */
export async function settle(): Promise<void> {
  await new Promise(setImmediate);
}

export async function open(
  context: TestContext,
  {
    there = [sibling('ada:1', TEXT)],
    primaries = ['me'],
    draft,
    earlier = [],
    held,
    begun = null,
  }: {
    begun?: NewKey | null;
    there?: readonly Sibling[];
    primaries?: readonly string[];
    draft?: Omit<Draft, 'savedType'>;
    earlier?: readonly string[];
    held?: { readonly text: string; readonly asked: Promise<void> };
  } = {},
) {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const drafts = new Drafts();
  Object.defineProperty(globalThis, 'localStorage', { value: drafts, configurable: true });
  if (draft !== undefined) drafts.setItem(LEFT_DRAFT, JSON.stringify(draft));
  const api = new FakeApi(there);
  const handlers = new Set<(event: ApiEvent) => void>();
  let slow: (() => void)[] | undefined;
  /** Simulates a stale local copy and slow replies from other devices. */
  const get = async (params: Params<'get'>): Promise<ReadResult> => {
    if (slow !== undefined) {
      const { read } = api;
      await new Promise<void>((answer) => slow?.push(answer));
      return read;
    }
    if (held === undefined) return api.get(params);
    if (params.here === true && params.r === undefined)
      return { ...reading([sibling('ada:0', held.text)]), context: 'held', maybeStale: true };
    await held.asked;
    return api.get(params);
  };
  let writable = Promise.resolve();
  const put = (params: Params<'put'>): Promise<WriteResult> => writable.then(() => api.put(params));
  /** Blocks all writes. @returns a function that releases them. */
  const holdWrites = (): (() => Promise<void>) => {
    let goOn = (): void => undefined;
    writable = new Promise((resolve) => (goOn = resolve));
    return () => (goOn(), settle());
  };
  /** Moves started in these tests never finish. */
  const router = {
    route: { screen: 'keys', ...NAME },
    replace: (route: typeof NAME & { readonly screen: string }) => void Object.assign(router, { route }),
  };
  const told: string[] = [];
  const undo = new UndoStack((_tone, text) => void told.push(text));
  const moves = new Moves(
    { router, undo, client: { get: () => new Promise(() => undefined) } } as unknown as ConstructorParameters<
      typeof Moves
    >[0],
    (_kind, words) => told.push(words),
  );
  const app = {
    client: {
      ...api,
      get,
      put,
      placement: () =>
        Promise.resolve({ partition: 0, position: '', primaries, fallbacks: [], holders: [], dots: [], silent: [] }),
      followRecord: () => Promise.resolve({ found: { name: NAME, read: api.read } }),
      mergeItself: () => Promise.resolve({ isOne: false }),
      history: () => Promise.resolve({ versions: earlier.map((value) => sibling('me:0', value)) }),
    },
    status: { memberId: 'me', team: { teamId: 't' } },
    members: [],
    router,
    copiesByDefault: 2,
    presence: { id: WINDOW, openWindowIds: () => Promise.resolve(new Set([WINDOW])) },
    overlays: { takeNewKey: () => begun, isNewKey: () => begun !== null },
    readAhead: new ReadAhead(),
    moves,
    undo,
    beginBucket: () => Promise.resolve(),
    onEvent: (handler: (event: ApiEvent) => void) => (handlers.add(handler), () => handlers.delete(handler)),
    onReconnect: () => () => undefined,
  } as unknown as App;
  const closedEntries = new ClosedEntries(moves);
  const entry = new Entry(app, closedEntries, NAME.bucket, NAME.key);
  await settle();
  const after = async (ms: number): Promise<void> => {
    context.mock.timers.tick(ms);
    await settle();
  };
  const tell = async (key = NAME.key): Promise<void> => {
    for (const handler of handlers) handler({ type: 'put', bucket: NAME.bucket, key, context: api.read.context });
    await settle();
  };
  /** Saves a remote version that replaces all siblings. */
  const theirs = async (
    value: string,
    contentType = there[0]?.value === ROW ? 'application/json' : 'text/plain',
  ): Promise<void> => {
    await api.put({ ...NAME, value, encoding: 'utf8', contentType, context: api.read.context });
    api.writes.pop();
    await tell();
  };
  /** Reopens the key. @param window The id of a new window; all other windows count as closed. */
  const again = async (window?: string): Promise<typeof entry> => {
    const presence = { id: window, openWindowIds: () => Promise.resolve(new Set([window])) };
    const next = new Entry(
      window === undefined ? app : ({ ...app, presence } as unknown as App),
      closedEntries,
      NAME.bucket,
      NAME.key,
    );
    await settle();
    return next;
  };
  /** Delays each read until its callback is called. The read returns the state at the time of the request. */
  const answerLate = (): (() => void)[] => (slow = []);
  const answerAtOnce = (): void => (slow = undefined);
  return {
    app,
    router,
    told,
    answerLate,
    answerAtOnce,
    holdWrites,
    entry,
    api,
    drafts,
    moves,
    after,
    theirs,
    tell,
    again,
  };
}
