import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { type Commit, GroupCommit } from '../../../../storage/level/group-commit.ts';
import { prepareCommit } from '../../../../storage/prepared.ts';
import { hint, keyRef, objectMutation } from '../../../contract/store-samples.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';

interface Named extends Commit {
  readonly name: string;
}

const part = (name: string): Named => ({ name, bytes: 200, rank: 'part' });
const write = (name: string): Named => ({ name, bytes: 1_024, rank: 'write' });
const other = (name: string): Named => ({ name, bytes: 100, rank: 'other' });

/** The files of `slow` are synced only after everything that can be written has been. */
async function groupsOf(commits: readonly Named[], slow: string, isFailing = false): Promise<readonly string[]> {
  const groups: string[] = [];
  const groupCommit = new GroupCommit<Named>((group) => {
    groups.push(group.map(({ name }) => name).join(' '));
    return Promise.resolve();
  });
  const synced = async (commit: Named): Promise<Named> => {
    await setImmediate();
    await setImmediate();
    if (isFailing) throw new Error('no space');
    return commit;
  };
  const done = commits.map((commit) =>
    commit.name === slow ? groupCommit.submitWhenReady(commit.rank, synced(commit)) : groupCommit.submit(commit),
  );
  const failed = (await Promise.allSettled(done)).filter(({ status }) => status === 'rejected');
  assert.equal(failed.length, Number(isFailing));
  return groups;
}

test("a user's write overtakes queued file parts", async () => {
  const groups = await groupsOf([part('p1'), part('p2'), part('p3'), write('w1'), part('p4'), write('w2')], 'p2');
  assert.deepEqual(groups, ['p1 w1 w2', 'p2 p3 p4']);
});

test('a commit that may depend on earlier writes overtakes none', async () => {
  const groups = await groupsOf([part('p1'), part('p2'), write('w1'), other('o1'), write('w2')], 'p2');
  assert.deepEqual(groups, ['p1 w1', 'p2 o1 w2']);
});

test('a part whose file cannot be written fails alone', async () => {
  assert.deepEqual(await groupsOf([part('p1'), part('p2'), other('o1')], 'p1', true), ['p2 o1']);
});

test('progress stops at the oldest commit, even if later ones overtake it', async () => {
  const [synced, written] = [Promise.withResolvers<Named>(), Promise.withResolvers<void>()];
  const groups = new GroupCommit<Named>(async ([first]) => (first?.name === 'p' ? written.promise : undefined));
  await groups.submit(write('w1'));
  const slow = groups.submitWhenReady('part', synced.promise);
  await groups.submit(write('w2'));
  assert.deepEqual(groups.progress, { submitted: 3, settled: 1 });
  synced.resolve(part('p'));
  for (let turn = 0; turn < 3; turn += 1) await setImmediate();
  assert.deepEqual(groups.progress, { submitted: 3, settled: 1 });
  written.reject(new Error('no space'));
  await assert.rejects(slow);
  assert.deepEqual(groups.progress, { submitted: 3, settled: 3 });
});

test('a batch is ranked by the keys that it writes', () => {
  const [note, piece] = [keyRef('notes', 'a'), keyRef(PARTS_BUCKET, 'part/x')];
  assert.equal(prepareCommit([objectMutation(note, 'x'), hint('ben', note, 'x')]).rank, 'write');
  assert.equal(prepareCommit([objectMutation(piece, 'x')]).rank, 'part');
  assert.equal(prepareCommit([objectMutation(piece, 'x'), objectMutation(note, 'x')]).rank, 'other');
  assert.equal(prepareCommit([{ kind: 'meta', name: 'epoch', bytes: undefined }]).rank, 'other');
});
