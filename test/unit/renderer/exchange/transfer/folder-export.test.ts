import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FolderExport, Job } from '../../../../../main/contract/index.ts';
import { jobEvents } from '../../job-events.ts';

const { FolderExporting } = await import('../../../../../renderer/exchange/transfer/folder-export.svelte.ts');

const COUNTS = { keys: 0, total: 9, files: 0, bytes: 0, inConflict: 0, relinked: 0, missing: 0 };

test('a window finds an export that is running, follows it and stops it', async () => {
  let run: FolderExport = { id: 'a', dir: '/out', state: 'running', ...COUNTS };
  const events = jobEvents();
  const jobOf = (): Job => ({ id: run.id, kind: 'export', state: run.state, details: run }) as Job;
  const client = {
    startFolderExport: () => assert.fail('the export was started twice'),
    folderExports: () => Promise.resolve({ exports: [{ ...run, id: 'old', state: 'done' } as const, run] }),
    job: () => nextTurn().then(() => ((run = { ...run, keys: run.keys + 1 }), jobOf())),
    stopFolderExport({ id }: { readonly id: string }) {
      run = { ...run, id, state: 'stopped' };
      events.emit({ type: 'job', job: jobOf() });
      return Promise.resolve(run);
    },
  };
  const folder = new FolderExporting({ ...events, client });
  const ended = folder.resume();
  for (let turn = 0; turn < 3; turn += 1) await nextTurn();
  await folder.start({ dir: '/out' });
  const { isRunning, run: shown } = folder;
  folder.stop();
  await ended;
  assert.ok(isRunning && shown !== null && shown.keys > 0);
  assert.deepEqual([folder.run?.id, folder.run?.state, folder.isRunning], ['a', 'stopped', false]);
});
