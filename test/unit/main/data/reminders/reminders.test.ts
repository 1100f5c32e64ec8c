/** `Reminders` with an injected clock, over the real index. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { ColumnSpec, DueQuery, Reminder } from '../../../../../main/contract/index.ts';
import type { MemberSnapshot } from '../../../../../main/base/engine/engine.ts';
import { Reminders } from '../../../../../main/data/reminders/reminders.ts';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import type { Notice } from '../../../../../p2p/index.ts';
import { Scope } from '../../../../../main/base/runtime/scope.ts';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import { VirtualClock } from '../../../../virtual-time.ts';
import { LOCAL_QUERIES } from '../index-queries/local-queries.ts';

const BUCKET = 'Machines';
const PERSON: ColumnSpec = { field: 'who', label: 'Who', kind: 'person' };
const service = (reminder: Reminder): ColumnSpec => ({ field: 'service', label: 'Service', kind: 'date', reminder });

/** Ada's device in a team with Ben. Like the desktop app, it takes reminders at each event. */
function device(t: TestContext, firstColumns: readonly ColumnSpec[]) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-due-'));
  const index = openIndex(join(dir, 'index.sqlite'));
  t.after(() => {
    index.close();
    rmSync(dir, { recursive: true });
  });
  const rows = new Map<string, Uint8Array>();
  const state = {
    columns: firstColumns,
    /** The owner of all rows is offline. */
    isAway: false,
    queries: 0,
    rowsRead: 0,
    events: 0,
    moved: new Map<string, string>(),
  };
  let wallMs = new Date('2027-04-03T09:00').getTime();
  const clock = Object.assign(new VirtualClock(), { wallMs: () => wallMs });
  let scope: Scope | undefined;
  let onSchema = (): void => undefined;
  let onNotice: (notice: Notice) => void = () => undefined;
  let onElsewhere: (name: undefined) => void = () => undefined;
  let isPrompted = true;
  const stop = (): void => undefined;
  const start = (): Reminders => {
    void scope?.stop();
    const emit = (): void => {
      state.events += 1;
      isPrompted = true;
    };
    scope = new Scope({ files: PLAIN_FILES, clock, emit, log: (_level, line) => assert.fail(line) });
    isPrompted = true;
    return new Reminders(scope, {
      people: {
        onChange: () => stop,
        list: async () => ({
          people: ['Ada', 'Ben'].map((name) => ({
            name,
            aliases: [],
            devices: [{ kind: 'computer', name, memberId: name, access: 'admin' }],
          })),
          unnamed: [],
          me: 'Ada',
        }),
      },
      newFollower: () => ({ follow: (_buckets, handler) => void (onElsewhere = handler) }),
      indexQueries: {
        ...LOCAL_QUERIES,
        register: (question, answer) => async (params) => ({
          ...(await LOCAL_QUERIES.register(question, answer)(params)),
          uncovered: state.isAway ? [BUCKET] : [],
        }),
      },
      engine: {
        holdsAll: () => !state.isAway,
        onNotice: (handler) => ((onNotice = handler), stop),
        members: () => ['Ada', 'Ben'].map((member) => ({ record: { member, status: 'up' } }) as MemberSnapshot),
      },
      index: () => {
        state.queries += 1;
        return {
          catchUp: () => Promise.resolve(true),
          edited: () => [],
          read: () => assert.fail('no key is being edited'),
          dated: (query) => {
            const found = state.isAway ? [] : index.dated(query);
            state.rowsRead += found.length;
            return Promise.resolve(found);
          },
          takeDatedChange: () => Promise.resolve(index.takeDatedChange()),
        };
      },
      listSchemas: () =>
        Promise.resolve({
          schemas: [{ bucket: BUCKET, schema: { columns: state.columns, views: [] } }],
          isPartial: false,
        }),
      onSchemaChange: (handler) => ((onSchema = handler), stop),
      store: {
        meta: () => Promise.resolve([...rows].map(([name, bytes]) => ({ name, bytes }))),
        commit: (mutations) => {
          for (const row of mutations.filter((one) => one.kind === 'meta'))
            if (row.bytes === undefined) rows.delete(row.name);
            else rows.set(row.name, row.bytes);
          return Promise.resolve();
        },
      },
      movedTo: ({ bucket, key }) => {
        const to = state.moved.get(key);
        return Promise.resolve(to === undefined ? undefined : { bucket, key: to });
      },
      onError: (error) => assert.fail(String(error)),
    });
  };
  let reminders = start();
  return {
    state,
    rows,
    connect: () => onElsewhere(undefined),
    restart: () => void (reminders = start()),
    /** Sets the wall clock, as sleep does. */
    jumpTo: (time: string) => void (wallMs = new Date(time).getTime()),
    declare(...columns: readonly ColumnSpec[]) {
      state.columns = columns;
      onSchema();
    },
    /** No record deletes the key, and several are siblings. */
    put(key: string, ...records: readonly object[]) {
      const values = records.map((one) => ({
        bytes: Buffer.from(JSON.stringify(one)),
        contentType: 'application/json',
      }));
      index.add([{ bucket: BUCKET, key, partition: 0, leaf: 0, hash: new Uint8Array(8), values }]);
      onNotice({ kind: 'put', bucket: BUCKET, key, context: () => '', by: 'Ben', writtenAt: 0 });
    },
    due: (query: DueQuery = {}) => reminders.due(query),
    listed: async (query: DueQuery = {}) =>
      (await reminders.due(query)).items.map(({ key, inDays }) => `${key} ${inDays}`),
    /** Lets time pass. Returns the notifications, each as its count and first keys. */
    async pass(seconds: number): Promise<readonly string[]> {
      const shown: string[] = [];
      for (let second = 0; second < seconds; second += 1) {
        wallMs += 1_000;
        await clock.advance(1_000);
        if (!isPrompted) continue;
        isPrompted = false;
        const { count, items } = await reminders.take();
        if (count > 0) shown.push(`${count}: ${items.map(({ key }) => key).join(' ')}`);
      }
      return shown;
    },
  };
}

