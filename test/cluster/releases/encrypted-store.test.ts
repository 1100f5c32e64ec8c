// @tier ci
/** Opens a data folder in the first encrypted formats. Never regenerate its fixture; add one for a new format. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { parseStartOptions } from '../../../main/base/device/options.ts';
import { keyOfWords } from '../../../main/base/formats/printed-words.ts';
import { DataFiles } from '../../../main/base/runtime/data-files.ts';
import { MemberGroup } from '../../../main/server/member/member-group.ts';
import { offer } from '../../../main/server/member/team-slot.ts';
import { TIMEOUT } from '../../patience.ts';
import { ask, removeDir, soon, temporaryDir } from '../harness/member-harness.ts';

type Expected = Readonly<Record<'passphrase' | 'words' | 'memberId' | 'token' | 'job' | 'fileSha256', string>>;

const FIXTURE = fileURLToPath(new URL('../../fixtures/store-encrypted-1', import.meta.url));
const LOCAL = ['--listen', '/ip4/127.0.0.1/tcp/0', '--http', '127.0.0.1:0', '--no-mdns', '--no-dht'];
const expected = JSON.parse(readFileSync(`${FIXTURE}.json`, 'utf8')) as Expected;

for (const by of ['passphrase', 'words']) {
  test(`a stored encrypted folder opens without loss by its ${by}`, TIMEOUT, async (t) => {
    const root = await temporaryDir();
    t.after(() => removeDir(root));
    execFileSync('tar', ['-xzf', `${FIXTURE}.tar.gz`, '-C', root]);
    const dir = join(root, 'member');
    const key = await keyOfWords(expected.words);
    await renewJob(new DataFiles(dir, key), join(dir, 'jobs', 'table-change', expected.job, 'job.json'));
    if (by === 'words') rmSync(join(dir, 'identity.key'));

    const options = parseStartOptions(['--data-dir', dir, ...LOCAL], {});
    const group = new MemberGroup({ options, log: () => undefined, keychain: undefined });
    try {
      const recovery = by === 'words' ? { key, passphrase: 'a new passphrase' } : undefined;
      const { ready } = await group.start(offer(expected.passphrase), undefined, recovery);
      assert.equal(ready.memberId, expected.memberId);
      await assertContents(
        Number(new URL(ready.http ?? '').port),
        readFileSync(join(dir, 'http-token'), 'utf8').trim(),
      );
    } finally {
      await group.stop();
    }
  });
}

/** A member forgets a job seven days after its end. */
async function renewJob(files: DataFiles, path: string): Promise<void> {
  const record = JSON.parse((await files.read(path)).toString()) as object;
  await files.replace(path, JSON.stringify({ ...record, endedAt: Date.now() }));
}

async function assertContents(port: number, ownerToken: string): Promise<void> {
  const send = (method: string, path: string, token = ownerToken) =>
    ask(port, method, `/v1${path}`, { headers: { authorization: `Bearer ${token}` } });
  const price = async (): Promise<unknown> =>
    (await send('GET', '/buckets/prices/records')).json().records[0].values.price;

  await soon(async () => {
    assert.partialDeepStrictEqual((await send('GET', '/buckets/notes/keys/gate/history', expected.token)).json(), {
      versions: [{ value: 'Oil it.' }],
    });
    const { bytes } = await send('GET', '/buckets/plans/keys/depot.dwg');
    assert.equal(createHash('sha256').update(bytes).digest('hex'), expected.fileSha256);
    assert.equal(await price(), 5);
    assert.equal((await send('GET', `/jobs/${expected.job}`)).json().canUndo, true);
  });
  assert.equal((await send('POST', `/jobs/${expected.job}/undo`)).status, 200);
  await soon(async () => assert.equal(await price(), 4));
}
