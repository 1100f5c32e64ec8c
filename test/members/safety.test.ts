/** What the window says about closing, and about the devices that are offline. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { PARTS_BUCKET } from '../../p2p/buckets.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const note = { bucket: 'notes', key: 'Plan', contentType: 'text/markdown', encoding: 'utf8', value: 'Roof' } as const;

const safetyOf = async (device: Device) => (await device.call('status', {})).safety;

function becomes(team: VirtualTeam, device: Device, verdict: string): Promise<void> {
  return team.until(async () => assert.equal((await safetyOf(device)).verdict, verdict), MINUTE_MS);
}

async function staysUnsafe(team: VirtualTeam, device: Device): Promise<void> {
  for (let look = 0; look < 30; look += 1) {
    assert.equal((await safetyOf(device)).isSafe, false);
    await team.pass(look * 200);
  }
}

async function stopAndNotice(team: VirtualTeam, device: Device, witness: Device): Promise<void> {
  await device.stop();
  await team.until(async () => assert.equal((await seenBy(witness, device)).liveness, 'down'));
}

async function seenBy(witness: Device, { name }: Device) {
  return (await witness.call('members', {})).find((member) => member.name === name)!;
}

test('HH-32 with one of three devices off, a write on both other disks is safe, also after a restart', async (t) => {
  const { team, ada, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await stopAndNotice(team, cleo, ada);
  await ada.call('put', note);
  await becomes(team, ada, 'covered');
  const { safety, closing } = await ada.call('status', {});
  assert.deepEqual([safety.isSafe, safety.words], [true, 'Safe to close']);
  assert.match(safety.detail, /cleo will sync/);
  assert.deepEqual([closing.verdict, closing.isSafe, closing.unconfirmed > 0], ['waiting', false, true]);

  await ada.crash();
  await ada.start();
  await becomes(team, ada, 'covered');
  const { verdict, inherited } = (await ada.call('status', {})).closing;
  assert.deepEqual([verdict, inherited > 0], ['waiting', true]);
});

// @tier ci, portable
test('HH-32 a write is not safe before it has met the w of its bucket', async (t) => {
  const { team, ada, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('setBucket', { bucket: note.bucket, w: 'all' });
  await stopAndNotice(team, cleo, ada);
  await ada.call('put', { ...note, w: 'any' });
  await staysUnsafe(team, ada);
  await cleo.start();
  await becomes(team, ada, 'safe');
});

// @tier ci, portable
test('HH-33 after a restart, hints are not safe until another machine confirms them', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await stopAndNotice(team, cleo, ada);
  await ada.call('put', note);
  await becomes(team, ada, 'covered');
  for (const device of [ada, ben]) await device.stop();
  await ada.start();
  await staysUnsafe(team, ada);
  await ben.start();
  await becomes(team, ada, 'covered');
});

// @tier ci, portable
test('HH-33 after a restart, a fallback has the hints of a teammate confirmed while their owner is off', async (t) => {
  const { team, ada, ben, cleo, dan } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  await stopAndNotice(team, dan, ada);
  const { engine } = ada.member.backend.activeSession;
  const keys = Array.from({ length: 100 }, (_, at) => `Note ${at}`);
  const key = keys.find((one) => engine.ownersOf(note.bucket, one).every((id) => engine.nameOf(id) !== 'ben'))!;
  await ada.call('put', { ...note, key, sloppy: true });
  await becomes(team, ben, 'covered');
  for (const device of [ben, ada, cleo]) await device.stop();
  await ben.start();
  await staysUnsafe(team, ben);
  for (const device of [ada, cleo]) await device.start();
  await becomes(team, ben, 'covered');
});

// @tier ci, portable
test('HH-33 after a restart, the file parts of a teammate are not safe until they are confirmed', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const { uploads } = ben.member.backend.activeSession.files;
  await team.run(uploads.store({ ...note, contentType: 'application/pdf' }, Readable.from([randomBytes(1_100_000)])));
  await team.pass(MINUTE_MS);
  assert.ok((await ada.store.buckets()).includes(PARTS_BUCKET));
  for (const device of [ada, ben]) await device.stop();
  await ada.start();
  await staysUnsafe(team, ada);
  await ben.start();
  await becomes(team, ada, 'safe');
});

// @tier ci, portable
test('HH-33 a write that a crash left without a hint is not safe', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await team.pass(MINUTE_MS);
  await stopAndNotice(team, ben, ada);
  await ada.call('put', { ...note, w: 'any' });
  const target = (await seenBy(ada, ben)).memberId;
  const hints = await ada.store.hints({ target, afterId: undefined, limit: 100, bytesMax: 1e6 });
  await ada.store.commit(hints.map(({ ref, object }) => ({ kind: 'hint-done', target, ref, object })));
  await ada.crash();
  await ada.start();
  await staysUnsafe(team, ada);
  await ben.start();
  await becomes(team, ada, 'safe');
});

test('HH-34 a device that was safe when it stopped, without hints or files, is safe on its own', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('put', note);
  await becomes(team, ada, 'safe');
  for (const device of [ada, ben]) await device.stop();
  await ada.start();
  await becomes(team, ada, 'safe');
});

// @tier ci, portable
test('HH-35 a folder with one copy is not safe, and is named', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket: note.bucket, n: 1, r: 1, w: 1 });
  for (let at = 0; at < 8; at += 1) await ada.call('put', { ...note, key: `Note ${at}` });
  assert.equal((await safetyOf(ada)).verdict, 'one-copy');
  assert.match((await safetyOf(ada)).detail, /notes/);

  await stopAndNotice(team, ben, ada);
  await ada.call('setBucket', { bucket: note.bucket, n: 3 });
  await staysUnsafe(team, ada);
  await ben.start();
  await becomes(team, ada, 'safe');
});

// @tier ci, portable
test('HH-35 a folder with one copy counts only on the devices that hold its keys', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket: note.bucket, n: 1, r: 1, w: 1 });
  await team.pass(10_000);
  for (const device of [ada, ben]) await becomes(team, device, 'safe');

  const { engine } = ada.member.backend.activeSession;
  const [holder, other] = engine.nameOf(engine.ownersOf(note.bucket, note.key)[0]!) === 'ada' ? [ada, ben] : [ben, ada];
  await other.call('put', note);
  assert.equal((await safetyOf(holder)).verdict, 'one-copy');
  await becomes(team, other, 'safe');
  await holder.crash();
  await holder.start();
  await staysUnsafe(team, holder);
  assert.equal((await safetyOf(holder)).verdict, 'one-copy');
});

// @tier ci, portable
test('"last seen" outlasts a restart of the witness', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await team.pass(10 * MINUTE_MS);
  await cleo.crash();
  const goneMs = team.clock.wallMs();
  const assertTrue = async (witness: Device): Promise<void> => {
    const { lastHeardMs } = await seenBy(witness, cleo);
    const errorMs = team.clock.wallMs() - (lastHeardMs ?? Infinity) - goneMs;
    assert.ok(Math.abs(errorMs) < 10_000, `"last seen" is off by ${errorMs} ms`);
  };
  await team.pass(4 * MINUTE_MS);
  await ada.stop();
  await ada.start();
  await assertTrue(ada);
  await ben.crash();
  await ben.start();
  for (const waitMs of [0, 10_000, 2 * MINUTE_MS]) {
    await team.pass(waitMs);
    for (const witness of [ada, ben]) await assertTrue(witness);
  }
});

test('"last seen" is not moved by the sleep of the witness', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ben.crash();
  team.clock.jump(8 * HOUR_MS);
  await team.pass(MINUTE_MS);
  assert.ok(((await seenBy(ada, ben)).lastHeardMs ?? 0) > 8 * HOUR_MS);
});

// @tier ci, portable
test('"last seen" includes what teammates saw while the witness was off', async (t) => {
  const { team, ada, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.stop();
  await team.pass(20 * MINUTE_MS);
  await cleo.crash();
  await team.pass(10 * MINUTE_MS);
  await ada.start();
  await team.pass(2 * MINUTE_MS);
  assert.equal(Math.round(((await seenBy(ada, cleo)).lastHeardMs ?? 0) / MINUTE_MS), 12);
});