test('dates are overdue, due today or coming', async (t) => {
  const ada = device(t, [service({ daysBefore: 3 })]);
  const dates = { old: '2019-01-01', now: '2027-04-03', soon: '2027-04-06', later: '2027-04-07', far: '2027-06-01' };
  for (const [key, date] of Object.entries({ ...dates, none: '', typo: '2027-02-30', words: 'in April' }))
    ada.put(key, { service: date, bought: '2027-04-03' });
  assert.deepEqual(await ada.listed(), ['old -3014', 'now 0', 'soon 3', 'later 4']);
  assert.deepEqual(await ada.listed({ days: 0 }), ['old -3014', 'now 0', 'soon 3']);
  const { total, reminding, items } = await ada.due({ days: 365, limit: 1 });
  assert.deepEqual([total, reminding, items.length], [5, 3, 1]);
});

test('a row reminds its person, or else everybody', async (t) => {
  const ada = device(t, [service({ person: 'who' }), PERSON]);
  for (const [key, who] of Object.entries({ a: ' ada', b: 'Ben', c: '', d: 'Zoe', e: 7 }))
    ada.put(key, { service: '2027-04-03', who });
  assert.deepEqual(await ada.listed(), ['a 0', 'c 0', 'd 0', 'e 0']);
  const people = (await ada.due({ for: 'all' })).items.map(({ person }) => person);
  assert.deepEqual(people, ['Ada', 'Ben', null, null, null]);
  assert.deepEqual(await ada.pass(30), ['4: a c d']);
  ada.declare(service({ person: 'who' }), { ...PERSON, deleted: true });
  assert.deepEqual(await ada.pass(90), ['1: b']);
});

test('the list follows changes, and a write queries nothing', async (t) => {
  const ada = device(t, []);
  ada.put('lathe', { service: '2027-04-01' });
  await ada.pass(30);
  assert.deepEqual([(await ada.due()).hasReminders, ada.state.queries], [false, 0]);
  ada.declare(service({}));
  assert.deepEqual(await ada.listed(), ['lathe -2']);
  ada.state.queries = 0;
  ada.put('lathe', { service: '2027-04-05' });
  assert.equal(ada.state.queries, 0);
  assert.deepEqual(await ada.listed(), ['lathe 2']);
  ada.put('lathe');
  assert.deepEqual(await ada.listed(), []);
  ada.declare({ ...service({}), kind: 'text' });
  assert.equal((await ada.due()).hasReminders, false);
});

