import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { Occurrences } from '../../main/data/links/occurrences.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'notes';

/** The characters that the member decodes while it saves a note with this many links, and follows them after a move. */
async function charsDecoded(t: TestContext, links: number): Promise<number> {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  const put = (key: string, value: string) =>
    ada.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'text/markdown' });
  const titles = Array.from({ length: links }, (_, at) => `Note ${1_000 + at}`);
  for (const title of titles) await put(`${title}.md`, '');
  await team.pass(10_000);
  const text = titles.map((title) => `- [[${title}]]`).join('\n');
  const { mock } = t.mock.method(Buffer.prototype, 'toString');
  await put('Index.md', text);
  await team.pass(20_000);
  await ada.call('move', { from: { bucket, key: 'Index.md' }, to: { bucket, key: 'Old/Index.md' } });
  await team.pass(20_000);
  mock.restore();
  return mock.calls.filter(({ result }: { result: unknown }) => result === text).length * text.length;
}

test('the cost of remembering and checking links is linear in their number', TIMEOUT, async (t) => {
  const [few, many] = [await charsDecoded(t, 10), await charsDecoded(t, 40)];
  assert.ok(few > 0 && many < few * 6, `${few} and ${many}`);
});

test('a target is found only where a link has all of it', () => {
  const long = 'x'.repeat(300);
  const text = `[[a]] [[ a |b]] [[ab]] a [x](a) [x](<a b>) [[[a]] [[${long}1]] [[${long}2]] "[[q\\"]]"`;
  const count = (kind: 'name' | 'address', target: string): number => new Occurrences(text).of({ kind, target }).length;
  assert.deepEqual(
    [count('name', 'a'), count('name', 'b'), count('name', `${long}2`), count('name', 'q"'), count('address', 'a b')],
    [3, 0, 1, 1, 1],
  );
});
