import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import type { ApiEvent, ColumnSpec, KeyName } from '../../../../../main/contract/index.ts';
import { RANDOM_LETTERS, spellRecordId } from '../../../../../main/shared/record-id.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';

const { LinkedRecords } = await import('../../../../../renderer/content/columns/linked-records.svelte.ts');

const newId = (): string => spellRecordId(randomBytes(RANDOM_LETTERS));

function open(t: TestContext) {
  const member = {
    keys: new Map<string, string>(),
    texts: new Map<string, string>(),
    columns: [] as ColumnSpec[],
    pending: [] as string[],
    resolveCalls: 0,
    afterRows: (): void => undefined,
    send: (_: ApiEvent): void => undefined,
    changed: (type: 'put' | 'delete', key: string) => member.send({ type, bucket: 'people', key, context: '' }),
  };
  const nameOf = (key: string | undefined): KeyName | null => (key === undefined ? null : { bucket: 'people', key });
  const links = new LinkedRecords({
    onEvent: (handler) => ((member.send = handler), () => undefined),
    onReconnect: () => () => undefined,
    client: {
      recordIds: () => Promise.resolve({ ids: [null] }),
      resolveIds({ ids }) {
        member.resolveCalls += 1;
        return Promise.resolve({ records: ids.map((id) => nameOf(member.keys.get(id))), pending: member.pending });
      },
      rows({ only = [] }) {
        const rows = only.map((key) => ({ key, text: member.texts.get(key) ?? '{}', context: '', siblings: 1 }));
        member.afterRows();
        return Promise.resolve({ rows, others: 0 });
      },
      schema: () => Promise.resolve({ columns: member.columns, views: [] }),
    },
  });
  t.after(() => links.close());
  const shows = (read: () => unknown, expected: unknown) =>
    soon(() => Promise.resolve(assert.deepEqual(read(), expected)));
  return { member, links, shows };
}

test('linked records are loaded in batches', async (t) => {
  const { member, links, shows } = open(t);
  const ids = Array.from({ length: 1_500 }, newId);
  for (const id of ids.slice(1)) member.keys.set(id, id);
  assert.ok(ids.every((id) => links.get(id) === undefined));
  assert.equal(links.get('Ada'), null);
  await shows(() => links.version, 1);
  assert.deepEqual(
    ids.map((id) => links.get(id)?.key ?? null),
    [null, ...ids.slice(1)],
  );
  assert.equal(member.resolveCalls, 2);
  await assert.rejects(links.ensureRecordId('people', 'Ada'), /Ada/);
});

test('a linked record follows edits, renames, deletion, undeletion and its columns', async (t) => {
  const { member, links, shows } = open(t);
  const id = newId();
  member.keys.set(id, 'Ada');
  // This edit arrives while the first answer is on its way.
  member.afterRows = () => {
    member.afterRows = () => undefined;
    member.texts.set('Ada', '{"room":2}');
    member.changed('put', 'Ada');
  };
  await shows(() => links.get(id), { bucket: 'people', key: 'Ada', values: { room: 2 } });
  member.keys.set(id, 'Ada Byron');
  member.changed('delete', 'Ada');
  await shows(() => links.get(id)?.key, 'Ada Byron');
  member.keys.delete(id);
  member.changed('delete', 'Ada Byron');
  await shows(() => links.get(id), null);
  member.keys.set(id, 'Ada Byron');
  member.changed('put', 'Ada Byron');
  await shows(() => links.get(id)?.key, 'Ada Byron');
  await shows(() => links.columnsOf('people'), []);
  member.columns = [{ field: 'room', label: 'Room', kind: 'number' }];
  member.send({ type: 'schema', bucket: 'people' });
  await shows(() => links.columnsOf('people'), member.columns);
});

test('a pending id is resolved again until it arrives', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { member, links } = open(t);
  const id = newId();
  const target = () => links.sources('people', '2027-01-01').linking?.nameOf(id);
  member.pending = [id];
  for (let retry = 0; retry < 6; retry += 1) {
    t.mock.timers.tick(30_000);
    await links.settled(target);
    assert.equal(target(), 'pending');
  }
  member.pending = [];
  member.keys.set(id, 'Ada');
  t.mock.timers.tick(30_000);
  await links.settled(target);
  assert.deepEqual(target(), { bucket: 'people', key: 'Ada' });
});
