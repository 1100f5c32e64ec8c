/** Two real members find the words in documents. */
import assert from 'node:assert/strict';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { SearchPage } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { pdfWith, wordWith, zipWith } from '../../unit/main/exchange/file-text/documents.ts';
import { samePlace, soon, startMember, type RunningMember } from '../harness/member-harness.ts';
import { useSharedTeam } from '../harness/shared-team.ts';
import { answered, writeToAll } from '../harness/team-steps.ts';

const members = useSharedTeam();

const ada = (): RunningMember => members[0] ?? assert.fail();
const ben = (): RunningMember => members[1] ?? assert.fail();
const pathOf = (key: string): string => `/v1/buckets/manuals/keys/${key}`;

async function contextOf(key: string): Promise<Record<string, string | undefined>> {
  const { headers } = await answered(() => ada().ask('GET', pathOf(key)));
  return { 'x-causal-context': headers['x-causal-context']?.toString() };
}

async function write(key: string, body: Uint8Array): Promise<void> {
  const headers = { 'content-type': 'application/octet-stream', ...(await contextOf(key)) };
  await writeToAll(ada(), pathOf(key), { headers, body });
}

function finds(member: RunningMember, word: string, lines: readonly string[]): Promise<void> {
  return soon(async () => {
    const { hits, complete } = (await member.ask('GET', `/v1/search?q=${word}`)).json() as SearchPage;
    assert.deepEqual(hits.map(({ key, where, snippet }) => `${key} ${where} ${snippet}`).sort(), lines);
    assert.equal(complete, true);
  });
}

test('every member finds the words of a PDF and a Word file, until they are replaced', TIMEOUT, async () => {
  await write('a.pdf', pdfWith(['Title', 'Check the counterweight']));
  await write('b.docx', wordWith('<w:p><w:t>Oil the counterweight</w:t></w:p>'));
  for (const member of members)
    await finds(member, 'counterweight', ['a.pdf text Check the counterweight', 'b.docx text Oil the counterweight']);
  await write('a.pdf', pdfWith(['Check the rope']));
  await finds(ben(), 'rope', ['a.pdf text Check the rope']);
  await finds(ben(), 'counterweight', ['b.docx text Oil the counterweight']);
});

// @tier full
test('the text of a large file is stored beside its parts, and goes with them', TIMEOUT, async () => {
  // The text is large enough to be kept in a file of its own, like a part.
  const pages = ['Grease the flywheel', ...Array.from({ length: 1_500 }, () => 'and so on '.repeat(10))];
  const partFiles = async (): Promise<number> =>
    (await readdir(join(ben().dataDir, 'store', 'parts'), { recursive: true, withFileTypes: true })).filter((entry) =>
      entry.isFile(),
    ).length;
  await write('large.pdf', pdfWith(pages, 1_500_000));
  // Ben's own turn to extract would come minutes later.
  await finds(ben(), 'flywheel', ['large.pdf text Grease the flywheel']);

  const { dataDir } = ben();
  const place = samePlace(ben());
  await ben().kill();
  await rm(join(dataDir, 'search'), { recursive: true });
  members[1] = await startMember(dataDir, 'm2', place);
  await finds(ben(), 'flywheel', ['large.pdf text Grease the flywheel']);

  assert.ok((await partFiles()) > 0);
  const headers = await contextOf('large.pdf');
  assert.equal((await answered(() => ada().ask('DELETE', pathOf('large.pdf'), { headers }))).status, 200);
  await finds(ben(), 'flywheel', []);
  await soon(async () => assert.equal((await ada().ask('DELETE', '/v1/trash')).status, 200));
  await soon(async () => assert.equal(await partFiles(), 0));
});

// @tier ci
test('a Word file is imported as a note', TIMEOUT, async () => {
  const namespace = 'http://schemas.openxmlformats.org/wordprocessingml/2006/main';
  const content = '<w:body><w:p><w:r><w:t>Grease the spindle</w:t></w:r></w:p></w:body>';
  const body = zipWith({
    '[Content_Types].xml': '<Types/>',
    'word/document.xml': `<w:document xmlns:w="${namespace}">${content}</w:document>`,
  });
  await answered(() => ada().ask('POST', '/v1/buckets/word-import/import', { body }));
  await soon(async () => {
    const { hits } = (await ada().ask('GET', '/v1/search?q=spindle&bucket=word-import')).json() as SearchPage;
    assert.match(hits[0]?.key ?? '', /\.md$/);
  });
});
