// @tier ci
// @needs history
/** A team of real members, half of which run 0.11. Each step runs in both directions. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cp, readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { BatchResult, CommentThread, Mirror } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideReleasedLauncher } from '../../provide/release.ts';
import {
  otherPlace,
  removeDir,
  type RunningMember,
  soon,
  startMember,
  temporaryDir,
} from '../harness/member-harness.ts';
import { allSeeAll, answered, copyAt, writeToAll } from '../harness/team-steps.ts';

const BATCH_KEYS = 100;
const DELETED_KEYS = 80;
const NOTES = '/v1/buckets/notes/keys';

async function send(member: RunningMember, method: string, path: string, body?: unknown) {
  const answer = await answered(() =>
    member.ask(method, path, body === undefined ? {} : { body: JSON.stringify(body) }),
  );
  assert.ok([200, 201].includes(answer.status), `${method} ${path}: ${answer.text}`);
  return answer.json();
}

/** Writes a batch at one member, and deletes enough of it that the other member narrows its list. */
async function batchAndList(writer: RunningMember, reader: RunningMember, bucket: string): Promise<void> {
  const path = `/v1/buckets/${bucket}`;
  const keys = Array.from({ length: BATCH_KEYS }, (_, index) => `k${100 + index}`);
  await soon(async () => {
    const puts = keys.map((key) => ({ key, value: key, writeId: key }));
    const written: BatchResult = await send(writer, 'POST', `${path}/batch?w=all`, { puts });
    assert.deepEqual(
      written.puts.filter((item) => 'code' in item),
      [],
    );
  });
  const read: BatchResult = await send(reader, 'POST', `${path}/batch?r=all`, { gets: keys });
  assert.deepEqual(
    read.gets.map((item) => ('code' in item ? item.code : item.siblings.map(({ value }) => value))),
    keys.map((key) => [key]),
  );
  const deletes = read.gets
    .slice(0, DELETED_KEYS)
    .map((item) => 'context' in item && { key: item.key, context: item.context });
  await send(writer, 'POST', `${path}/batch?w=all`, { deletes });
  await soon(async () => {
    const page: { keys: { key: string }[] } = await send(reader, 'GET', `${path}/keys`);
    assert.deepEqual(
      page.keys.map(({ key }) => key),
      keys.slice(DELETED_KEYS),
    );
  });
}

/** One member comments on a large file, and the other moves it and replies. */
async function commentAndMove(writer: RunningMember, mover: RunningMember, key: string): Promise<void> {
  const body = randomBytes(2_500_000);
  await writeToAll(writer, `${NOTES}/${key}`, { body });
  const question = { text: 'Final?', quote: 'draft', quotePrefix: 'First ' };
  const { id } = await send(writer, 'POST', `${NOTES}/${key}/comments`, question);
  const moved = `moved-${key}`;
  await send(mover, 'POST', '/v1/move', { from: { bucket: 'notes', key }, to: { bucket: 'notes', key: moved } });
  await soon(() => send(mover, 'POST', `${NOTES}/${moved}/comments`, { text: 'Yes', replyTo: id, writeId: 'reply' }));
  for (const member of [writer, mover])
    await soon(async () => {
      assert.ok((await member.ask('GET', `${NOTES}/${moved}`)).bytes.equals(body));
      assert.equal((await member.ask('GET', `${NOTES}/${key}`)).status, 404);
      const { comments }: CommentThread = await send(member, 'GET', `${NOTES}/${moved}/comments`);
      assert.deepEqual(
        comments.map(({ text }) => text),
        ['Final?', 'Yes'],
      );
    });
}

/** A member deletes a folder with a used image. Another mirrors it, and a member of 0.11 restores it. */
async function deleteMirrored(deleter: RunningMember, mirroring: RunningMember, old: RunningMember, dir: string) {
  const write = (path: string, type: string, body: string) =>
    writeToAll(old, path, { body, headers: { 'content-type': type } });
  const reason = async () => {
    const { mirrors }: { mirrors: Mirror[] } = await send(mirroring, 'GET', '/v1/mirrors');
    return mirrors[0]?.question?.reason;
  };
  await send(old, 'PUT', '/v1/buckets/plans', { n: 'all', w: 2, merging: 'auto' });
  await write('/v1/buckets/plans/keys/Roof.md', 'text/markdown', 'Roof');
  await write('/v1/buckets/plans/keys/roof.png', 'image/png', 'image');
  await write(`${NOTES}/Offer.md`, 'text/markdown', '![](/plans/roof.png)');
  await send(mirroring, 'PUT', '/v1/buckets/plans/mirror', { dir });
  await send(deleter, 'POST', '/v1/deletions', { items: [{ bucket: 'plans', key: '', folder: true }] });
  await soon(async () =>
    assert.deepEqual([await reason(), await readdir(dir)], ['folder-deleted', ['.ringleaf-mirror']]),
  );
  await soon(async () => assert.equal((await old.ask('GET', `${NOTES}/roof.png`)).text, 'image'));
  await writeFile(join(dir, 'Private.md'), 'private');
  await send(old, 'POST', '/v1/buckets/plans/keys/Roof.md/undelete');
  await soon(async () => assert.equal(await reason(), 'new-files'));
  assert.equal((await old.ask('GET', '/v1/buckets/plans/keys/Private.md')).status, 404);
}

