/** Bulk changes of a table as jobs of a real member. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startInPieces } from '../../../../../../main/shared/table-change.ts';
import type { JobPorts } from '../../../../../../renderer/workspace/table/saving/job-step.svelte.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { loneMember } from '../../../../main/data/columns/lone-member.ts';
import { tablePorts } from '../table-ports.ts';
import { undoableEditing, undoLast, redoLast } from './undo-last.ts';

const { RecordTable } = await import('../../../../../../renderer/workspace/table/record-table.svelte.ts');
const { CellSelection } = await import('../../../../../../renderer/workspace/table/saving/cell-selection.svelte.ts');
const { JobStep } = await import('../../../../../../renderer/workspace/table/saving/job-step.svelte.ts');

const member = await loneMember();
const COUNT = 40;
const jobs: JobPorts = {
  startTableChange: (params) => member.call('startTableChange', params),
  stopJob: (params) => member.call('stopJob', params),
  undoJob: (params) => member.call('undoJob', params),
  follow: ({ id }) => member.call('awaitJob', { id }),
};

async function open(bucket: string) {
  const records = Array.from({ length: COUNT }, (_, at) => ({ key: `r${10 + at}`, create: '{"place":"B12"}' }));
  await member.call('awaitJob', { id: (await startInPieces(jobs, { bucket, records }, 500)).id });
  const table = new RecordTable(
    tablePorts((params) => member.call('rows', params)),
    bucket,
  );
  await soon(async () => assert.equal(table.loading, false));
  const mark = new CellSelection(table);
  const link = { isDown: false };
  const editing = undoableEditing(table, mark, {
    patch: (params) =>
      link.isDown ? Promise.reject(new Error('Ringleaf has stopped.')) : member.call('patch', params),
    jobs,
  });
  const type = (text: string): void => {
    mark.set(0, 1);
    editing.begin(text);
    editing.commit();
  };
  const clearAll = () => {
    mark.set(0, 1);
    mark.selectAll();
    return editing.clear();
  };
  /** The first record, and the distinct others. */
  const stored = async () => {
    const [first, ...others] = (await member.call('rows', { bucket })).rows.map(
      ({ text, siblings }) => `${siblings} ${text}`,
    );
    return [first, ...new Set(others)];
  };
  return { table, editing, link, type, clearAll, stored };
}

const record = (place: string): string => `1 {"place":"${place}"}`;

test('clearing many records is one job, in order with the edits before and after it', async () => {
  const { table, editing, type, clearAll, stored } = await open('ordered');
  type('before');
  const cleared = clearAll();
  assert.ok(table.rows.every(({ values }) => values['place'] === ''));
  type('after');
  assert.equal((await cleared)?.text, `${COUNT} rows changed.`);
  await editing.written();
  assert.deepEqual(await stored(), [record('after'), record('')]);
  await undoLast(editing);
  assert.equal((await undoLast(editing))?.text, `${COUNT} rows reverted.`);
  assert.deepEqual(await stored(), [record('before'), record('B12')]);
  await redoLast(editing);
  assert.deepEqual(await stored(), [record(''), record('')]);
  table.close();
});

test('a job supersedes an unsaved cell, and can be undone while it runs', async () => {
  const { table, editing, link, type, clearAll, stored } = await open('unsaved');
  link.isDown = true;
  type('unsaved');
  await soon(async () => assert.equal(editing.failed, 1));
  assert.equal((await clearAll())?.tone, 'success');
  assert.deepEqual([editing.failed, await stored()], [0, [record(''), record('')]]);
  await undoLast(editing);
  await table.reload();
  await Promise.all([clearAll(), undoLast(editing)]);
  assert.deepEqual([editing.isSettled, await stored()], [true, [record('B12'), record('B12')]]);
  table.close();
});

test('an undo reports the rows in conflict, also if the job itself has changed nothing', async () => {
  const { table } = await open('disputed');
  const records = [{ key: 'r10', fields: [{ field: 'place', to: '"A1"', ifOneOf: ['"elsewhere"'] }] }];
  const plan = { message: 'recordsChanged', records: () => records, writeDisputed: async () => 2 } as const;
  const step = new JobStep(table, { alone: (work) => work() }, jobs, plan);
  await step.redo();
  assert.equal(step.job?.canUndo, false);
  assert.equal((await step.undo())?.text, '2 rows reverted.');
  table.close();
});
