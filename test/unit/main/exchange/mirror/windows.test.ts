/** The mirror's disk and watcher, with the answers that Windows gives. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, describe, mock, test } from 'node:test';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { nodeDisk } from '../../../../../main/exchange/mirror/node-disk.ts';
import { Watcher } from '../../../../../main/exchange/mirror/watcher.ts';

describe('on Windows', () => {
  afterEach(() => {
    mock.restoreAll();
    syncBuiltinESMExports();
  });

  test('the root of a drive, which cannot be created, can be mirrored', async () => {
    mock.method(fs.promises, 'mkdir', () => Promise.reject(Object.assign(new Error('denied'), { code: 'EPERM' })));
    syncBuiltinESMExports();
    const disk = nodeDisk(import.meta.dirname, systemClock);
    await disk.makeFolder('');
    await assert.rejects(disk.makeFolder('missing'), { code: 'EPERM' });
  });

  test('an exclusive open reveals an open file, and is closed at once', async (t) => {
    const { platform } = process;
    t.after(() => Object.defineProperty(process, 'platform', { value: platform }));
    Object.defineProperty(process, 'platform', { value: 'win32' });
    const codes: Record<string, string> = { open: 'EBUSY', missing: 'ENOENT' };
    const opens = mock.method(fs, 'openSync', (path: string) => {
      const code = codes[basename(path)];
      if (code !== undefined) throw Object.assign(new Error(code), { code });
      return 7;
    });
    const closes = mock.method(fs, 'closeSync', () => undefined);
    syncBuiltinESMExports();
    const open = (await nodeDisk(tmpdir(), systemClock).listOpenFiles(new Set())) ?? assert.fail();
    const access = await Promise.all(['open', 'missing', 'closed'].map((name) => open.accessTo(name)));
    assert.deepEqual(access, ['write', undefined, undefined]);
    assert.deepEqual([opens.mock.calls[0]?.arguments[1], closes.mock.callCount()], [0x10000000, 1]);
  });

  test('the events of a save name its file, and cause no scan', () => {
    let emit: (event: string, name: string | null) => void = () => assert.fail();
    mock.method(fs, 'watch', (_path: string, _options: object, listener: typeof emit) => {
      emit = listener;
      return { on: () => undefined };
    });
    syncBuiltinESMExports();
    const changes: (string | undefined)[] = [];
    const watcher = new Watcher(tmpdir(), (path) => void changes.push(path), true);
    for (const folder of ['', 'd']) watcher.add(folder, 'id');
    for (const name of [join('d', 'a.md'), 'd', '.ringleaf-mirror']) emit('change', name);
    emit('rename', 'd');
    // The system's queue of events has overflowed.
    emit('change', null);
    assert.deepEqual([changes, watcher.isComplete], [['d/a.md', 'd', undefined], true]);
  });
});
