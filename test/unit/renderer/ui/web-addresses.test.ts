import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mayHaveAddress, splitAddresses } from '../../../../renderer/ui/web-addresses.ts';

function assertLinks(text: string, ...urls: string[]): void {
  const parts = splitAddresses(text);
  assert.equal(parts.map((part) => part.text).join(''), text);
  assert.deepEqual(
    parts.flatMap(({ url }) => url ?? []),
    urls,
  );
  if (urls.length > 0) assert.ok(mayHaveAddress(text));
}

test('an address ends before the punctuation and brackets around it', () => {
  assertLinks('See https://a.test/x?y=1#z.', 'https://a.test/x?y=1#z');
  assertLinks('(www.a.test), „HTTP://b.test“!', 'https://www.a.test/', 'http://b.test/');
  assertLinks('(https://a.test/Tris_(buffer))', 'https://a.test/Tris_(buffer)');
  assertLinks('mailto:lab@a.test\nnext', 'mailto:lab@a.test');
  assertLinks('https://a.test/\u202Efdp', 'https://a.test/');
});

test('other schemes and incomplete addresses stay text', () => {
  for (const text of [
    '',
    'javascript:void(0)',
    'data:text/html,x',
    'file:///a',
    'ringleaf://a',
    'https://.',
    'www...',
    'awww.nice',
    'Plan.md',
  ])
    assertLinks(text);
});
