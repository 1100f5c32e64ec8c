import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { runInNewContext } from 'node:vm';
import { redactedLine } from '../../../../main/base/engine/log-redaction.ts';
import { errorFacts, ShellLog } from '../../../../main/desktop/log-file.ts';
import { StorageEraser } from '../../../../main/desktop/storage-eraser.ts';
import { COMPLETE_ITEM } from '../../../../main/shared/storage-complete.ts';
import { findPlainText } from '../../../plain-text.ts';

const MARKER = 'quokkaberry';

function folderFor(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'ringleaf-desktop-'));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

function profile(file: string) {
  const items = new Map([
    ['draft', 'a "text"'],
    [COMPLETE_ITEM, ''],
  ]);
  const localStorage = { getItem: (name: string) => items.get(name) ?? null, setItem: items.set.bind(items) };
  return {
    items,
    start: () => new StorageEraser({ file, clear: async () => items.clear(), onError: () => undefined }),
    evaluate: async (script: string): Promise<unknown> => runInNewContext(script, { localStorage }),
  };
}

test('the snapshot restores erased items until a start finds them on disk', async (t) => {
  const file = join(folderFor(t), 'snapshot.json');
  const { items, start, evaluate } = profile(file);
  assert.equal(await start().erase([['draft', 'a "text"']]), true);
  assert.equal(items.size, 0);
  const afterCrash = start();
  await afterCrash.restore(evaluate);
  assert.equal(items.get('draft'), 'a "text"');
  items.delete('draft');
  await afterCrash.restore(evaluate);
  assert.equal(existsSync(file), true);
  await start().restore(evaluate);
  assert.deepEqual([items.has('draft'), existsSync(file)], [false, false]);
});

test('what the page writes during an erasure survives a crash', async (t) => {
  const file = join(folderFor(t), 'snapshot.json');
  const { items, start, evaluate } = profile(file);
  const clear = (): Promise<void> => new Promise(() => items.clear());
  const eraser = new StorageEraser({ file, clear, onError: assert.ifError });
  void eraser.erase([
    ['draft', 'a'],
    ['comment', 'sent'],
  ]);
  await eraser.change('draft', 'ab');
  await Promise.all([eraser.change('draft', 'abc'), eraser.change('comment', null)]);
  await start().restore(evaluate);
  assert.deepEqual(Object.fromEntries(items), { draft: 'abc', [COMPLETE_ITEM]: '' });
});

test('nothing is erased if the snapshot cannot be saved', async (t) => {
  const { items, start } = profile(join(folderFor(t), 'missing', 'snapshot.json'));
  assert.equal(await start().erase([...items]), false);
  assert.equal(items.size, 2);
});

test('a redacted log holds no titles, from before the switch or after a restart', (t) => {
  const stderr = t.mock.method(process.stderr, 'write', () => true);
  const folder = folderFor(t);
  const file = join(folder, 'ringleaf.log');
  const fail = (log: ShellLog): void => {
    log.append(`Error: ${MARKER}\n`);
    log.write('warn', 'A call failed.', { key: MARKER, ...errorFacts(new Error(MARKER)) });
  };
  const first = new ShellLog(file);
  fail(first);
  writeFileSync(`${file}.3`, MARKER);
  first.setRedacted(true);
  stderr.mock.resetCalls();
  fail(first);
  const second = new ShellLog(file);
  fail(second);
  second.setRedacted(true);
  assert.deepEqual(findPlainText(folder, [MARKER]), []);
  assert.ok(stderr.mock.calls.every((call) => !String(call.arguments[0]).includes(MARKER)));
  const lines = second.file.tail(100_000);
  assert.equal(lines.length, 4);
  assert.match(JSON.stringify(redactedLine(lines[3]!)), /A call failed.*at fail/);
  second.setRedacted(false);
  fail(new ShellLog(file));
  assert.notDeepEqual(findPlainText(folder, [MARKER]), []);
});
