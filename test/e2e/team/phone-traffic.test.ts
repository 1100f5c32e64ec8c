// @tier ci
// @needs browser
/** A phone on plain HTTP: what its network carries, and what becomes of a key that an earlier release sent openly. */
import assert from 'node:assert/strict';
import { hash, randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, newContext, phoneContext } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { isWebSocket, leaksIn, replay, startRecorder } from '../harness/recording.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(1);

const MARKDOWN = { 'content-type': 'text/markdown' };
const WORDS = {
  folder: 'Quinceorchard',
  title: 'Graftingplan',
  content: 'Rootstockorder',
  'file name': 'Pricelist',
  'file content': 'Wholesaleprices',
};
const ADDED = { edit: 'Medlarcuttings', 'photo name': 'Cankerbranch', 'photo content': 'Photographedbark' };
const NOTE = `/v1/buckets/${WORDS.folder}/keys/${WORDS.title}`;
const PHOTO = `/v1/buckets/${WORDS.folder}/keys/${ADDED['photo name']}.png`;
const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

/** A file that is stored in several parts, like a real photo, and has `word` at its end. */
const imageWith = (word: string): Buffer => Buffer.concat([PIXEL, randomBytes(1_200_000), Buffer.from(word)]);

const row = (page: Page, name: string) => page.getByTestId('key-row').filter({ hasText: name });

async function addPhone(name: string): Promise<URL> {
  const answer = await stage.member().ask('POST', '/v1/phones', { body: JSON.stringify({ name }) });
  return new URL(answer.json().url);
}

async function typeAfter(page: Page, line: string, text: string): Promise<void> {
  await page.getByTestId('editor-text').getByText(line).click();
  await page.keyboard.press('End');
  await page.keyboard.type(text);
}

/** A code or key as text and as bytes, and the hash that stands for it. */
function formsOf(name: string, secret: string): Record<string, string | Buffer> {
  return {
    [name]: secret,
    [`${name} as bytes`]: Buffer.from(secret, 'base64url'),
    [`${name}’s hash`]: hash('sha256', secret, 'buffer'),
    [`${name}’s hash in hex`]: hash('sha256', secret),
  };
}

