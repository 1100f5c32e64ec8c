import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Text } from '@codemirror/state';
import type { Sibling, ThreadComment } from '../../../../../../main/contract/index.ts';
import { ReadableText } from '../../../../../../main/shared/quotes/passages.ts';
import { pastContexts } from '../../../../../../renderer/workspace/editor/comments/past-contexts.ts';

const timeOf = (second: number): string => new Date(second * 1_000).toISOString();

/** The comment is written after `before`. Returns the lines of the last version in which its quote fits. */
function linesWith(quote: string, before: readonly string[], after: readonly string[], last: Partial<Sibling> = {}) {
  const texts = [...before, ...after];
  const versions = texts.map((value, at) => ({
    value,
    encoding: 'utf8',
    contentType: 'text/markdown',
    dot: `a:${at}`,
    parents: [`a:${at - 1}`],
    writtenAt: timeOf(at),
    ...(at === texts.length - 1 && last),
  })) as Sibling[];
  const comment = { id: 'x', quote, at: timeOf(before.length - 0.5) } as ThreadComment;
  const context = pastContexts([comment], { versions }).get('x') ?? {};
  if (context.quoteOverlap === undefined) return [];
  const doc = Text.of(texts.at(-1)?.split('\n') ?? []);
  return new ReadableText(doc).find(quote, context).map(({ from }) => doc.lineAt(from).text);
}

test('a quote without context takes it from the version that was commented on', () => {
  const [own, other] = ['Deliver on Friday', 'Pay on Friday'];
  const both = `${other}\n${own}`;
  assert.deepEqual(linesWith('Friday', [other, own], [both]), [own]);
  assert.deepEqual(linesWith('Friday', [own], [both, other]), []);
  assert.deepEqual(linesWith('Friday', [both], [other]), [], 'the quote was ambiguous');
  assert.deepEqual(linesWith('Friday', ['Deliver'], [own, both]), [own], 'the quote was not saved yet');
  assert.deepEqual(linesWith('Friday', [other], [both], { skipsVersions: true }), [], 'the version has expired');
  assert.deepEqual(linesWith('Friday', [own, other], [], { parents: [] }), [], 'an offline edit preceded the comment');
});

test('without the version, only a long quote is found', () => {
  assert.deepEqual(linesWith('Friday', [], ['Deliver on Friday']), []);
  assert.deepEqual(linesWith('Deliver on Friday', [], ['Deliver on Friday!']), ['Deliver on Friday!']);
});
