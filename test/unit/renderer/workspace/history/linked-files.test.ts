/** Tests that attachments are undeleted with their note. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type {
  HistoryResult,
  KeyName,
  Params,
  ReadResult,
  Sibling,
  WriteResult,
} from '../../../../../main/contract/index.ts';
import { reading, sibling } from '../conflicts/support.ts';
import { withMemberCalls } from '../../member-calls.ts';

const { Trash } = await import('../../../../../renderer/workspace/history/trash.svelte.ts');
const { KeyHistory } = await import('../../../../../renderer/workspace/history/key-history.svelte.ts');

const NOTE = '# Roof\n\n![the roof](roof%201.jpg)\n[Offer](offer.pdf) and [[Cellar]]';
const TYPES: Readonly<Record<string, string>> = { md: 'text/markdown', jpg: 'image/jpeg', pdf: 'application/pdf' };

/** An in-memory folder. Each key maps to its versions, newest first. */
function folder(keys: Readonly<Record<string, readonly (string | null)[]>>) {
  const kept = new Map(
    Object.entries(keys).map(([key, values]) => [
      key,
      values.map((value, at) => version(key, value, values.length - at)),
    ]),
  );
  const write = (key: string, value: string | null): Promise<WriteResult> => {
    const before = kept.get(key) ?? [];
    kept.set(key, [version(key, value, before.length + 1), ...before]);
    return Promise.resolve({ context: 'c', acks: 1, needed: 1, copies: [], siblings: 1, hereOnly: false });
  };
  const api = {
    get: ({ key }: KeyName): Promise<ReadResult> => Promise.resolve(reading((kept.get(key) ?? []).slice(0, 1))),
    put: ({ key, value }: Params<'put'>) => write(key, value),
    restoreConflict: () => assert.fail('no key has siblings'),
    delete: ({ key }: Params<'delete'>) => write(key, null),
    history: ({ key }: Params<'history'>): Promise<HistoryResult> =>
      Promise.resolve({ context: 'c', versions: (kept.get(key) ?? []).slice(1), replies: [] }),
    trashItems: () => Promise.resolve({ items: [], scanned: 0 }),
    getBucket: () => Promise.reject(new Error('not asked')),
  };
  const undos: (() => void)[] = [];
  const ports = {
    api: withMemberCalls(api),
    onEvent: () => () => undefined,
    onReconnect: () => () => undefined,
    nameOf: (id: string) => id,
    onWritten: () => undefined,
    announce: (_kind: string, _words: string, undo?: () => void) => void (undo && undos.push(undo)),
  };
  const there = (): readonly string[] =>
    [...kept].flatMap(([key, [newest]]) => (newest?.deleted === false ? [key] : [])).toSorted();
  return { ports, there, undo: () => undos.pop()?.() };
}

function version(key: string, value: string | null, at: number): Sibling {
  return sibling(`a:${at}`, value, { contentType: TYPES[key.split('.').at(-1) ?? ''] ?? 'text/markdown' });
}

const settle = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 5));

test('a note comes out of the trash with its pictures and files', async () => {
  const { ports, there, undo } = folder({
    'roof.md': [null, NOTE],
    'roof 1.jpg': [null, 'picture'],
    'offer.pdf': [null, 'offer'],
    Cellar: [null, 'another note'],
    'other.jpg': [null, 'picture'],
  });
  const trash = new Trash(ports, 'b');
  await trash.undelete('roof.md');
  assert.deepEqual(there(), ['offer.pdf', 'roof 1.jpg', 'roof.md']);
  undo();
  await settle();
  assert.deepEqual(there(), []);
  trash.close();
});

test('an earlier version of a note comes back with the picture that it showed', async () => {
  const { ports, there, undo } = folder({
    'roof.md': ['# Roof', NOTE],
    'roof 1.jpg': [null, 'picture'],
    'offer.pdf': ['offer'],
  });
  const history = new KeyHistory(ports, { bucket: 'b', key: 'roof.md' });
  await settle();
  assert.ok(await history.restore());
  assert.deepEqual(there(), ['offer.pdf', 'roof 1.jpg', 'roof.md']);
  undo();
  await settle();
  assert.deepEqual(there(), ['offer.pdf', 'roof.md']);
  history.close();
});
