import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { HistoryResult, ReadResult, Sibling } from '../../../../../main/contract/index.ts';
import { findVersion } from '../../../../../main/data/files/one-version.ts';

const NAME = { bucket: 'b', key: 'k' };
const version = (dot: string): Sibling => ({
  dot,
  value: 'x',
  encoding: 'utf8',
  contentType: 't',
  deleted: false,
  writtenBy: 'ada',
  writtenByName: 'Ada',
  writtenByPerson: null,
  writtenAt: 'then',
});
const read = (...dots: readonly string[]): ReadResult => ({
  context: 'c',
  siblings: dots.map(version),
  replies: [],
  needed: 1,
  acks: 1,
});
const history = (silent: readonly string[], ...dots: readonly string[]): HistoryResult => ({
  context: 'c',
  versions: dots.map(version),
  replies: [{ member: 'ada', role: 'primary' }],
  ...(silent.length > 0 && { partial: { silent, cut: false } }),
});

test('a version is reported missing only if all replicas replied', async () => {
  const asked = { get: () => read('a:9'), history: () => history(['ben'], 'a:1') };
  assert.equal((await findVersion(asked, NAME, 'a:1'))?.dot, 'a:1');
  await assert.rejects(findVersion(asked, NAME, 'a:2'), {
    code: 'QUORUM_UNREACHABLE',
    facts: { needed: 2, acks: 1, durable: 0, silent: ['ben'] },
  });
  assert.equal(await findVersion({ ...asked, history: () => history([]) }, NAME, 'a:2'), undefined);
});

test('a version that only others have is found while one is silent', async () => {
  const get = ({ r }: { readonly r?: 'one' }): ReadResult => (r === 'one' ? read() : read('a:2'));
  assert.equal((await findVersion({ get, history: () => history(['ben']) }, NAME, 'a:2'))?.dot, 'a:2');
});
