// @tier full: uses every feature twice
/** Uses every feature with marker words, before and after encrypting the data folder, and searches that folder. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import WebSocket from 'ws';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { findPlainText } from '../../plain-text.ts';
import { removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';
import { FEATURES, type Use } from './marked-features.ts';

/** Every marker begins with this, so one search finds them all. */
const STEM = 'zqxjmarker';
/** The places that must hold a marker while the folder is plain. */
const PLACES = [
  'store/0',
  'store/parts/',
  'local/',
  'search/',
  'jobs/',
  'imports/',
  'team-copies/',
  'activity.json',
  'tokens.json',
  'backups.json',
];

/** Connects as the window does. */
async function connect(t: TestContext, member: RunningMember): Promise<Pick<Use, 'call' | 'http'>> {
  const socket = new WebSocket(`ws://127.0.0.1:${member.port}/v1/socket?token=${member.token}`);
  t.after(() => socket.terminate());
  socket.on('message', (frame: Buffer) => {
    const reply = JSON.parse(String(frame));
    socket.emit(`reply ${reply.id}`, reply);
  });
  await once(socket, 'open');
  let id = 0;
  return {
    async call(call, params) {
      socket.send(JSON.stringify({ id: (id += 1), call, params }));
      const [{ result, error }] = await once(socket, `reply ${id}`, { signal: AbortSignal.timeout(PATIENCE_MS) });
      assert.equal(error, undefined, `${call}: ${JSON.stringify(error)}`);
      return result;
    },
    async http(method, path, body, contentType = 'text/plain') {
      const answer = await answered(() =>
        member.ask(method, path, body === undefined ? {} : { body, headers: { 'content-type': contentType } }),
      );
      assert.ok(answer.status < 300, `${method} ${path}: ${answer.text}`);
      return answer;
    },
  };
}

test('an encrypted data folder holds no word that any feature was given', TIMEOUT, async (t) => {
  const root = await temporaryDir();
  const members: RunningMember[] = [];
  t.after(async () => {
    await Promise.all(members.map((one) => one.kill()));
    await removeDir(root);
  });
  const anna = await startMember(join(root, 'anna'), 'anna', ['--create-team', 'Clinic', '--partitions', '8']);
  members.push(anna);
  const { call, http } = await connect(t, anna);
  const pathsWith = (...markers: readonly string[]) => findPlainText(anna.dataDir, markers).map(({ path }) => path);

  async function addTeammate(): Promise<RunningMember> {
    const name = `teammate-${members.length}`;
    const teammate = await startMember(join(root, name), name, ['--join', (await call('invite', {})).invite]);
    members.push(teammate);
    await allSeeAll([anna, teammate]);
    return teammate;
  }

  async function useFeatures(round: string, check: (word: string, workingCopy?: string) => void): Promise<void> {
    for (const [name, feature] of Object.entries(FEATURES)) {
      const word = STEM + round + name;
      const dir = join(root, word);
      await mkdir(dir);
      await t.test(`${round}: ${name}`, async () => {
        await feature({ word, dir, call, http, addTeammate, inspect: (copy) => check(word, copy) });
        check(word);
      });
    }
  }

  const seen = new Set<string>();
  await useFeatures('plain', (word) => void (pathsWith(word).length > 0 && seen.add(word)));
  await soon(async () => {
    const paths = pathsWith(STEM);
    assert.deepEqual(
      PLACES.filter((place) => !paths.some((path) => path.startsWith(place))),
      [],
    );
    const words = Object.keys(FEATURES).map((name) => `${STEM}plain${name}`);
    assert.deepEqual(
      words.filter((word) => !seen.has(word) && pathsWith(word).length === 0),
      [],
    );
  });

  const feed = '/v1/changes?bucket=notes&partial=true';
  const { cursor } = (await http('GET', `${feed}&since=now`)).json();
  await http('PUT', `/v1/buckets/notes/keys/${STEM}last?w=any`, STEM);
  await call('protectKey', { passphrase: `${STEM} passphrase` });
  await soon(async () => assert.equal((await call('dataEncryption', {})).obstacle, null));
  const { words = '' } = await call('setDataEncryption', { enabled: true });
  await soon(async () => void (await call('setDataEncryption', { enabled: true, words })));
  await soon(async () => {
    const { enabled, converting, error } = await call('dataEncryption', {});
    assert.deepEqual({ enabled, converting, error }, { enabled: true, converting: null, error: null });
  });
  assert.deepEqual(pathsWith(STEM), [], 'no plaintext may remain after the conversion');
  await soon(async () => assert.ok((await http('GET', `${feed}&since=${cursor}`)).text.includes(`${STEM}last`)));
  assert.equal((await call('status', {})).quarantine, null);
  await soon(async () => assert.ok((await call('localCopies', {})).keptBytes > 0, 'kept files survive offline'));
  await call('keepLocal', { bucket: `${STEM}plainoffline`, prefix: '', isKept: false });

  await call('removeMember', { member: members[1]?.memberId ?? '', force: true });
  await http('GET', '/readyz');
  await useFeatures('hidden', (_, workingCopy) =>
    assert.deepEqual(
      pathsWith(STEM).filter((path) => join(anna.dataDir, path) !== workingCopy),
      [],
    ),
  );
  assert.equal(await anna.stop(), 0);
  assert.deepEqual(pathsWith(STEM, words), [], 'no plaintext may remain after shutdown');
  assert.ok(!anna.log().includes(words));
});
