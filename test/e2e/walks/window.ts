/** Walks through the sidebar, Home, the language setting and Help. */
import assert from 'node:assert/strict';
import { teamMenu } from '../harness/browser.ts';
import { click, seedNote, walk } from './walk.ts';

walk('Home leads to the change of a teammate, and the tree to its folder', async (page) => {
  await seedNote('Board', 'Holidays', 'None', 'Closed in August');
  await page
    .getByTestId('home')
    .getByRole('link', { name: /Holidays/ })
    .first()
    .click();
  await page.getByTestId('editor-text').getByText('Closed in August').waitFor();
  await click(page, 'nav-activity');
  await page.getByTestId('recent').filter({ hasText: 'Holidays' }).waitFor();
  await page.getByTestId('bucket').filter({ hasText: 'Board' }).click();
  await page.getByTestId('key-row').filter({ hasText: 'Holidays' }).waitFor();
});

walk('the window stays German after a reload, and its palette finds a heading of Help', async (page) => {
  await teamMenu(page, 'nav-settings');
  await click(page, 'language-de');
  await page.locator('html[lang=de]').waitFor();
  await page.reload();
  await page.getByTestId('language-en').waitFor();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByTestId('palette-input').fill('hilfe exit codes');
  await page.getByRole('option', { name: 'Command line › Exit codes' }).click();
  await page.getByRole('heading', { name: 'Exit codes' }).waitFor();
  await page.getByText('Auch offline verfügbar, nur auf Englisch.').waitFor();
  await page.keyboard.press('Escape');
  await click(page, 'language-en');
  await page.locator('html[lang=en]').waitFor();
});

walk('a link in Help leads to its heading, also in the reference, and Back returns', async (page) => {
  await teamMenu(page, 'open-guide');
  const guide = page.getByTestId('guide-page');
  await guide.getByRole('link', { name: 'automatic deletion' }).click();
  const heading = guide.getByRole('heading', { name: 'Delete old items automatically' });
  const top = await heading.evaluate((element) => element.getBoundingClientRect().top / window.innerHeight);
  assert.ok(top > 0 && top < 1, 'the heading is in view');
  assert.ok(await guide.evaluate(({ scrollTop }) => scrollTop > 0));

  const link = guide.getByRole('link', { name: 'lists what stays' });
  await link.scrollIntoViewIfNeeded();
  const left = await guide.evaluate(({ scrollTop }) => scrollTop);
  await link.click();
  await guide.locator('pre').first().waitFor();
  await click(page, 'guide-back');
  await heading.waitFor();
  assert.equal(await guide.evaluate(({ scrollTop }) => scrollTop), left);
  await page.keyboard.press('Escape');
});
