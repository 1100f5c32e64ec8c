// @tier ci
/** Four people review a note through the command line. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { CommentThread } from '../../../main/contract/index.ts';
import { execCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { removeDir, soon, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import { allSeeAll } from '../harness/team-steps.ts';

const ringleaf = async ({ dataDir }: ServingMember, ...args: string[]) =>
  (await execCommand(dataDir, args)).stdout.trim();

/** Each comment's text, its quote, the position of the comment that it replies to, and its resolver. */
async function threadOn(member: ServingMember, key: string) {
  const { comments }: CommentThread = (await member.ask('GET', `/v1/buckets/lab/keys/${key}/comments`)).json();
  const ids = comments.map(({ id }) => id);
  return comments.map(({ text, quote, replyTo, resolved }) => [
    text,
    quote,
    replyTo && ids.indexOf(replyTo),
    resolved?.by,
  ]);
}

test('an offline reply reopens a resolved thread, across a rename', async (t) => {
  const dir = await temporaryDir();
  const running: ServingMember[] = [];
  t.after(async () => {
    await Promise.all(running.map((member) => member.kill()));
    await removeDir(dir);
  });
  const start = async (name: string, args: string[] = []) => {
    running.push(await startLocalMember(join(dir, name), name, args));
    return running.at(-1)!;
  };
  const founder = await start('ada', ['--create-team', 'Lab', '--partitions', '8']);
  for (const name of ['ben', 'cleo', 'dan'])
    await start(name, ['--join', (await founder.ask('POST', '/v1/invites')).json().invite]);
  await allSeeAll(running);
  const first = [...running];
  const expectAll = async (members: readonly ServingMember[], key: string, thread: unknown): Promise<void> => {
    for (const member of members) await soon(async () => assert.deepEqual(await threadOn(member, key), thread));
  };
  await founder.ask('PUT', '/v1/buckets/lab', { body: JSON.stringify({ n: 'all', w: 2, merging: 'auto' }) });
  await ringleaf(founder, 'put', 'lab', 'PCR.md', 'Anneal at 55 °C');
  const question = await ringleaf(founder, 'comment', 'lab', 'PCR.md', 'Too low?', '--quote', '55 °C');
  await expectAll(first, 'PCR.md', [['Too low?', '55 °C', undefined, undefined]]);
  for (const member of first) await member.kill();

  const offline = await start('ben');
  const reply = await ringleaf(offline, 'comment', 'lab', 'PCR.md', 'Yes', '--reply-to', question);
  await offline.kill();

  const [ada, cleo, dan] = [await start('ada'), await start('cleo'), await start('dan')];
  await soon(async () => void (await ringleaf(ada, 'mv', 'lab', 'PCR.md', 'lab', 'Protocol.md')));
  assert.equal(await ringleaf(cleo, 'resolve-comment', question), `resolved ${question}`);
  await soon(async () =>
    assert.equal((await dan.ask('PUT', `/v1/comments/${question}`, { body: '{"text":"Low?"}' })).status, 200),
  );
  await expectAll([ada, cleo], 'Protocol.md', [['Low?', '55 °C', undefined, 'cleo']]);

  const ben = await start('ben');
  await soon(async () =>
    assert.equal((await dan.ask('PUT', `/v1/comments/${reply}`, { body: '{"text":"Use 58"}' })).status, 200),
  );
  await expectAll([ada, ben, cleo, dan], 'Protocol.md', [
    ['Low?', '55 °C', undefined, undefined],
    ['Use 58', undefined, 0, undefined],
  ]);
  await ringleaf(cleo, 'resolve-comment', reply);
  await soon(async () =>
    assert.equal(
      await ringleaf(cleo, 'comments', 'lab', 'Protocol.md'),
      await ringleaf(dan, 'comments', 'lab', 'Protocol.md'),
    ),
  );
});
