import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Contexts } from '../../../../main/client/contexts.ts';

const REFUSED = { code: 'CONTEXT_REQUIRED' };

/** Completes a write, and returns the context that it was sent with. */
function written(contexts: Contexts, result?: string, id = 'k'): string {
  const write = contexts.write(id);
  write.end(result);
  return write.context;
}

function afterOverlappingReads(...results: readonly string[]): Contexts {
  const contexts = new Contexts();
  for (const [index, read] of results.map(() => contexts.read('k')).entries()) read.end(results[index]);
  return contexts;
}

test('each write follows the last read or write that succeeded', () => {
  const contexts = new Contexts();
  assert.equal(written(contexts, 'a'), '');
  assert.equal(written(contexts, 'b'), 'a');
  contexts.read('k').end('c');
  contexts.read('k').end('d');
  contexts.read('k').end();
  assert.equal(written(contexts), 'd');
  assert.equal(written(contexts, 'e'), 'd');
  assert.equal(written(contexts), 'e');
});

test('once reads have overlapped, every write of that key needs its own context', () => {
  for (const contexts of [afterOverlappingReads('v', 'v'), afterOverlappingReads('new', 'old')]) {
    for (const _ of [1, 2, 3]) assert.throws(() => written(contexts), REFUSED);
    contexts.read('k').end('later');
    assert.throws(() => written(contexts), REFUSED, 'a later read does not lend its context to an earlier reader');
    assert.equal(written(contexts, 'a', 'other key'), '');
  }
});

test('a read during a write does not lend its context to the writer', () => {
  const contexts = new Contexts();
  const [write, read] = [contexts.write('k'), contexts.read('k')];
  write.end('a');
  read.end('a and a stranger');
  assert.throws(() => written(contexts), REFUSED);
});

test('an update is remembered only if no read awaits its write', () => {
  const contexts = new Contexts();
  contexts.writeApart('k').end('updated');
  assert.equal(written(contexts), 'updated');
  contexts.read('k').end('v');
  contexts.writeApart('k').end('unseen');
  assert.equal(written(contexts), 'v');
});

test('the least recently used keys are forgotten, by count and by size', () => {
  for (const [count, context] of [[10_001, 'c'] as const, [100, 'c'.repeat(60_000)] as const]) {
    const contexts = new Contexts();
    for (let number = 0; number < count; number += 1) {
      contexts.read(`${number}`).end(context);
      contexts.read('0').end(context);
    }
    assert.deepEqual(
      ['0', `${count - 1}`, '1'].map((id) => written(contexts, undefined, id)),
      [context, context, ''],
    );
  }
});