test('only a write that changes a date, its state or its person is announced', async (t) => {
  const ada = device(t, [service({ person: 'who' }), PERSON]);
  let record: object = { service: '2027-05-01', who: 'Ada', qty: 1 };
  ada.put('lathe', record);
  await ada.pass(30);
  const eventsOf = async (key: string, ...records: readonly object[]): Promise<number> => {
    ada.state.events = 0;
    ada.put(key, ...records);
    await ada.pass(10);
    return ada.state.events;
  };
  const edit = (fields: object) => eventsOf('lathe', (record = { ...record, ...fields }));
  for (const fields of [{ qty: 2 }, { note: 'oiled' }, { bought: '2020-01-01' }]) assert.equal(await edit(fields), 0);
  assert.equal(await eventsOf('saw', { qty: 1 }), 0);
  for (const fields of [{ service: '2027-05-02' }, { who: 'Ben' }, { 'service (reminder)': 'done 2027-05-02' }])
    assert.ok((await edit(fields)) > 0);
  assert.ok((await eventsOf('saw', record)) > 0);
  assert.ok((await eventsOf('saw')) > 0);
});

test('each version of a record reminds of its date', async (t) => {
  const ada = device(t, [service({ person: 'who' }), PERSON]);
  ada.put('drill', { service: '2027-04-01' }, { service: '2027-04-05' });
  ada.put('saw', { service: '2027-04-03', who: 'Ada' }, { service: '2027-04-03', who: 'Ben' });
  assert.deepEqual(await ada.listed(), ['drill -2', 'saw 0', 'drill 2']);
});

test('a partial answer forgets nothing, and is retried ever less often', async (t) => {
  const ada = device(t, [service({})]);
  ada.put('lathe', { service: '2027-04-03' });
  assert.deepEqual(await ada.pass(30), ['1: lathe']);
  ada.state.isAway = true;
  ada.put('saw', { service: '2027-04-03' });
  ada.jumpTo('2027-06-01T09:00');
  assert.deepEqual((await ada.due()).partial, [BUCKET]);
  await ada.pass(1_800);
  ada.state.events = 0;
  await ada.pass(1_800);
  assert.equal(ada.state.events, 2);
  ada.state.isAway = false;
  assert.deepEqual(await ada.pass(30), ['1: saw']);
});

test('an owner that returns syncs before its rows notify', async (t) => {
  const ada = device(t, [service({})]);
  ada.state.isAway = true;
  for (const key of ['lathe', 'saw']) ada.put(key, { service: '2027-04-03' });
  await ada.pass(30);
  ada.state.isAway = false;
  ada.connect();
  assert.deepEqual(await ada.pass(15), []);
  ada.put('lathe', { service: '2028-04-03' });
  assert.deepEqual(await ada.pass(15), ['1: saw']);
});

test('done ends a single reminder for its date only', async (t) => {
  const ada = device(t, [service({})]);
  ada.put('ended', { service: '2027-04-01', 'service (reminder)': 'done 2027-04-01' });
  ada.put('again', { service: '2027-04-02', 'service (reminder)': 'done 2027-04-01' });
  assert.deepEqual(await ada.listed(), ['again -1']);
  assert.equal(ada.state.rowsRead, 1);
  ada.declare(service({ repeat: { every: 1, unit: 'year' } }));
  assert.deepEqual(await ada.listed(), ['ended -2', 'again -1']);
});

test('the index omits the rows whose choice or checkbox fails the condition', async (t) => {
  const status: ColumnSpec = {
    field: 'st"ate',
    label: 'Status',
    kind: 'choice',
    choices: ['Open', 'Done ✓\n'],
    formerChoices: [{ name: 'Finished', choice: 'Done ✓\n' }],
  };
  const paid: ColumnSpec = { field: 'paid', label: 'Paid', kind: 'boolean' };
  const ada = device(t, []);
  for (let at = 0; at < 40; at += 1)
    ada.put(`old ${at}`, { service: '2027-04-01', 'st"ate': at < 20 ? 'Done ✓\n' : 'Finished', paid: true });
  ada.put('open', { service: '2027-04-02', 'st"ate': 'Open', tags: ['st"ate', 'Finished'], paid: 'true' });
  ada.put('both', { service: '2027-04-03', 'st"ate': 'Finished', paid: true }, { service: '2027-04-03' });
  for (const [when, listed] of [
    [{ field: status.field, values: ['Done ✓\n'], not: true }, ['open -1', 'both 0']],
    [{ field: status.field, values: ['Open'] }, ['open -1']],
    [{ field: paid.field, values: ['false'] }, ['open -1', 'both 0']],
  ] as const) {
    ada.declare(service({ when }), status, paid);
    ada.state.rowsRead = 0;
    assert.deepEqual(await ada.listed(), listed);
    assert.equal(ada.state.rowsRead, 2);
  }
  ada.declare(service({ when: { field: status.field, values: ['Open'] } }), { ...status, deleted: true });
  assert.equal((await ada.due()).total, 42);
});

