// @tier ci
/** Work that every member does after a change must not ask every other member. Each rule has a deliberate defect. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import type { Engine, Parts } from '../../main/base/engine/engine.ts';
import { type Command, type CommandOf, getPolicy, MOVES_BUCKET, PARTS_BUCKET } from '../../p2p/index.ts';
import { observingMessages } from '../bench/office/messages.ts';
import { storeLargeFile } from './large-files.ts';
import { type Device, formTeam } from './virtual-team.ts';

type Defect = (engine: Engine) => Partial<Engine>;

const bucket = 'notes';
const named = (key: string) => ({ bucket, key });
/** Longer than the turns, delays and retries of background work. */
const AFTERMATH_MS = 40_000;
const READS = ['read', 'read-group', 'history'];

/** A team that has made its first comment and rename. `asked` collects the kinds of messages that Ada's teammates send. */
async function startOffice(t: TestContext, others: readonly `m${number}`[], defect?: Defect) {
  const asked: string[] = [];
  const adapt = (parts: Parts, device: string): Parts => ({
    ...observingMessages(parts, (kind) => device !== 'ada' && asked.push(kind)),
    async openMembership(init) {
      const membership = await parts.openMembership(init);
      return { ...membership, engine: { ...membership.engine, ...defect?.(membership.engine) } };
    },
  });
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', ...others], { adapt, partitions: 8 });
  await ada.call('beginBucket', { bucket });
  for (const key of ['Draft.md', 'Plan.md'])
    await ada.call('put', { ...named(key), value: key, encoding: 'utf8', contentType: 'text/markdown' });
  await ada.call('addComment', { ...named('Draft.md'), text: 'When?' });
  await ada.call('move', { from: named('Draft.md'), to: named('Final.md') });
  await team.pass(AFTERMATH_MS);
  asked.length = 0;
  return { team, ada, ben, asked };
}

async function listsRename(device: Device): Promise<boolean> {
  return JSON.stringify(await device.call('activity', {})).includes('"to":{"bucket":"notes","key":"Goal.md"');
}

async function checkRename(t: TestContext, defect?: Defect): Promise<void> {
  const { team, ada, ben, asked } = await startOffice(t, ['m3'], defect);
  await ada.call('move', { from: named('Plan.md'), to: named('Goal.md') });
  await team.pass(AFTERMATH_MS);
  assert.ok(await listsRename(ben));
  assert.deepEqual((await ben.call('comments', named('Goal.md'))).comments, []);
  assert.equal(asked.filter((kind) => READS.includes(kind)).length, 0, 'teammates read from each other');
}

async function checkLateLog(t: TestContext, defect?: Defect): Promise<void> {
  const { team, ada, ben, asked } = await startOffice(t, [], defect);
  team.network.loses = (frame, sender) => sender === 'ada' && Buffer.from(frame).includes('"moves":');
  await ada.call('move', { from: named('Plan.md'), to: named('Goal.md') });
  await team.until(async () =>
    assert.equal((await ben.call('keys', { bucket, here: true })).keys.at(-1)?.key, 'Goal.md'),
  );
  await team.pass(AFTERMATH_MS);
  assert.deepEqual([await listsRename(ben), asked.filter((kind) => READS.includes(kind))], [false, []]);
  team.network.loses = () => false;
  await ben.call('repair', {});
  await team.until(async () => assert.ok(await listsRename(ben), 'the new key is missing'), AFTERMATH_MS);
}

async function checkUpload(t: TestContext, defect?: Defect): Promise<void> {
  const { team, ada, asked } = await startOffice(t, ['m3', 'm4', 'm5', 'm6'], defect);
  const { parts } = await storeLargeFile(team, ada, named('Scan.zip'), randomBytes(1_100_000));
  await team.pass(AFTERMATH_MS);
  const queries = asked.filter((kind) => kind === 'local-copies').length;
  // Three devices lack each part, and each of them asks for one inventory and the part.
  assert.ok(queries > 0 && queries <= parts.length * 3 * 2, `${queries} queries for ${parts.length} parts`);
}

test('teammates follow a rename, and read the note’s comments, without asking each other', (t) => checkRename(t));

test('the activity names the new key of a move whose log arrives late', (t) => checkLateLog(t));

test('a device that copies a new file asks one owner of each part', (t) => checkUpload(t));

const trustsLocalMiss = (command: Command): command is CommandOf<'get'> =>
  command.kind === 'get' && getPolicy(command.policy).acceptsOwnMiss === true;

const DEFECTS: Readonly<Record<string, readonly [check: typeof checkRename, failure: RegExp, defect: Defect]>> = {
  'a local miss asks the owners': [
    checkRename,
    /teammates read from each other/,
    (engine) => ({ execute: (one) => engine.execute(trustsLocalMiss(one) ? { ...one, policy: 'local' } : one) }),
  ],
  'the arrival of a move’s log is ignored': [
    checkLateLog,
    /the new key is missing/,
    (engine) => ({
      onKeyChange: (name, handler) => engine.onKeyChange(name, name === MOVES_BUCKET ? () => undefined : handler),
    }),
  ],
  'a device asks all peers for a part': [
    checkUpload,
    /[1-9]\d* queries for/,
    (engine) => ({ ownersOf: (name, key) => (name === PARTS_BUCKET ? [] : engine.ownersOf(name, key)) }),
  ],
};

for (const [name, [check, failure, defect]] of Object.entries(DEFECTS))
  // @tier full
  test(`caught: ${name}`, (t) => assert.rejects(check(t, defect), failure));
