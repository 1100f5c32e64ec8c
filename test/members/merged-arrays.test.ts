// @tier ci
/** Tests how members merge entries that two people append to one JSON array. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { createWriteId } from '../../p2p/write-id.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'jobs';
const NAME = { bucket, key: 'Backup' };

const read = (device: Device, name = NAME) => device.call('get', { ...name, r: 'one' });

async function put(device: Device, row: object, more: { writeId?: string } = {}) {
  const { context } = await read(device);
  const value = { value: JSON.stringify(row), encoding: 'utf8', contentType: 'application/json' } as const;
  return device.call('put', { ...NAME, ...value, fallback: true, ...(context !== '' && { context }), ...more });
}

async function setUp(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await ada.call('changeSchema', { bucket, changes: [{ column: 'tags', set: { label: 'Tags', kind: 'choices' } }] });
  await team.pass(10_000);
  await put(ada, { args: ['rsync'], tags: ['old'] });
  await team.pass(5_000);

  async function apart(edit: () => Promise<unknown>): Promise<void> {
    await team.separate([ada], [ben]);
    await edit();
    await team.heal();
    await team.pass(60_000);
  }

  /** Checks the sorted entries of a field in each sibling. */
  async function expect(field: string, lists: string[], name = NAME): Promise<void> {
    for (const device of [ada, ben]) {
      const { siblings } = await read(device, name);
      const found = siblings.map(({ value }) =>
        (JSON.parse(value!) as Record<string, string[]>)[field]!.sort().join(' '),
      );
      assert.deepEqual([found.sort(), device.errors], [lists, []]);
    }
  }
  return { team, ada, ben, apart, expect };
}

const excluding = (...names: string[]) => ({ args: ['rsync', '--exclude', ...names], tags: ['old'] });

test('runs that share only some entries stay siblings, and a merge by 0.10 stands', TIMEOUT, async (t) => {
  const { team, ada, ben, apart, expect } = await setUp(t);
  await apart(() => Promise.all([put(ada, excluding('tmp')), put(ben, excluding('log'))]));
  await expect('args', ['--exclude log rsync', '--exclude rsync tmp']);
  // Two members of 0.10 write the same merge.
  const writeId = createWriteId('merge', 'older'.padEnd(43, '0'));
  await apart(() => Promise.all([ada, ben].map((device) => put(device, excluding('tmp', 'log'), { writeId }))));
  const { context } = await read(ada);
  await team.pass(11 * 60_000);
  await expect('args', ['--exclude log rsync tmp']);
  assert.equal((await read(ben)).context, context);
});

for (const isMoved of [false, true])
  test(`a column of several values merges them${isMoved ? ', also after a rename' : ''}`, TIMEOUT, async (t) => {
    const { ada, ben, apart, expect } = await setUp(t);
    const to = isMoved ? { bucket, key: 'Nightly' } : NAME;
    await apart(async () => {
      await put(ada, { args: ['rsync'], tags: ['old', 'new', 'tmp'] });
      if (isMoved) await ada.call('move', { from: NAME, to });
      await put(ben, { args: ['rsync'], tags: ['old', 'new', 'log'] });
    });
    await expect('tags', ['log new old tmp'], to);
  });
