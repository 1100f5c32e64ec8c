/** The job that restores an uploaded backup. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { keyLine } from '../../../../../main/exchange/backup/backup-line.ts';
import { contextToken } from '../../../../../p2p/causality/context-token.ts';
import { only } from '../../../../../p2p/index.ts';
import { keyRef } from '../../../../../p2p/ring/position.ts';
import { restoresOn } from '../../data/history/restoring.ts';
import { EngineTeam } from '../../../../members/engine-team.ts';

const CHOICE = { name: 'backup.jsonl', bringBack: false, fallback: false };
const SIBLING = { dot: 'a:1', contentType: 't/x', writtenBy: 'm1', writtenAt: 1_000, writeId: 'w', seen: '' };

function fileOf(count: number): Buffer {
  const lineOf = (key: string): string => {
    const context = contextToken(keyRef('b', key, 1), only({ actor: 'a', counter: 1 }), () => new Uint8Array(8));
    return keyLine('b', key, { kind: 'exported', context, siblings: [{ ...SIBLING, value: Buffer.from('🍃') }] });
  };
  return Buffer.from(Array.from({ length: count }, (_, at) => lineOf(`k${at}`)).join(''));
}

/** An empty team that records the imported keys. */
async function emptyTeam(onWrite?: () => void) {
  const keys: string[] = [];
  const team = await new EngineTeam().start('ada');
  team.before = (command) => {
    if (command.kind === 'import' && !command.dryRun) {
      keys.push(command.key);
      onWrite?.();
    }
    return undefined;
  };
  return { ...(await restoresOn(team.device().engine)), keys };
}

// @tier ci, portable
test('a backup that arrives in chunks is restored like a whole one, and then deleted', async () => {
  const file = Buffer.concat([fileOf(200), Buffer.from('no json\n')]);
  for (const size of [1_000, 101, file.length]) {
    const { backups, ended, keys, dataDir } = await emptyTeam();
    const id = await backups.create(CHOICE);
    for (let at = 0; at < file.length; at += size) await backups.upload(id, [file.subarray(at, at + size)]);
    backups.run(id);
    const job = await ended(id);
    const report = job.kind === 'backup-restore' ? job.details.report : assert.fail();
    assert.deepEqual([report.lines, report.written, report.failures, report.failed[0]?.line], [201, 200, 1, 201]);
    assert.equal(keys.length, 200);
    assert.deepEqual(readdirSync(join(dataDir, 'jobs', 'backup-restore', id)).sort(), ['job.json', 'journal.jsonl']);
  }
});

test('a stopped restore reports its writes and takes no more', async () => {
  const { backups, jobs, ended, keys } = await emptyTeam(() => void jobs.use(id, (job) => job.stop().then(() => job)));
  const id = await backups.create(CHOICE);
  await backups.upload(id, [fileOf(1_000)]);
  backups.run(id);
  const job = await ended(id);
  const report = job.kind === 'backup-restore' ? job.details.report : assert.fail();
  assert.deepEqual([job.state, job.total, report.written, report.failures], ['stopped', 1_000, keys.length, 0]);
  assert.ok(keys.length < 1_000 && job.canUndo);
  await assert.rejects(backups.upload(id, []), { code: 'NOT_FOUND' });
});

test('a body that breaks off writes nothing, and leaves no job', async () => {
  const { backups, keys, dataDir } = await emptyTeam();
  const broken = function* (): Generator<Buffer> {
    yield fileOf(200);
    throw new Error('aborted');
  };
  await assert.rejects(backups.restore(CHOICE, false, Readable.from(broken())), { code: 'BAD_REQUEST' });
  assert.deepEqual([keys, readdirSync(join(dataDir, 'jobs', 'backup-restore'))], [[], []]);
});
