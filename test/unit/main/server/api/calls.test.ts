/** Parameter validation. Display names have the same byte limits as their decoders. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkContext, checkParams, checkWriteId } from '../../../../../main/base/formats/schemas.ts';
import { CALLS } from '../../../../../main/server/api/calls.ts';
import { startMember } from '../../../../../main/server/member/member.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';
import { decodeTeam, encodeTeam, foundTeam } from '../../../../../p2p/membership/team.ts';

const CJK = '東'.repeat(43);

test('WR-10 a team’s name has 1 to 128 bytes', () => {
  assert.equal(Buffer.byteLength(CJK), 129);
  assert.throws(() => checkParams(CALLS.createTeam.params, { name: CJK }), {
    code: 'BAD_REQUEST',
    message: /name: .*128 bytes/,
  });
  assert.throws(() => checkParams(CALLS.createTeam.params, { name: ' ' }), { code: 'BAD_REQUEST' });
  assert.deepEqual(checkParams(CALLS.createTeam.params, { name: ` ${CJK.slice(1)}` }), { name: CJK.slice(1) });
});

test('WR-10 a team with unreadable credentials is not created', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-params-'));
  const options = parseStartOptions(
    ['--data-dir', dir, '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0', '--name', 'x'],
    {},
  );
  const log = (): void => undefined;
  // Simulates credentials that their own decoder rejects, as an encoder without limits could write them.
  const careless = { ...realParts, readCredentials: () => undefined };
  const asking = { passphrase: () => Promise.reject(new Error('asked')), keychain: undefined };
  const member = await startMember(options, log, asking, careless);
  try {
    await assert.rejects(member.dispatch.call('createTeam', { name: 'Plans' }));
  } finally {
    await member.stop();
  }
  const again = await startMember(options, log, asking);
  await again.stop();
  assert.equal(again.ready.teamId, null, 'the team must not be persisted');
  await rm(dir, { recursive: true });
});

test('WR-10 founding a team rejects a name that is too long', () => {
  assert.throws(() => foundTeam({ name: CJK, partitions: 8, founder: 'ada', nonce: new Uint8Array(16) }), RangeError);
});

test('RG-32 a new team has up to 4,096 partitions', () => {
  for (const partitions of [1, 1_024, 4_096]) {
    assert.deepEqual(checkParams(CALLS.createTeam.params, { name: 'Plans', partitions }), {
      name: 'Plans',
      partitions,
    });
    assert.equal(parseStartOptions(['--partitions', String(partitions)], {}).partitions, partitions);
  }
  for (const partitions of [0, 0.5, 1.5, 3, 8_192, 65_536]) {
    assert.throws(() => checkParams(CALLS.createTeam.params, { name: 'Plans', partitions }), {
      code: 'BAD_REQUEST',
      message: /partitions: a power of two from 1 to 4096/,
    });
    assert.throws(() => parseStartOptions(['--partitions', String(partitions)], {}), {
      exitCode: 1,
      message: '--partitions: a power of two from 1 to 4096',
    });
  }
  const larger = foundTeam({ name: 'Plans', partitions: 65_536, founder: 'ada', nonce: new Uint8Array(16) });
  assert.deepEqual(decodeTeam(encodeTeam(larger)), larger);
});

test('a message about a header names it', () => {
  assert.throws(() => checkWriteId('a b'), { code: 'BAD_REQUEST', message: /^Idempotency-Key: 1 to 64 / });
  assert.throws(() => checkContext(''), { code: 'BAD_REQUEST', message: 'X-Causal-Context: not a context' });
});

test('a validation error says what the parameter should be', () => {
  const wrong = [
    [CALLS.keys.params, { bucket: 'b', limit: 5_000 }, 'limit: at most 1,000'],
    [CALLS.keys.params, { bucket: 'b', limit: 0 }, 'limit: at least 1'],
    [CALLS.keys.params, { bucket: 'b', limit: 1.5 }, 'limit: a whole number'],
    [CALLS.keys.params, { bucket: 'b', limit: 'ten' }, 'limit: a number'],
    [CALLS.keys.params, { bucket: 'b', deleted: 'no' }, 'deleted: true or false'],
    [CALLS.keys.params, {}, 'bucket is missing'],
    [CALLS.keys.params, 7, 'parameters: an object'],
    [CALLS.setBucket.params, { bucket: 'b', merging: 'never' }, 'merging: one of auto, people'],
    [
      CALLS.setBucket.params,
      { bucket: 'b', copies: 3 },
      'copies: unknown field. Remove it; the fields are bucket, n, r, w, sloppy, resolution, historyVersions, historyDays, merging, search',
    ],
    [CALLS.join.params, { invite: ' ' }, 'invite: empty'],
    [CALLS.join.params, { invite: 'a'.repeat(5_000) }, 'invite: too long: at most 4,096'],
  ] as const;
  for (const [schema, params, message] of wrong)
    assert.throws(() => checkParams(schema, params), { code: 'BAD_REQUEST', message });
});
