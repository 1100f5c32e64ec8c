// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests full-text search, and locating unavailable records, in Chromium. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { LAUNCHER } from '../../cluster/harness/member-harness.ts';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { PEOPLE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

async function write(path: string, body: string, contentType = 'text/markdown'): Promise<void> {
  await writeToAll(stage.member(), `/v1/buckets/${path}`, { headers: { 'content-type': contentType }, body });
}

test('any word finds a record and shows its line', TIMEOUT, async () => {
  for (let at = 0; at < 14; at += 1) await write(`folder-${at}/keys/first`, 'Nothing to see');
  await write('folder-last/keys/M%C3%BCllabfuhr.md', '# Bins\nYellow bin: 24 December, number KD-5521\n');
  await write('tools/keys/INV-006', '{"Name": "Stereo microscope", "Room": "B12"}', 'application/json');
  const sought = [
    ['mull', 'Müllabfuhr', 'Bins'],
    ['5521', 'Müllabfuhr', 'Yellow bin'],
    ['micro b12', 'INV-006', 'Name: Stereo microscope'],
  ] as const;
  for (const [words, key] of sought) {
    await soon(async () =>
      assert.ok((await stage.member().ask('GET', `/v1/search?q=${encodeURIComponent(words)}`)).text.includes(key)),
    );
  }
  const opened = await stage.open();
  const { page } = opened;
  await page.keyboard.press('Control+k');
  for (const [words, key, line] of sought) {
    await page.getByTestId('palette-input').fill(words);
    await page.getByTestId('palette-item').first().filter({ hasText: key }).filter({ hasText: line }).waitFor();
  }
  await screenshotThemes(page, 'found');
  await assertAccessible(page, 'search results');
  await page.keyboard.press('Enter');
  await page
    .getByTestId('editor')
    .getByText('Stereo microscope')
    .or(page.locator('[data-field="Name"]'))
    .first()
    .waitFor();
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('5521');
  await page.getByTestId('palette-item').first().filter({ hasText: 'Yellow bin' }).click();
  await page.locator('.cm-selectionBackground').waitFor();
  await close(opened);
});

test('the palette finds loosely, and selects the word that matched', TIMEOUT, async () => {
  await write(
    'loose/keys/words.md',
    'Die Heizungswartung, XK4471B, SN0098231, 6204-2RS.\n\nMaintenance e-mail, Wi-Fi.',
  );
  const opened = await stage.open();
  const { page } = opened;
  await page.keyboard.press('Control+k');
  const hit = page
    .locator('#palette-list[aria-busy="false"]')
    .getByTestId('palette-item')
    .filter({ hasText: /^\s*words\b/ });
  for (const words of ['Wartung', '4471', '98231', 'XK-4471', '62042RS', 'wifi', 'maintenence', 'email']) {
    await page.getByTestId('palette-input').fill(words);
    await hit.waitFor();
  }
  await screenshotThemes(page, 'found-loosely');
  await hit.click();
  await page.locator('.cm-selectionBackground').waitFor();
  await page.locator('.cm-content').focus();
  await page.waitForFunction(() => String(getSelection()) === 'e-mail');
  await close(opened);
});

test('the table and `search --loose` find a word despite a slip', TIMEOUT, async () => {
  await write('machines/keys/M-1', '{"Name": "Forklift", "Part": "XK4471B"}', 'application/json');
  await write('machines/keys/M-2', '{"Name": "Crane", "Part": "6204-2RS"}', 'application/json');
  const search = (...args: readonly string[]): string => {
    const command = [LAUNCHER, 'search', ...args, '--data-dir', stage.member().dataDir];
    return spawnSync(process.execPath, command, { encoding: 'utf8' }).stdout;
  };
  await soon(async () => assert.match(search('--loose', 'forklfit'), /M-1 +Name +Forklift/));
  assert.doesNotMatch(search('forklfit'), /M-1/);
  const opened = await stage.open('#/keys/machines');
  await opened.page.getByTestId('show-table').click();
  await opened.page.getByTestId('table-filter').fill('forklfit');
  await opened.page
    .getByTestId('table-count')
    .filter({ hasText: /^1 of 2 rows\s+· No exact match/ })
    .waitFor();
  await screenshotThemes(opened.page, 'table-loose');
  await close(opened);
});

test('an unavailable record names its device and opens when that returns', TIMEOUT, async () => {
  const [here, other] = [stage.member(), stage.member(1)];
  assert.equal((await here.ask('PUT', '/v1/buckets/solo', { body: '{"n": 1}' })).status, 200);
  const keys = Array.from({ length: 12 }, (_, at) => `note-${at}`);
  for (const key of keys) await write(`solo/keys/${key}`, `This is ${key}`);
  const placements = await Promise.all(
    keys.map(async (key) => (await here.ask('GET', `/v1/buckets/solo/keys/${key}/placement`)).json()),
  );
  const isThereAlone = ({ holders }: { readonly holders: readonly { readonly member: string }[] }): boolean =>
    holders.length === 1 && holders[0]?.member === other.memberId;
  const key =
    keys.find((_, at) => isThereAlone(placements[at])) ?? assert.fail('found no key that only the peer stores');
  await other.kill();
  const opened = await stage.open(`#/keys/solo/${key}`);
  const { page } = opened;
  await page.getByText(`${PEOPLE[1].device} isn’t connected. The item will open automatically`).waitFor();
  assert.equal(
    await page.getByRole('textbox', { name: /contents of/i }).count(),
    0,
    'an unavailable record must not open as an empty editor',
  );
  await screenshotThemes(page, 'elsewhere');
  await stage.startAgain(1);
  await page.getByTestId('editor-text').getByText(`This is ${key}`).waitFor(SLOW);
  await close(opened);
});
