/** Opens one note in several windows over an in-memory store, with mock timers and a delay on every message. */
import '../../svelte-modules.ts';
import type { TestContext } from 'node:test';
import type { ApiEvent, Params, ReadResult, Sibling, TypingWindow } from '../../../../../main/contract/index.ts';
import { autoMerge } from '../../../../../main/shared/merge/auto-merge.ts';
import { changesFromSplices } from '../../../../../main/shared/merge/changes.ts';
import { ReadAhead } from '../../../../../renderer/client/read-ahead.ts';
import type { App } from '../../../../../renderer/context/app.svelte.ts';
import { ClosedEntries } from '../../../../../renderer/workspace/editor/saving/closed-entries.ts';
import { shownSplices } from '../../../../../renderer/content/text/line-endings.ts';
import { mapOffset } from '../../../../../renderer/content/text/rebase.ts';
import { FakeApi } from '../conflicts/fake-api.ts';
import { sibling } from '../conflicts/support.ts';
import { NAME, settle } from './open-entry.ts';

const { UndoStack } = await import('../../../../../renderer/context/undo/undo-stack.svelte.ts');
const { Entry } = await import('../../../../../renderer/workspace/editor/entry/entry.svelte.ts');
const { LiveTyping } = await import('../../../../../renderer/workspace/editor/remote/live-typing.svelte.ts');

const TICK_MS = 50;
const contentType = 'text/markdown';

export interface TestWindow {
  readonly entry: InstanceType<typeof Entry>;
  /** Whether the window has ever asked a question or refused typing. */
  readonly wasInterrupted: () => boolean;
  readonly moveTo: (cursor: number) => void;
  readonly type: (letters: string) => void;
  readonly close: () => void;
}

export function sharedNote(context: TestContext, text: string, delayMs: number) {
  context.mock.reset();
  context.mock.timers.reset();
  context.mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] });
  context.mock.method(performance, 'now', () => Date.now());
  // Window ids decide who saves first, so they must be the same in every run.
  let ids = 0;
  context.mock.method(crypto, 'getRandomValues', (bytes: Uint8Array) => bytes.fill(++ids));
  const storage = { getItem: () => null, setItem: () => undefined, removeItem: () => undefined, length: 0 };
  Object.defineProperty(globalThis, 'localStorage', { value: storage, configurable: true });
  const api = new FakeApi([sibling('ada:1', text, { contentType })]);
  const authors = new Map<string, Partial<Sibling>>();
  const handlers = new Set<(event: ApiEvent) => void>();
  const typing = new Map<string, TypingWindow>();
  const renders = new Set<() => void>();
  const delayed = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, delayMs));
  const broadcast = (event: ApiEvent): void => void delayed().then(() => handlers.forEach((handler) => handler(event)));
  const withAuthors = (read: ReadResult): ReadResult => ({
    ...read,
    siblings: read.siblings.map((one) => ({ ...one, ...authors.get(one.dot) })),
  });
  const write = (params: Params<'put'>, author: Partial<Sibling>) => {
    const result = api.put(params);
    authors.set(api.read.siblings.at(-1)?.dot ?? '', author);
    broadcast({ type: 'put', ...NAME, context: api.read.context });
    return result;
  };
  const clientOf = (member: string) => ({
    get: (params: Params<'get'>) => api.get(params).then(withAuthors),
    put: (params: Params<'put'>) => delayed().then(() => write(params, { writtenBy: member })),
    placement: () => new Promise(() => undefined),
    history: () => Promise.resolve({ versions: [] }),
    async mergeItself() {
      const { siblings, base, baseIsOld, context: covered } = api.read;
      const merged = autoMerge(siblings, baseIsOld === true ? undefined : base);
      if (merged !== undefined)
        await write(
          { ...NAME, ...merged, encoding: 'utf8', context: covered },
          { writtenBy: member, origin: 'merged' },
        );
      return { isOne: api.read.siblings.length === 1 };
    },
    sayTyping({ window, unsaved }: Params<'sayTyping'>) {
      if (unsaved === null) typing.delete(window);
      else typing.set(window, { key: NAME.key, member, window, unsaved });
      broadcast({ type: 'typing', ...NAME, member, window, unsaved });
      return Promise.resolve([...typing.values()].filter((one) => one.window !== window));
    },
  });

  const pass = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= TICK_MS) {
      context.mock.timers.tick(TICK_MS);
      // The page's effects run before the next message arrives.
      for (const render of renders) render();
      await settle();
      for (const render of renders) render();
    }
  };

  const open = async (member: string): Promise<TestWindow> => {
    const moves = { hold: () => () => undefined, isMoving: () => false };
    const app = {
      client: clientOf(member),
      status: { memberId: member, team: { teamId: 't' } },
      presence: { id: member, openWindowIds: () => Promise.resolve(new Set([member])) },
      undo: new UndoStack(() => undefined),
      overlays: { takeNewKey: () => null, isNewKey: () => false },
      readAhead: new ReadAhead(),
      moves,
      beginBucket: () => Promise.resolve(),
      onEvent: (handler: (event: ApiEvent) => void) => (handlers.add(handler), () => handlers.delete(handler)),
      onReconnect: () => () => undefined,
    } as unknown as App;
    const entry = new Entry(app, new ClosedEntries(moves), NAME.bucket, NAME.key);
    await settle();
    const live = new LiveTyping(app, entry);
    let [shown, cursor, wasInterrupted] = [entry.text, entry.text.length, false];
    /** Maps the cursor through remote changes, as the editor does. */
    const render = (): void => {
      const isAtLineStart = cursor < shown.length && (cursor === 0 || shown[cursor - 1] === '\n');
      cursor = mapOffset(shownSplices(shown, entry.text, live.remoteEdit), cursor, !isAtLineStart);
      shown = entry.text;
      wasInterrupted ||= entry.remoteVersion !== null || entry.inConflict || entry.readOnly;
      live.cursor = cursor;
      live.update();
    };
    renders.add(render);
    render();
    return {
      entry,
      wasInterrupted: () => wasInterrupted,
      moveTo: (at) => void (cursor = at),
      type(letters) {
        entry.edit(changesFromSplices(shown, [{ from: cursor, to: cursor, insert: letters }]), 'source', true);
        [shown, cursor] = [entry.text, cursor + letters.length];
        render();
      },
      close() {
        renders.delete(render);
        entry.close();
        live.close();
      },
    };
  };
  return { api, open, pass };
}
