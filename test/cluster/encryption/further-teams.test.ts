// @tier ci
/** A further team of an encrypted device is encrypted, unless somebody declines. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { promisify } from 'node:util';
import type { LocalTeam } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { findPlainText } from '../../plain-text.ts';
import { Device } from '../../unit/main/exchange/other-teams/device.ts';
import { execCommand } from '../harness/commands.ts';
import { PASSPHRASE, protectKey, setEncryption } from '../harness/encryption-steps.ts';
import { localParts } from '../harness/local-members.ts';
import { ask, type AskOptions, LAUNCHER, socketOf, soon } from '../harness/member-harness.ts';

const SECRET = 'zanzibarite';
const NOTE = `/v1/buckets/notes/keys/${SECRET}.md`;
const TEAM_CHOICES = /--encrypt true.*--encrypt false/;
const MEMBER_CHOICES = /encrypt on.*encrypt off/;

function memberOf({ dataDir }: { readonly dataDir: string }) {
  const member = {
    ask: (method: string, path: string, options?: AskOptions) => ask(socketOf(dataDir), method, path, options),
    send: (method: string, path: string, body: object) => member.ask(method, path, { body: JSON.stringify(body) }),
  };
  return member;
}

function commandWithPassphrase({ dataDir }: Device, args: readonly string[]) {
  const env = { ...process.env, RINGLEAF_PASSPHRASE: PASSPHRASE };
  const running = promisify(execFile)(process.execPath, [LAUNCHER, ...args, '--data-dir', dataDir], { env });
  running.child.stdin?.end();
  return running;
}

test('over HTTP, a further team is encrypted before it joins, or somebody declines', TIMEOUT, async (t) => {
  const [laptop, club] = await Promise.all([
    Device.start(t, 'Office', localParts),
    Device.start(t, 'Club', localParts),
  ]);
  const add = (params: object) => memberOf(laptop).send('POST', '/v1/teams', params);
  assert.match((await add({ name: 'Mine', encrypt: true })).json().message, TEAM_CHOICES);
  await laptop.encrypt(PASSPHRASE);
  await memberOf(club).ask('PUT', NOTE, { body: SECRET });
  const { invite } = await club.window()('invite', {});
  assert.match((await add({ invite })).json().message, TEAM_CHOICES);
  assert.equal((await add({ encrypt: false })).status, 400);
  assert.ok(!existsSync(`${laptop.dataDir}-teams`));

  const empty: LocalTeam = (await add({})).json();
  const member = memberOf(empty);
  assert.equal((await member.ask('GET', '/v1/data-encryption')).json().needsChoice, true);
  assert.match((await member.send('POST', '/v1/join', { invite })).json().message, MEMBER_CHOICES);
  const { memberId } = await club.window()('status', {});
  assert.match(
    (await member.send('POST', `/v1/neighbours/${memberId}/ask`, { confirms: true })).json().message,
    MEMBER_CHOICES,
  );
  // A decline covers one attempt, so a failed one leaves no member that is plain unasked.
  await member.send('PUT', '/v1/data-encryption', { enabled: false });
  assert.equal((await member.send('POST', '/v1/join', { invite: 'nonsense' })).json().code, 'INVITE_INVALID');
  assert.match((await member.send('POST', '/v1/team', { name: 'Mine' })).json().message, MEMBER_CHOICES);

  await protectKey(member);
  await setEncryption(member, true);
  assert.partialDeepStrictEqual((await add({ name: 'Plain', encrypt: false })).json(), {
    name: 'Plain',
    hasEncryptedData: false,
  });
  assert.partialDeepStrictEqual((await add({ invite })).json(), { id: empty.id, name: 'Club', hasEncryptedData: true });
  await soon(async () => assert.equal((await member.ask('GET', NOTE)).text, SECRET));
  assert.deepEqual(findPlainText(empty.dataDir, [SECRET]), []);
});

test(
  'a plain member that was removed needs the choice too, also while the other team is locked',
  TIMEOUT,
  async (t) => {
    const [laptop, club] = await Promise.all([
      Device.start(t, 'Office', localParts),
      Device.start(t, 'Club', localParts),
    ]);
    const joined = await laptop.window()('addTeam', { invite: (await club.window()('invite', {})).invite });
    const call = laptop.window(joined.id);
    await laptop.encrypt(PASSPHRASE);
    assert.equal((await call('dataEncryption', {})).needsChoice, undefined);
    await club.window()('removeMember', { member: (await call('status', {})).memberId, force: true });
    await soon(async () => assert.equal((await call('status', {})).membership?.status, 'removed'));
    await laptop.restart();
    const { invite } = await club.window()('invite', {});
    await assert.rejects(call('join', { invite }), { message: MEMBER_CHOICES });
    await protectKey(memberOf(joined));
    await setEncryption(memberOf(joined), true);
    assert.equal((await call('join', { invite })).name, 'Club');
    assert.equal((await call('dataEncryption', {})).enabled, true);
  },
);

test('a script encrypts a further team with its own unlock words', TIMEOUT, async (t) => {
  const laptop = await Device.start(t, 'Office', localParts);
  await laptop.encrypt(PASSPHRASE);
  const create = ['teams', 'create', 'Mine'];
  await assert.rejects(execCommand(laptop.dataDir, create), { code: 1, stderr: TEAM_CHOICES });
  const encrypted = [...create, '--encrypt', 'true', '--json'];
  await assert.rejects(execCommand(laptop.dataDir, encrypted), { code: 1, stderr: /RINGLEAF_PASSPHRASE/ });
  const offer = await commandWithPassphrase(laptop, encrypted).catch((error) => error);
  assert.equal(offer.code, 1);
  const { words } = JSON.parse(offer.stdout);
  const team: LocalTeam = JSON.parse((await execCommand(laptop.dataDir, encrypted, { input: words })).stdout);
  const check = (id: string) => laptop.window(id)('setDataEncryption', { enabled: true, words });
  await check(team.id);
  await assert.rejects(check('first'), { code: 'BAD_REQUEST' });

  await laptop.restart([], PASSPHRASE);
  assert.deepEqual(
    (await laptop.window()('teams', {})).teams.map(({ name, state, hasEncryptedData }) => [
      name,
      state,
      hasEncryptedData,
    ]),
    [
      ['Office', 'running', true],
      ['Mine', 'running', true],
    ],
  );
});