test('a recording of a phone reveals nothing, and its replay achieves nothing', TIMEOUT, async (t) => {
  const member = stage.member();
  const file = imageWith(WORDS['file content']);
  await writeToAll(member, NOTE, { headers: MARKDOWN, body: WORDS.content });
  await writeToAll(member, `/v1/buckets/${WORDS.folder}/keys/${WORDS['file name']}.png`, {
    headers: { 'content-type': 'image/png' },
    body: file,
  });
  const link = await addPhone('Recorded phone');
  const port = Number(link.port);
  const { proxy, connections } = await startRecorder(t, port);
  const context = await phoneContext(stage.browser, { proxy });
  t.after(() => context.close());
  const page = await context.newPage();

  await page.goto(link.href);
  await row(page, WORDS.title).tap();
  await page.getByTestId('editor-text').getByText(WORDS.content).waitFor();
  await page.reload();
  await typeAfter(page, WORDS.content, ` ${ADDED.edit}`);
  await soon(async () => assert.equal((await member.ask('GET', NOTE)).text, `${WORDS.content} ${ADDED.edit}`));
  await page.getByRole('link', { name: 'Back to list' }).tap();
  const photo = imageWith(ADDED['photo content']);
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('take-photo').tap()]);
  await chooser.setFiles({ name: `${ADDED['photo name']}.png`, mimeType: 'image/png', buffer: photo });
  await soon(async () => assert.ok((await member.ask('GET', PHOTO)).bytes.equals(photo)));
  await row(page, WORDS['file name']).tap();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('save-file').tap()]);
  assert.ok((await readFile(await download.path())).equals(file));

  const hashes = await readFile(join(member.dataDir, 'phones.json'), 'utf8');
  const stored = JSON.stringify(await context.storageState()).match(/[\w-]{43,}/g) ?? [];
  const key = stored.find((one) => hashes.includes(hash('sha256', one))) ?? assert.fail('the phone has no key');
  await page.close();
  const secrets = { ...WORDS, ...ADDED, ...formsOf('code', link.hash.replace('#phone=', '')), ...formsOf('key', key) };

  await t.test('the recording has no key, name or content', () => assert.deepEqual(leaksIn(connections, secrets), []));

  await t.test('the replay reads nothing and changes nothing', async () => {
    const state = async () => ({
      phones: (await member.ask('GET', '/v1/phones')).json().phones,
      keys: (await member.ask('GET', `/v1/buckets/${WORDS.folder}/keys`)).json().keys,
    });
    const seen = String((await member.ask('GET', PHOTO)).headers['x-causal-context']);
    await member.ask('DELETE', PHOTO, { headers: { 'x-causal-context': seen } });
    assert.equal((await member.ask('GET', PHOTO)).status, 404);
    await soon(async () => assert.equal((await state()).phones[0].isHere, false));
    const before = await state();
    const replayed = connections.map((connection) => replay(t, port, connection));
    const leaks = () =>
      leaksIn(
        replayed.map(({ received }) => ({ sent: [], received })),
        secrets,
      );
    await soon(async () => assert.ok(replayed.every(({ isClosed }) => isClosed) || leaks().length > 0));
    assert.deepEqual(leaks(), []);
    const sockets = replayed.filter(({ sent }) => isWebSocket(sent));
    assert.ok(sockets.length >= 3, 'the pairing, the first page and the reload each have a socket');
    for (const { received } of sockets)
      assert.match(String(Buffer.concat(received)), /^HTTP\/1.1 101.*have access\.$/s);
    assert.deepEqual(await state(), before);
  });

  await t.test('the same search finds every word in the traffic of a window with a token', async (t) => {
    const recorder = await startRecorder(t, member.port);
    const plain = await newContext(stage.browser, { proxy: recorder.proxy });
    t.after(() => plain.close());
    const desk = await plain.newPage();
    await desk.goto(`${member.url}/?token=${member.token}#/keys/${WORDS.folder}/${WORDS.title}`);
    await typeAfter(desk, WORDS.content, ' Unmasked');
    await row(desk, WORDS['file name']).click();
    await desk.getByTestId('file-preview').locator('img').waitFor();
    const sentOnly = recorder.connections.map(({ sent }) => ({ sent, received: [] }));
    assert.deepEqual(leaksIn(recorder.connections, WORDS), Object.keys(WORDS));
    assert.deepEqual(leaksIn(sentOnly, { folder: WORDS.folder }), ['folder']);
  });
});

test('a phone of an earlier release asks for a new code, and keeps its draft', TIMEOUT, async (t) => {
  const path = '/v1/buckets/Shed/keys/Tools';
  await writeToAll(stage.member(), path, { headers: MARKDOWN, body: 'Spade' });
  const context = await phoneContext(stage.browser);
  t.after(() => context.close());
  const page = await context.newPage();
  await page.goto((await addPhone('Old phone')).href);
  await page.getByTestId('nav-keys').waitFor();
  await goTo(page, '#/keys/Shed/Tools');
  await page.getByTestId('editor-text').getByText('Spade').waitFor();

  await stage.member().stop();
  await typeAfter(page, 'Spade', ' and rake');
  const file = join(stage.member().dataDir, 'phones.json');
  await writeFile(file, JSON.stringify({ ...JSON.parse(await readFile(file, 'utf8')), version: 2 }));
  await stage.startAgain(0);
  await page.getByTestId('not-let-in').waitFor();
  await assertAccessible(page, 'a phone without access');
  await screenshotThemes(page, 'phone-locked-out');

  const desk = await stage.open('#/team');
  const rows = desk.page.getByTestId('phone').filter({ hasText: 'Old phone' });
  await rows.getByText('Needs a new QR code').waitFor();
  await assertAccessible(desk.page, 'a phone that needs a new code');
  await screenshotThemes(desk.page, 'phone-needs-code');

  await page.goto((await addPhone('Old phone')).href);
  await page.getByTestId('nav-keys').waitFor();
  await goTo(page, '#/keys/Shed/Tools');
  await page.getByRole('button', { name: 'Save', exact: true }).tap();
  await soon(async () => assert.equal((await stage.member().ask('GET', path)).text, 'Spade and rake'));
  await rows.getByText('Online').waitFor();
  assert.equal(await rows.count(), 1, 'the new key must replace the old row');
  await close(desk);
});
