import assert from 'node:assert/strict';
import { test } from 'node:test';
import { picturesIn } from '../../../../../main/shared/links/pictures-in.ts';

const targets = (text: string): readonly string[] => picturesIn(text).map(({ kind, target }) => `${kind} ${target}`);

test('pictures are found by name and by address', () => {
  assert.deepEqual(targets('![A \\[dot\\]](dot%201.png) ![[photo.jpg|words]] ![](<with blanks.png> "title")'), [
    'address dot%201.png',
    'name photo.jpg',
    'address with blanks.png',
  ]);
  assert.deepEqual(targets('{"photo": "![Lamp](Lamp.png)"}'), ['address Lamp.png']);
});

test('links, code and escaped markers are not pictures', () => {
  assert.deepEqual(
    targets('[plan](plan.png) [[plan]] `![x](x.png)` \\![y](y.png)\n```\n![z](z.png)\n```\n![w](w.png)'),
    ['address w.png'],
  );
});

test('hostile input does not slow down the search for pictures', () => {
  for (const piece of ['![', '![[', '![a](', '![a](<', '![a](b)', '```\n', '![\\', '`!['])
    assert.equal(targets(piece.repeat(20_000)).length <= 500, true);
});
