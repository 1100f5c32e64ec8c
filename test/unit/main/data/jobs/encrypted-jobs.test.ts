// @tier ci
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Job } from '../../../../../main/contract/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { findPlainText } from '../../../../plain-text.ts';
import { Device } from '../../exchange/other-teams/device.ts';
import { KEYS, KINDS } from './kinds.ts';

const MARKER = 'boardsalaries';

test('every kind of job leaves no plain text in two encrypted teams, and is undone after one is decrypted', async (t) => {
  const device = await Device.start(t);
  const call = device.window();
  const { id: otherTeam } = await call('addTeam', { name: 'Other' });
  const convert = async (team: string, enabled: boolean): Promise<void> => {
    const inTeam = device.window(team);
    const { words } = await inTeam('setDataEncryption', { enabled });
    if (enabled) await inTeam('setDataEncryption', { enabled, words });
    await soon(async () => {
      const now = await inTeam('dataEncryption', {});
      assert.deepEqual([now.enabled, now.converting, now.error], [enabled, null, null]);
    });
  };
  for (const team of ['first', otherTeam]) {
    await device.window(team)('protectKey', { passphrase: 'a long passphrase' });
    await convert(team, true);
  }
  const contents = async (bucket: string) =>
    (await call('rows', { bucket, limit: 1_000 })).rows.map(({ key, text }) => [key, text]);
  const ended = async ({ id }: Job): Promise<unknown> => {
    const { state, failures } = await call('awaitJob', { id });
    return [state, failures];
  };

  const undoable = [];
  for (const { kind, prepare, start, changes } of KINDS) {
    const bucket = `${MARKER}-${kind}`;
    const place = { call, bucket, otherTeam, dir: join(device.root, bucket) };
    mkdirSync(place.dir);
    await call('batch', { bucket, puts: KEYS.map((key) => ({ key, value: '{"n":1}' })) });
    await prepare?.(place);
    const before = await contents(bucket);
    await start(place);
    const job = (await call('jobs', { all: true })).jobs.find((one) => one.kind === kind) ?? assert.fail(kind);
    assert.deepEqual(await ended(job), ['done', []], kind);
    if (changes > 0) undoable.push({ job, bucket, before });
  }
  for (const dir of [device.dataDir, `${device.dataDir}-teams`]) assert.deepEqual(findPlainText(dir, [MARKER]), []);

  await convert('first', false);
  assert.notDeepEqual(findPlainText(join(device.dataDir, 'jobs'), [MARKER]), []);
  await call('teamCopies', {});
  for (const { job, bucket, before } of undoable) {
    await ended(await call('undoJob', { id: job.id }));
    assert.deepEqual(await contents(bucket), before, job.kind);
  }
});
