/** Tests links, tags and titles on real members, over HTTP and from the command line. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyLinks, TitlePage } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { runCommand } from '../harness/commands.ts';
import { soon, type RunningMember } from '../harness/member-harness.ts';
import { useSharedTeam } from '../harness/shared-team.ts';
import { answered, writeToAll } from '../harness/team-steps.ts';

const members = useSharedTeam();

const ada = (): RunningMember => members[0] ?? assert.fail();
const pathOf = (bucket: string, key: string): string => `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;
const write = (bucket: string, key: string, body: string, type = 'text/markdown') =>
  writeToAll(ada(), pathOf(bucket, key), { headers: { 'content-type': type }, body });
const read = async <T>(path: string): Promise<T> => JSON.parse((await answered(() => ada().ask('GET', path))).text);
const cli = (...words: readonly string[]) => runCommand(ada().dataDir, words);

async function remove(path: string): Promise<void> {
  const context = String((await answered(() => ada().ask('GET', path))).headers['x-causal-context']);
  await answered(() => ada().ask('DELETE', `${path}?w=all`, { headers: { 'x-causal-context': context } }));
}

test('links, tags and titles answer over HTTP and as commands', TIMEOUT, async () => {
  await write('shed', 'a/Tools.md', '---\naliases: [Toolbox]\n---\n#wood/oak [[Links]]');
  await write('shed', 'Links.md', '[[toolbox#Saws|saws]] ![[Budget]] <https://example.org> #Wood');
  const tools = { bucket: 'shed', key: 'a/Tools.md' };
  await soon(async () =>
    assert.deepEqual(await read(`${pathOf('shed', 'Links.md')}/links`), {
      links: [
        { target: 'toolbox#Saws', embed: false, to: tools },
        { target: 'Budget', embed: true, to: null },
      ],
      backlinks: [tools],
      tags: ['Wood'],
      complete: true,
    }),
  );
  assert.equal((await ada().ask('GET', `${pathOf('shed', 'Budget')}/links`)).status, 404);
  assert.equal((await ada().ask('GET', '/v1/titles?after=x')).status, 400);
  const first = await read<TitlePage>('/v1/tags/wood?bucket=shed&limit=1');
  const second = await read<TitlePage>(`/v1/tags/wood?bucket=shed&after=${first.next}`);
  assert.deepEqual(
    [...first.keys, ...second.keys].map(({ key }) => key),
    ['Links.md', 'a/Tools.md'],
  );
  assert.equal(first.partial, undefined);
  assert.match(
    (await cli('links', 'shed', 'Links.md')).stdout,
    /embed +Budget +\(missing\)\nbacklink +shed +a\/Tools\.md/,
  );
  assert.match((await cli('tags')).stdout, /Wood +1\nwood\/oak +1/);
  assert.match((await cli('tags', '#wood/oak')).stdout, /\nshed +a\/Tools\.md .*\n$/);
  assert.match((await cli('titles', 'shed')).stdout, /Links\.md.*\n.*a\/Tools\.md/);
});

test('a full path finds a key that only another device holds', TIMEOUT, async () => {
  await answered(() => ada().ask('PUT', '/v1/buckets/spread', { body: '{"n": 1, "r": 1, "w": 1}' }));
  const keys = Array.from({ length: 16 }, (_, at) => `part ${at}`);
  for (const key of keys) await write('spread', key, 'text');
  await write('spread', 'all', keys.map((key) => `[[${key}]]`).join(' '));
  const { links } = await read<KeyLinks>(`${pathOf('spread', 'all')}/links`);
  assert.deepEqual(
    links.map(({ to }) => to?.key),
    keys,
  );
  const titles = await read<TitlePage>('/v1/titles?bucket=spread');
  assert.deepEqual([titles.keys.length, titles.partial], [keys.length + 1, undefined]);
});

test('undeleting a note restores a picture that it names by its title', TIMEOUT, async () => {
  await write('trash', 'Attachments/green.png', 'green', 'image/png');
  await write('trash', 'notes/Door.md', '![[Green.png|40]]');
  for (const key of ['notes/Door.md', 'Attachments/green.png']) await remove(pathOf('trash', key));
  const answer = await answered(() => ada().ask('POST', `${pathOf('trash', 'notes/Door.md')}/undelete`));
  assert.match(answer.text, /Attachments\/green\.png/);
});
