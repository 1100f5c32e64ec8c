// @tier full
/** Recovery words over HTTP and the command line. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { mnemonicToEntropy } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import type { MemberInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';

const HEADERS = { 'content-type': 'application/json', 'idempotency-key': 'recovery-0123456789' };

function recovery({ dataDir }: RunningMember, args: readonly string[], input = '') {
  return new Promise<{ code: number | null; stdout: string; stderr: string }>((resolve) => {
    const argv = [LAUNCHER, 'recovery', ...args, '--data-dir', dataDir];
    const child = execFile(process.execPath, argv, (_, stdout, stderr) =>
      resolve({ code: child.exitCode, stdout, stderr }),
    );
    child.stdin?.end(input);
  });
}

test('a reader recovers, an editor agrees, and no file, log or error has the words', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const members: RunningMember[] = [];
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  });
  const start = async (name: string, args: readonly string[]) => {
    members.push(await startMember(join(dir, name), name, args));
    return members.at(-1)!;
  };
  const post = (member: RunningMember, path: string, body = {}) =>
    member.ask('POST', `/v1/${path}`, { headers: HEADERS, body: JSON.stringify(body) });
  const ada = await start('ada', ['--create-team', 'Orchard', '--partitions', '8']);
  assert.equal((await post(ada, 'recovery')).status, 400);
  await ada.ask('PUT', '/v1/access', { headers: HEADERS, body: '{"enabled":true}' });
  const revoked: string = (await post(ada, 'recovery')).json().words;
  const words = (await recovery(ada, ['new'])).stdout.trim();
  const invited = async (access: string) => ['--join', (await post(ada, 'invites', { access })).json().invite];
  const ben = await start('ben', await invited('reader'));
  const cleo = await start('cleo', await invited('editor'));
  const agree = (expected: string) =>
    soon(async () => {
      for (const member of [ben, cleo]) {
        const all: MemberInfo[] = (await member.ask('GET', '/v1/members')).json();
        const shown = all.map(({ name, status, access }) => `${name} ${status === 'up' ? access : status}`);
        assert.equal(shown.sort().join(', '), expected);
      }
    });
  await agree('ada admin, ben reader, cleo editor');
  await ada.kill();

  const texts: string[] = [];
  for (const [wrong, status] of [
    [revoked, 403],
    [`${words} more`, 400],
    [[words], 400],
  ] as const) {
    const answer = await post(ben, 'recovery/use', { words: wrong });
    assert.equal(answer.status, status);
    texts.push(answer.text);
  }
  const asArguments = await recovery(ben, ['use', ...words.split(' ')]);
  assert.equal(asArguments.code, 1);
  assert.match(asArguments.stderr, /^ringleaf: ACTION is "new" or "use"/);
  await agree('ada admin, ben reader, cleo editor');
  assert.equal((await recovery(ben, ['use'], words.replaceAll(' ', '\n'))).stdout, 'this device is an administrator\n');
  await post(ben, `members/${ada.memberId}/remove`);
  await agree('ada removed, ben admin, cleo editor');
  assert.match((await recovery(ben, [])).stdout, /has no recovery words/);

  await Promise.all([ben.stop(), cleo.stop()]);
  texts.push(asArguments.stderr, ...members.map((member) => member.log()));
  for (const entry of await readdir(dir, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) texts.push(await readFile(join(entry.parentPath, entry.name), 'latin1'));
  const everything = texts.join('\n');
  assert.ok(everything.includes('ringleaf-access-1'), 'the scan reads the stores');
  for (const secret of [revoked, words]) {
    assert.ok(!new RegExp(secret.split(' ', 3).join('.{1,6}'), 'is').test(everything));
    const entropy = Buffer.from(mnemonicToEntropy(secret, wordlist));
    for (const encoding of ['latin1', 'hex', 'base64url'] as const)
      assert.ok(!everything.includes(entropy.toString(encoding)));
  }
});
