// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests the links, pictures and embeds of an Obsidian vault in Chromium. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { SHED } from '../../unit/main/shared/links/vault.ts';
import { pathOf } from '../harness/apart.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const PICTURE =
  '<svg xmlns="http://www.w3.org/2000/svg" width="24" height="12"><path d="M0 0h24v12H0" fill="teal"/></svg>';
const FILLER = 'Oil the blade.\n\n'.repeat(80);

const stage = setStage(1, async () => {
  for (const [key, text] of Object.entries(SHED))
    await (key.endsWith('.png') ? write(key, PICTURE, 'image/svg+xml') : write(key, text));
  await write('Long.md', `${FILLER}## Far down\n\n${FILLER}The last word. ^end\n\n${FILLER}`);
  await write('Jumps.md', '[[long#Far down|heading]] [[Long#^end|block]] [[Long#Nowhere|missing]]');
  await write('Files/manual.pdf', '%PDF-1.4', 'application/pdf');
  await write('Loop.md', 'Again: ![[Loop]]\n\n![[Tools#Saws]]\n\n![[manual.pdf#page=3]]\n\n![[Budget]]');
});

async function write(key: string, body: string, type = 'text/markdown'): Promise<void> {
  const context = (await stage.member().ask('GET', pathOf('Shed', key))).headers['x-causal-context'];
  const headers = { 'content-type': type, ...(typeof context === 'string' && { 'x-causal-context': context }) };
  const answer = await stage.member().ask('PUT', pathOf('Shed', key), { headers, body });
  assert.equal(answer.status, 200, answer.text);
}

const isNearTop = (line: Locator): Promise<void> =>
  soon(async () => {
    const top = (await line.boundingBox())?.y ?? -1;
    assert.ok(top > 0 && top < 300, `the line is at ${top}`);
  });

test('links open their note, heading or block', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Shed/Links.md');
  const { page } = opened;
  const follow = async (note: string, words: string): Promise<void> => {
    await goTo(page, `#/keys/Shed/${note}`);
    await page.locator('.note-link').getByText(words, { exact: true }).click();
  };
  for (const words of ['tools', 'Toolbox', 'by reference', 'in a table']) {
    await follow('Links.md', words);
    await page.getByTestId('editor-text').getByText('Two hand saws.').waitFor();
  }
  await follow('Jumps.md', 'heading');
  await isNearTop(page.locator('.note-h2'));
  await follow('Jumps.md', 'block');
  await isNearTop(page.getByTestId('editor-text').getByText('The last word.'));
  await follow('Jumps.md', 'missing');
  await page.getByText('Couldn’t find the section “Nowhere” in this note.').first().waitFor();
  await follow('Links.md', 'Budget');
  await page.getByText('“Budget” doesn’t exist yet.').first().waitFor();
  await close(opened);
});

test('pictures have their width, and embeds show their note and follow it', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Shed/Pictures.md');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  const widths = () => text.locator('img[src]').evaluateAll((all) => all.map((one) => one.clientWidth));
  await soon(async () => assert.deepEqual(await widths(), [24, 24, 24, 40, 60, 24, 24, 24]));
  await text.locator('.note-embed').getByText('Two hand saws.').waitFor();
  await screenshotThemes(page, 'pictures');

  await goTo(page, '#/keys/Shed/Loop.md');
  await text.getByText('Couldn’t find the note “Budget”.').last().waitFor();
  await write('Tools.md', '# Tools\n\n## Saws\n\nThree saws, see [[Release 1.2]].\n\n## Axes\n\nOne axe.');
  // The note embeds itself once, so the section appears twice.
  await soon(async () => assert.equal(await text.getByText('Three saws').count(), 2));
  assert.doesNotMatch(await text.innerText(), /axe/i);
  await screenshotThemes(page, 'embeds');
  await assertUsable(page, 'embeds');
  await text.getByText('Release 1.2').first().click();
  await text.getByText('Second door.').waitFor();
  await goTo(page, '#/keys/Shed/Loop.md');
  await text.getByText('manual.pdf').last().click();
  await soon(async () => assert.match(page.url(), /manual\.pdf$/));
  await close(opened);
});