/** Both releases merge the same siblings, and must agree on the result. */
async function addApart(one: RunningMember, other: RunningMember): Promise<void> {
  const path = `${NOTES}/Roof`;
  const write = (member: RunningMember, row: object, context?: string) => {
    const headers = { 'content-type': 'application/json', 'x-causal-context': context };
    return writeToAll(member, path, { body: JSON.stringify(row), headers });
  };
  const context = String((await write(one, { tiles: 1, note: '' })).headers['x-causal-context']);
  await write(one, { tiles: 2, note: '' }, context);
  await write(other, { tiles: 1, note: 'wet' }, context);
  for (const member of [one, other])
    await soon(async () => assert.deepEqual(await send(member, 'GET', path), { tiles: 2, note: 'wet' }));
}

test('MB-198 QP-128 members of this release and of 0.11 work as one team', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const released = await provideReleasedLauncher();
  const running = new Map<string, RunningMember>();
  const places = new Map<string, readonly string[]>();
  const at = (name: string): RunningMember => running.get(name) ?? assert.fail(`${name} is not running`);
  const start = async (name: string, ...args: string[]): Promise<void> => {
    const place = places.get(name) ?? (await otherPlace());
    places.set(name, place);
    const launcher = name.startsWith('old') ? released : undefined;
    running.set(name, await startMember(join(dir, name), name, [...place, ...args], launcher));
  };
  const stop = async (name: string): Promise<void> => {
    await at(name).stop();
    running.delete(name);
  };
  const invite = async (by: string, name: string): Promise<void> => {
    await start(name, '--join', (await send(at(by), 'POST', '/v1/invites')).invite);
    await allSeeAll([...running.values()]);
  };
  t.after(() => Promise.all([...running.values()].map((member) => member.kill())).then(() => removeDir(dir)));

  await start('old1', '--create-team', 'Test', '--partitions', '16');
  await send(at('old1'), 'PUT', '/v1/buckets/notes', { n: 'all', w: 2, merging: 'auto' });
  await writeToAll(at('old1'), `${NOTES}/first`, { body: 'first' });
  await invite('old1', 'new1');
  assert.equal(await copyAt(at('new1'), at('new1').memberId, `${NOTES}/first`), 1);

  // The only peer of each restored folder runs the other release, and has no hint of the write that the folder lacks.
  for (const [name, peer] of [
    ['old1', 'new1'],
    ['new1', 'old1'],
  ] as const) {
    const [folder, backup, missed] = [join(dir, name), join(dir, 'backup'), `${NOTES}/missed-by-${name}`];
    await stop(name);
    await cp(folder, backup, { recursive: true, filter: (path) => !path.endsWith('.sock') });
    await start(name);
    await allSeeAll([...running.values()]);
    await writeToAll(at(peer), missed, { body: 'missed' });
    await stop(name);
    await removeDir(folder);
    await rename(backup, folder);
    await start(name);
    await allSeeAll([...running.values()]);
    await soon(async () => assert.equal(await copyAt(at(peer), at(name).memberId, missed), 1));
    await writeToAll(at(name), `${NOTES}/after-${name}`, { body: 'after' });
  }

  await invite('new1', 'old2');
  await invite('old2', 'new2');
  for (const name of ['old2', 'new2'])
    assert.equal(await copyAt(at(name), at(name).memberId, `${NOTES}/first`), 1, name);

  // With four members and three copies, some requests are forwarded.
  for (const [one, other] of [
    ['old1', 'new2'],
    ['new1', 'old2'],
  ] as const) {
    await batchAndList(at(one), at(other), `of-${one}`);
    await commentAndMove(at(one), at(other), `${one}.bin`);
    await send(at(one), 'POST', '/v1/repair');
  }
  await addApart(at('new1'), at('old2'));
  await deleteMirrored(at('new1'), at('new2'), at('old1'), join(dir, 'mirror'));
  for (const [name, member] of running) {
    const { text } = await member.ask('GET', '/metrics');
    assert.match(text, /^ringleaf_events_total\{.*kind="liveness"/m, name);
    assert.doesNotMatch(text, /^ringleaf_events_total\{.*kind="rejected"/m, name);
  }
});
