/** A window over a real member, with a folder of parts. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import type { CallName } from '../../../../../../main/contract/index.ts';
import { newWriteId } from '../../../../../../main/shared/write-id.ts';
import { ReadAhead } from '../../../../../../renderer/client/read-ahead.ts';
import type { App } from '../../../../../../renderer/context/app.svelte.ts';
import { ClosedEntries } from '../../../../../../renderer/workspace/editor/saving/closed-entries.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { loneMember, putRecord } from '../../../../main/data/columns/lone-member.ts';

const { UndoStack } = await import('../../../../../../renderer/context/undo/undo-stack.svelte.ts');
const { Entry } = await import('../../../../../../renderer/workspace/editor/entry/entry.svelte.ts');
const { CountChanges } = await import('../../../../../../renderer/workspace/editor/forms/columns/count-changes.ts');
const { TableSession, backgroundSessions } =
  await import('../../../../../../renderer/workspace/table/saving/table-session.svelte.ts');

export const member = await loneMember();
export const STOCK = { field: 'stock', label: 'Stock' };
export const items = new Map<string, string>();
const storage = {
  get length() {
    return items.size;
  },
  key: (index: number) => [...items.keys()][index] ?? null,
  getItem: (name: string) => items.get(name) ?? null,
  setItem: (name: string, value: string) => void items.set(name, value),
  removeItem: (name: string) => void items.delete(name),
};

/** @returns a function that reads the folder's records. */
export async function createParts(bucket: string, keys: readonly string[] = ['Bolt'], autoMerges = true) {
  if (autoMerges) await member.call('beginBucket', { bucket });
  const changes = [
    { column: 'place', set: { label: 'Place', kind: 'text' } },
    { column: 'stock', set: { label: 'Stock', kind: 'count' } },
  ] as const;
  await member.call('changeSchema', { bucket, changes });
  for (const key of keys) await putRecord(member, bucket, key, { place: 'B12', stock: 10 });
  return async (): Promise<readonly string[]> =>
    (await member.call('rows', { bucket })).rows.map(({ key, text, siblings }) =>
      siblings > 1
        ? `${key} in conflict`
        : [key, ...Object.values(JSON.parse(text ?? '') as Record<string, string>)].join(' '),
    );
}

/** All earlier windows count as closed. */
export function openWindow(context: TestContext, bucket: string) {
  Object.defineProperty(globalThis, 'localStorage', { value: storage, configurable: true });
  const calls: CallName[] = [];
  /** `patch` and `put` pass through `write`, and `followRecord` through `follow`. A test may replace both. */
  const pass = (send: () => Promise<unknown>, _params: { readonly writeId?: string }) => send();
  const link = { write: pass, follow: pass };
  const call = (name: CallName) => (params: never) => {
    calls.push(name);
    const send = () => member.call(name, params);
    if (name === 'followRecord') return link.follow(send, params);
    return name === 'patch' || name === 'put' ? link.write(send, params) : send();
  };
  const id = newWriteId();
  const toasts: { readonly text: string; readonly onClick: (() => void) | undefined }[] = [];
  const subscribe = () => () => undefined;
  const app = {
    client: new Proxy({}, { get: (_, name: CallName) => call(name) }),
    status: { memberId: 'me', team: { teamId: 't' } },
    members: [],
    clock: { nowMs: 0 },
    copiesByDefault: 1,
    presence: { id, openWindowIds: () => Promise.resolve(new Set([id])) },
    overlays: { takeNewKey: () => null, isNewKey: () => false },
    readAhead: new ReadAhead(),
    moves: { hold: subscribe, isMoving: () => false, abandon: () => undefined, follow: () => undefined },
    undo: new UndoStack((_tone, text, action) => void toasts.push({ text, onClick: action?.onClick })),
    notify: (_tone: string, text: string) => void toasts.push({ text, onClick: undefined }),
    unsavedTyping: { add: subscribe },
    onEvent: subscribe,
    onReconnect: subscribe,
  } as unknown as App;
  const page = new EventTarget();
  return {
    app,
    undo: app.undo,
    link,
    calls,
    toasts,
    close: () => page.dispatchEvent(new Event('pagehide')),
    openGrid: async () => {
      const ignore = () => undefined;
      const session = TableSession.open(app, bucket, {
        look: {},
        onUnsaved: (text, onClick) => void toasts.push({ text, onClick }),
        onLateResult: ignore,
        page,
        storage,
      });
      const { table, selection, editing, saving } = session;
      context.after(() => [table, saving].forEach((part) => part.close()));
      await soon(async () => assert.equal(table.loading, false));
      const type = (row: number, column: number, text: string): Promise<void> => {
        selection.set(row, column);
        editing.begin(text);
        editing.commit();
        return editing.written();
      };
      const leave = (): Promise<void> => {
        session.leave(app);
        return soon(async () => assert.equal(backgroundSessions(app).size, 0));
      };
      return { table, selection, editing, type, leave };
    },
    openForm: async (key = 'Bolt') => {
      const entry = new Entry(app, new ClosedEntries(app.moves), bucket, key);
      context.after(() => (entry.abandon(), entry.close()));
      await soon(async () => assert.notEqual(entry.read, null));
      return { entry, counts: new CountChanges(app, entry) };
    },
  };
}
