/** Checks of the bucket option `overwrite`, which share the members of the client's tests. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { connect, type StoreClient } from '../../../main/client/index.ts';
import { type RunningMember, until } from '../harness/member-harness.ts';

export async function checkOverwrite(client: StoreClient): Promise<void> {
  const plain = client.session().bucket<number>('overwritten');
  const numbers = client.bucket<number>('overwritten', { overwrite: true });
  const stored = async (key: string) => (await plain.read(key)).siblings.map(({ value }) => value).sort();
  for (const key of ['a', 'b', 'c', 'd']) for (const value of [1, 2]) await plain.put(key, value, { context: '' });

  const calls = [3, 4, 5].flatMap((value) => [numbers.put('a', value).then((put) => put.siblings), numbers.get('a')]);
  assert.deepEqual(await Promise.all(calls), [1, 3, 1, 4, 1, 5]);
  const increment = () => numbers.update('a', (value = 0) => value + 1);
  await Promise.all([increment(), numbers.put('a', 1), increment()]);
  assert.deepEqual(await stored('a'), [2]);

  await numbers.put('a', 3, { context: '' });
  await assert.rejects(numbers.put('a', 4, { ifAbsent: true }), { code: 'PRECONDITION_FAILED' });
  assert.deepEqual(await stored('a'), [2, 3]);
  await Promise.all([numbers.delete('a'), numbers.delete('a')]);
  assert.deepEqual(await stored('a'), []);
  assert.deepEqual(await numbers.delete('absent'), { context: '', acks: 0, needed: 0, siblings: 0 });
  await client.bucket('overwritten', { overwrite: true, r: 'one', retryForMs: 0 }).delete('absent');
  await assert.rejects(numbers.delete('absent', { ifMatch: '*' }), { code: 'PRECONDITION_FAILED' });
  await assert.rejects(
    numbers.update('a', () => undefined as never),
    TypeError,
  );

  const { puts, deletes } = await numbers.batch({
    puts: [
      { key: 'b', value: 3 },
      { key: 'd', value: 3, context: '' },
      { key: '\n', value: 3 },
    ],
    deletes: ['c', 'absent'],
  });
  assert.deepEqual(
    [...puts, ...deletes].map(({ ok }) => ok),
    [true, true, false, true, true],
  );
  assert.deepEqual(await Promise.all(['b', 'c', 'd'].map(stored)), [[3], [], [1, 2, 3]]);

  await client.bucket('overwritten', { as: 'stream', overwrite: true }).put('d', Readable.from(['no JSON']));
  await numbers.put('d', 4, { writeId: 'repeated' });
  await numbers.put('d', 5);
  await numbers.put('d', 4, { writeId: 'repeated' });
  assert.deepEqual(await stored('d'), [5]);
}

/** @param clients Clients of one member. */
export async function checkParallelOverwrites(clients: readonly StoreClient[]): Promise<void> {
  const handles = clients.map((client) => client.bucket('raced', { as: 'text', overwrite: true }));
  const keys = Array.from({ length: 30 }, (_, index) => `key-${index}`);
  const race = async (write: (handle: (typeof handles)[number], index: number) => Promise<unknown>) => {
    await Promise.all(handles.map(write));
    const { gets } = await handles[0]!.batch({ gets: keys });
    assert.deepEqual(
      gets.flatMap((get) => (get.ok ? [] : get.error.code)),
      [],
    );
  };
  await race((handle, index) => Promise.all(keys.map((key) => handle.put(key, `${index}`))));
  await race((handle, index) => handle.batch({ puts: keys.map((key) => ({ key, value: `${index}` })) }));
  await race((handle, index) =>
    handle.batch(index === 0 ? { deletes: keys } : { puts: keys.map((key) => ({ key, value: '' })) }),
  );
  await race(async (handle, index) => {
    for (let count = 0; count < 40; count += 1) assert.equal((await handle.put('key-0', `${index}`)).siblings, 1);
  });
  // A large value and a file get requests of their own.
  for (const size of [20_000, 1_100_000]) await race((handle, index) => handle.put('key-0', `${index}`.repeat(size)));
}

/** Eight programs keep overwriting one key, with deadlines. Their member stalls until each has given up a request. */
export async function checkStall(member: RunningMember): Promise<void> {
  const clients = await Promise.all(Array.from({ length: 8 }, () => connect({ url: member.url, token: member.token })));
  const programs = clients.map((client) => ({ client, successes: 0, hasFailed: false }));
  const ended = new AbortController();
  const load = programs.map(async (program) => {
    const bucket = program.client.bucket('stalled', { overwrite: true });
    while (!ended.signal.aborted)
      await bucket.put('k', 1, { signal: AbortSignal.timeout(2_000) }).then(
        () => Object.assign(program, { successes: program.successes + 1, hasFailed: false }),
        () => Object.assign(program, { successes: 0, hasFailed: true }),
      );
  });
  const allSucceed = () => until('all succeed', async () => programs.every(({ successes }) => successes >= 3));
  try {
    await allSucceed();
    member.child.kill('SIGSTOP');
    await until('all have given up', async () => programs.every(({ hasFailed }) => hasFailed));
    member.child.kill('SIGCONT');
    await allSucceed();
  } finally {
    member.child.kill('SIGCONT');
    ended.abort();
    await Promise.all(load);
    for (const client of clients) client.close();
  }
}

export async function checkAdvice(client: StoreClient): Promise<void> {
  const plain = client.session().bucket('advice');
  const advice = { code: 'CONTEXT_REQUIRED', message: /update\(\).*overwrite: true.*session\(\)/ };
  await assert.rejects(plain.delete('k'), advice);
  await Promise.all([plain.get('k'), plain.get('k')]);
  await assert.rejects(plain.delete('k'), advice);
  for (const value of [1, 2]) await client.session().bucket('advice').put('k', value);
  await assert.rejects(plain.get('k'), { code: 'HAS_SIBLINGS', message: /resolve.*overwrite: true/ });
}
