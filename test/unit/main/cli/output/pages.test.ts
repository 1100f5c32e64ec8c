// @tier ci, portable
import assert from 'node:assert/strict';
import type { RequestListener } from 'node:http';
import { test } from 'node:test';
import { QUOTE, run, withMember } from '../fake-member.ts';

const row = (key: string) => ({ key, siblings: 1, contentType: 'text/plain', size: 1, writtenAt: 'now' });

/** Three pages of one key. */
const pages =
  (middle: object = {}): RequestListener =>
  ({ url = '' }, response) => {
    const after = new URL(url, 'http://localhost').searchParams.get('after');
    const page =
      after === null
        ? { keys: [row('a 1')], next: 'a 1' }
        : after === 'a 1'
          ? { keys: [row('b')], next: 'b', ...middle }
          : { keys: [row('c')] };
    response.end(JSON.stringify(url === '/v1/members' ? [] : page));
  };

test('a pipe gets the rows of all pages, also as JSON', () =>
  withMember(pages(), async (dir) => {
    assert.match((await run(dir, 'ls', 'notes')).out, /^key .*\na 1 .*\nb .*\nc .*\n$/);
    assert.deepEqual(JSON.parse((await run(dir, 'ls', 'notes', '--json')).out), { keys: ['a 1', 'b', 'c'].map(row) });
  }));

test('with a limit, the option for the next page goes to standard error', () =>
  withMember(pages(), async (dir) => {
    const { out, err } = await run(dir, 'ls', 'notes', '--limit', '1');
    assert.match(out, /^key .*\na 1 .*\n$/);
    assert.equal(err, `ringleaf: more: --after=${QUOTE}a 1${QUOTE}\n`);
  }));

test('a gap in any page fails the list before it prints a row', () =>
  withMember(pages({ partial: [7] }), async (dir) => {
    const refused = await run(dir, 'ls', 'notes');
    assert.deepEqual([refused.code, refused.out], [4, '']);
    const accepted = await run(dir, 'ls', 'notes', '--reachable', '--json');
    assert.deepEqual([accepted.code, JSON.parse(accepted.out).partial], [0, [7]]);
  }));