test('an occurrence is shown once, from midnight', async (t) => {
  const ada = device(t, [service({ daysBefore: 2 })]);
  ada.put('lathe', { service: '2027-04-06' });
  ada.jumpTo('2027-04-03T23:58');
  assert.deepEqual(await ada.pass(119), []);
  assert.deepEqual(await ada.pass(2), ['1: lathe']);
  ada.restart();
  ada.jumpTo('2027-08-01T09:00');
  assert.deepEqual(await ada.pass(120), []);
  ada.put('lathe', { service: '2027-08-02' });
  assert.deepEqual(await ada.pass(5), ['1: lathe']);
  assert.equal(ada.rows.size, 1);
});

test('a renamed or restored record is not shown again', async (t) => {
  const ada = device(t, [service({})]);
  const record = { service: '2027-04-03' };
  for (const key of ['lathe', 'saw']) ada.put(key, record);
  assert.deepEqual(await ada.pass(90), ['2: lathe saw']);
  ada.state.moved.set('lathe', 'big lathe');
  for (const key of ['big lathe', 'drill']) ada.put(key, record);
  for (const key of ['lathe', 'saw']) ada.put(key);
  assert.deepEqual(await ada.pass(90), ['1: drill']);
  ada.put('saw', record);
  assert.deepEqual(await ada.pass(90), []);
});

test('a week of sleep ends with one notification', async (t) => {
  const ada = device(t, [service({})]);
  for (const day of [4, 5, 6, 7, 8, 9]) ada.put(`m${day}`, { service: `2027-04-0${day}` });
  assert.deepEqual(await ada.pass(60), []);
  ada.jumpTo('2027-04-10T09:00');
  assert.deepEqual(await ada.pass(10), []);
  ada.put('m4', { service: '2028-04-04' });
  assert.deepEqual(await ada.pass(300), ['5: m5 m6 m7']);
});

test('a clock that was ahead loses no reminder', async (t) => {
  const ada = device(t, [service({})]);
  ada.put('lathe', { service: '2027-04-20' });
  ada.put('saw', { service: '2027-04-01' });
  assert.deepEqual(await ada.pass(90), ['1: saw']);
  const shown = [];
  for (const day of ['05-03', '04-03', '04-20', '04-19', '04-20']) {
    ada.jumpTo(`2027-${day}T09:00`);
    shown.push(await ada.pass(90));
  }
  assert.deepEqual(shown, [['1: lathe'], [], ['1: lathe'], [], []]);
});

test('steady changes cause one notification a minute', async (t) => {
  const ada = device(t, [service({})]);
  await ada.pass(30);
  const shown = [];
  for (let second = 0; second < 130; second += 1) {
    ada.put(`m${second}`, { service: '2027-04-03' });
    shown.push(...(await ada.pass(1)));
  }
  shown.push(...(await ada.pass(120)));
  assert.deepEqual(
    shown.map((one) => Number.parseInt(one, 10)),
    [61, 61, 8],
  );
});

test('a date with a time of day is due on its day, in the order of the times', async (t) => {
  const ada = device(t, [service({})]);
  ada.put('Boiler', { service: '2027-04-03 14:30' });
  ada.put('Lift', { service: '2027-04-03T08:00' });
  ada.put('Saw', { service: '2027-04-03T08:00', 'service (reminder)': 'done 2027-04-03' });
  assert.deepEqual(
    (await ada.due({ days: 0 })).items.map(({ key, date, time }) => `${key} ${date} ${time}`),
    ['Lift 2027-04-03 08:00', 'Boiler 2027-04-03 14:30'],
  );
});
