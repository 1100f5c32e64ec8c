// @tier ci, portable
/** Exports on a device that is connected again, but has not caught up. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { TeamSource } from '../../main/exchange/exports/source.ts';
import { exportTable } from '../../main/exchange/sheets/index.ts';
import { COMMENTS_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'Stock';

/** Returns cleo's session after her disk has dropped the second run of `change`. */
async function behind(t: TestContext, change: (ada: Device, run: number) => Promise<unknown>) {
  let isDropping = false;
  const { team, ada, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], {
    config: { exchangeIntervalMs: 3_600_000 },
    adapt: (parts, device) => ({
      ...parts,
      async openStore(dir) {
        const store = await parts.openStore(dir);
        const keeps = ({ kind }: { readonly kind: string }): boolean => kind === 'meta' || !isDropping;
        return device === 'cleo' ? { ...store, commit: (batch) => store.commit(batch.filter(keeps)) } : store;
      },
    }),
  });
  const puts = [1, 2].map((n) => ({ key: `r${n}`, value: JSON.stringify({ n }), contentType: 'application/json' }));
  await ada.call('batch', { bucket, puts });
  await change(ada, 1);
  await team.pass(10_000);
  isDropping = true;
  await change(ada, 2);
  await cleo.stop();
  await cleo.start();
  const session = cleo.member.backend.activeSession;
  await team.until(() => assert.ok(session.engine.members().every(({ liveness }) => liveness === 'alive')));
  isDropping = false;
  return { team, session };
}

test('the backup of a bucket has the comments that the device missed', TIMEOUT, async (t) => {
  const { team, session } = await behind(t, (ada, run) =>
    ada.call('addComment', { bucket, key: `r${run}`, text: 'x' }),
  );
  const lines: readonly ExportLine[] = await team.run(Readable.from(exportLines(session.engine, bucket)).toArray());
  assert.equal(lines.filter(({ text }) => text.includes(COMMENTS_BUCKET)).length, 2);
});

test('a spreadsheet has the rows of the current view', TIMEOUT, async (t) => {
  const { team, session } = await behind(t, async (ada, to) => {
    await ada.call('setColumns', { bucket, columns: [{ field: 'n', label: 'n', kind: 'number' }] });
    const filters = [{ field: 'n', kind: 'numbers', from: null, to }] as const;
    await ada.call('setViews', { bucket, views: [{ id: 'v', name: 'V', layout: 'table', filters }] });
  });
  const { rows } = await team.run(exportTable(session.engine, bucket, { view: 'v' }));
  assert.deepEqual(
    [...rows].map(([key]) => key),
    ['key', 'r1', 'r2'],
  );
});

test('an export of files has the tables, titles and ids that the device missed', TIMEOUT, async (t) => {
  const { team, session } = await behind(t, async (ada, run) => {
    await ada.call('setColumns', { bucket: `Empty${run}`, columns: [{ field: 'n', label: 'n', kind: 'number' }] });
    await ada.call('setFolderTitle', { bucket, title: `Title ${run}` });
    await ada.call('recordIds', { bucket, keys: [`r${run}`] });
  });
  const source = new TeamSource(session, false, t.signal);
  assert.deepEqual(await team.run(source.buckets()), ['Empty1', 'Empty2', bucket]);
  assert.equal((await team.run(source.titles()))[0]?.title, 'Title 2');
  assert.equal((await team.run(Readable.from(source.ids()).toArray())).length, 2);
});
