import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runTask, wait } from '../../../../p2p/kernel/task.ts';
import { LEAF_BYTES, LEAVES_PER_PARTITION } from '../../../../p2p/ports.ts';
import { PARTS } from '../../../../p2p/repair/leaf-range.ts';
import { MerkleDiff } from '../../../../p2p/repair/merkle-diff.ts';
import { MerkleTrees } from '../../../../p2p/repair/merkle-trees.ts';
import { encodeMessage } from '../../../../p2p/wire/codec.ts';
import { testNode } from '../node/test-node.ts';

/** A list of hashes in which only the first is not zero. */
const hashesOf = (count: number): Uint8Array => new Uint8Array(count * LEAF_BYTES).fill(1, 0, LEAF_BYTES);

test('a comparison fails if the peer splits a range beyond the deepest level', () => {
  const { kernel, team } = testNode({ others: [] }).core;
  kernel.query = ({ kind }, done) =>
    done(kind === 'leaves' ? { kind, leaves: [] } : { kind: 'leaf-entries', entries: [] });
  kernel.request = (_peer, _lane, message, done) => {
    const id = 1;
    encodeMessage({ ...message, id });
    if (message.kind === 'tree-leaves')
      done({ kind: 'tree-leaves-reply', id, leaves: [hashesOf(LEAVES_PER_PARTITION)] }, false);
    else done({ kind: 'tree-entries-reply', id, ranges: [{ isCut: true, hashes: hashesOf(PARTS) }] }, false);
    return id;
  };
  const results: boolean[] = [];
  const walk = new MerkleDiff(kernel, new MerkleTrees(kernel, team));
  const comparison = walk.differences({ peer: 'ben', scope: team.classes()[0]! }, [0], {
    onWindow: () => wait((done) => done()),
    onPartition: () => assert.fail('the partition must get no outcome'),
  });
  runTask(comparison, (isCompared) => results.push(isCompared));
  assert.deepEqual(results, [false]);
});
