/** At one member, changes of different fields never conflict, whichever operations make them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine, Parts } from '../../main/base/engine/engine.ts';
import type { Job } from '../../main/contract/index.ts';
import { hasCode } from '../../main/shared/reads.ts';
import { type Device, formTeam } from './virtual-team.ts';

interface Row {
  readonly device: Device;
  readonly bucket: string;
}

/** Prepares a change of one field. Returns the function that makes it, and the field's value afterwards. */
type Operation = (row: Row, field: string) => Promise<readonly [change: () => Promise<unknown>, after: unknown]>;

const key = 'row';
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json' } as const;

const set = ({ device, bucket }: Row, field: string, value: unknown) =>
  device.call('patch', { bucket, key, fields: [{ field, to: JSON.stringify(value) }] });
const ended = async ({ device }: Row, job: Promise<Pick<Job, 'id'>>) => device.call('awaitJob', { id: (await job).id });
const changeTable = (row: Row, field: string) =>
  ended(
    row,
    row.device.call('startTableChange', { bucket: row.bucket, records: [{ key, fields: [{ field, to: '1' }] }] }),
  );

async function importRow(row: Row, csv: string): Promise<Job> {
  const { device, bucket } = row;
  const { id } = await device.call('openSheetImport', {
    name: 'a.csv',
    bucket,
    dryRun: false,
    onConflict: 'overwrite',
  });
  return ended(row, device.call('uploadSheet', { id, bytes: btoa(csv), isLast: true }));
}

async function importFile(row: Row, path: string, text: string): Promise<Job> {
  const { device, bucket } = row;
  const { id } = await device.call('openFileImport', { bucket });
  await device.call('uploadFileImport', { id, files: [{ path, bytes: btoa(text) }] });
  return ended(row, device.call('runFileImport', { id }));
}

const OPERATIONS: Readonly<Record<string, Operation>> = {
  patch: async (row, field) => [() => set(row, field, 1), 1],
  'conditional put': async ({ device, bucket }, field) => {
    const attempt = async (): Promise<unknown> => {
      const { siblings, etag } = await device.call('get', { bucket, key });
      const value = JSON.stringify({ ...JSON.parse(siblings[0]!.value!), [field]: 1 });
      return device.call('put', { bucket, key, value, ...JSON_VALUE, ifMatch: etag! });
    };
    return [
      () =>
        attempt().catch((error: Error) => (hasCode(error, 'PRECONDITION_FAILED') ? attempt() : Promise.reject(error))),
      1,
    ];
  },
  'table change': async (row, field) => [() => changeTable(row, field), 1],
  'choice rename': async (row, field) => {
    const { device, bucket } = row;
    const { columns } = await device.call('columns', { bucket });
    const column = { field, label: field, kind: 'choice', choices: ['old'] } as const;
    await device.call('setColumns', { bucket, columns: [...columns, column] });
    await set(row, field, 'old');
    return [
      () => ended(row, device.call('renameChoices', { bucket, field, renames: [{ from: 'old', to: 'new' }] })),
      'new',
    ];
  },
  relinking: async (row, field) => {
    const { device, bucket } = row;
    const [from, to] = [
      { bucket, key: `${field}-old` },
      { bucket, key: `${field}-new` },
    ];
    await device.call('put', { ...from, value: '{}', ...JSON_VALUE });
    await set(row, field, `[link](${from.key})`);
    return [() => ended(row, device.call('startMove', { items: [{ from, to }] })), `[link](${to.key})`];
  },
  'sheet import': async (row, field) => [() => importRow(row, `key,${field}\n${key},1`), 1],
  undo: async (row, field) => {
    const { id } = await changeTable(row, field);
    return [() => ended(row, row.device.call('undoJob', { id })), 0];
  },
};

/** Delays each write of the row, so that two unordered updates both read before either writes. */
function withSlowWrites(parts: Parts): Parts {
  const openMembership: Parts['openMembership'] = async (init) => {
    const membership = await parts.openMembership(init);
    const execute: Engine['execute'] = async (command) => {
      if (command.kind === 'put' && command.key === key) await parts.clock.sleep(5_000);
      return membership.engine.execute(command);
    };
    return { ...membership, engine: { ...membership.engine, execute } };
  };
  return { ...parts, openMembership };
}

// @tier ci, portable
test('changes of different fields never conflict at one member', async (t) => {
  const { ada } = await formTeam(t, ['ada'], { partitions: 8, adapt: withSlowWrites });
  const operations = Object.entries(OPERATIONS);
  for (const [at, [firstName, first]] of operations.entries())
    for (const [secondName, second] of operations.slice(at)) {
      const bucket = `${firstName} and ${secondName}`;
      await t.test(bucket, async () => {
        await ada.call('put', { bucket, key, value: '{"a":0,"b":0}', ...JSON_VALUE });
        const [changeA, a] = await first({ device: ada, bucket }, 'a');
        const [changeB, b] = await second({ device: ada, bucket }, 'b');
        await Promise.all([changeA(), changeB()]);
        const { siblings } = await ada.call('get', { bucket, key });
        assert.deepEqual(
          siblings.map(({ value }): unknown => JSON.parse(value!)),
          [{ a, b }],
        );
      });
    }
});

// @tier ci
test('an import holds the present key of a record that has moved', async (t) => {
  const { ada } = await formTeam(t, ['ada'], { partitions: 8, adapt: withSlowWrites });
  const imports = {
    file: (row: Row, a: number) => importFile(row, 'old.json', JSON.stringify({ a, b: 0 })),
    sheet: (row: Row, a: number) => importRow(row, `key,a,b\nold.json,${a},0`),
  };
  for (const [bucket, run] of Object.entries(imports))
    await t.test(`${bucket} import`, async () => {
      const row = { device: ada, bucket };
      await run(row, 0);
      await ada.call('move', { from: { bucket, key: 'old.json' }, to: { bucket, key } });
      await Promise.all([run(row, 1), set(row, 'b', 1)]);
      const { siblings } = await ada.call('get', { bucket, key });
      assert.deepEqual(
        siblings.map(({ value }): unknown => JSON.parse(value!)),
        [{ a: 1, b: 1 }],
      );
    });
});

test('two undeletions at one member restore a record once', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const name = { bucket: 'rows', key };
  await ada.call('put', { ...name, value: '{}', ...JSON_VALUE });
  await ada.call('deleteRecord', name);
  const results = await Promise.all([ada.call('undelete', name), ada.call('undelete', name)]);
  assert.equal(results.flatMap(({ undeleted }) => undeleted).length, 1);
});
