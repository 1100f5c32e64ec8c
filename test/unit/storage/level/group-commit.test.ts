import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PARTS_BUCKET } from '../../../../p2p/ports.ts';
import { type Commit, GroupCommit } from '../../../../storage/level/group-commit.ts';
import { prepare } from '../../../../storage/prepared.ts';
import { hint, keyRef, objectMutation } from '../../../contract/store-samples.ts';

const PART_BYTES = 512 * 1024;

interface Named extends Commit {
  readonly name: string;
}

const part = (name: string): Named => ({ name, bytes: PART_BYTES, rank: 'part' });
const write = (name: string): Named => ({ name, bytes: 1_024, rank: 'write' });
const other = (name: string): Named => ({ name, bytes: 100, rank: 'other' });

async function groupsOf(commits: readonly Named[]): Promise<readonly string[]> {
  const groups: string[] = [];
  const groupCommit = new GroupCommit<Named>((group) => {
    groups.push(group.map(({ name }) => name).join(' '));
    return Promise.resolve();
  });
  await Promise.all(commits.map((commit) => groupCommit.submit(commit)));
  return groups;
}

test("FI-19 a user's write overtakes queued file parts", async () => {
  const groups = await groupsOf([part('p1'), part('p2'), part('p3'), write('w1'), part('p4'), part('p5'), write('w2')]);
  assert.deepEqual(groups, ['p1 p2 w1 w2', 'p3 p4', 'p5']);
});

test('FI-19 a commit that may depend on earlier writes overtakes none', async () => {
  const groups = await groupsOf([part('p1'), part('p2'), part('p3'), write('w1'), other('o1'), write('w2')]);
  assert.deepEqual(groups, ['p1 p2 p3 w1 o1 w2']);
});

test('FI-19 a commit without keys adds no syncs to a write', async () => {
  const parts = Array.from({ length: 8 }, (_, index) => part(`p${index}`));
  assert.deepEqual(await groupsOf([...parts, other('o'), write('w')]), ['p0 p1 p2 p3 p4 p5 p6 p7 o w']);
  assert.deepEqual(await groupsOf([...parts.slice(0, 2), other('o'), ...parts.slice(2), write('w')]), [
    'p0 p1 o w',
    'p2 p3',
    'p4 p5',
    'p6 p7',
  ]);
});

test('FI-19 a batch is ranked by the keys that it writes', () => {
  const [note, piece] = [keyRef('notes', 'a'), keyRef(PARTS_BUCKET, 'part/x')];
  assert.equal(prepare([objectMutation(note, 'x'), hint('ben', note, 'x')]).rank, 'write');
  assert.equal(prepare([objectMutation(piece, 'x')]).rank, 'part');
  assert.equal(prepare([objectMutation(piece, 'x'), objectMutation(note, 'x')]).rank, 'other');
  assert.equal(prepare([{ kind: 'meta', name: 'epoch', bytes: undefined }]).rank, 'other');
});
