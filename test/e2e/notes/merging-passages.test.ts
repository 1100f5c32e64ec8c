// @tier full
// @needs browser
/** Tests merging formatted passages and the single changes of a sentence, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { soon } from '../../cluster/harness/member-harness.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf } from '../harness/apart.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);

const note = (minutes: number, degrees: number, shelf: string): string => `# Plasmid prep

- [x] Label the tubes
- [ ] Read the [[Lab rules]]

## Spinning

Spin the **cleared lysate** for ${minutes} minutes at ${degrees} °C, then keep it on ice.

## Storage

| Buffer | Place |
| --- | --- |
| P1 | ${shelf} |
`;

const row = (day: string, who: string): string =>
  JSON.stringify({
    Remark: `Service on ${day} with ${who}`,
    [BODY_FIELD]: `## Care\n\n- Ask *only* ${who} to clean it each ${day}.\n`,
  });

/** Writes the base, and then one version over it through each running member. */
async function conflict(key: string, type: string, base: string, versions: readonly string[]): Promise<void> {
  const put = (index: number, body: string, seen?: string) => {
    const headers = { 'content-type': type, 'x-causal-context': seen, 'idempotency-key': crypto.randomUUID() };
    return answered(() => stage.member(index).ask('PUT', pathOf('Lab', key), { headers, body }));
  };
  const seen = String((await put(0, base)).headers['x-causal-context']);
  for (const [index, version] of versions.entries()) await put(index, version, seen);
}

test('passages are formatted under their headings, and each change is taken by a click or a key', TIMEOUT, async () => {
  await stage.member(2).kill();
  await conflict('Prep.md', 'text/markdown', note(5, 4, 'Shelf'), [note(10, 4, 'Fridge'), note(15, 20, 'Cold room')]);
  await conflict('Confocal', 'application/json', row('Monday', 'Cleo'), [row('Friday', 'Cleo'), row('Monday', 'Ben')]);
  const opened = await stage.open('#/conflicts/Lab/Prep.md');
  const { page } = opened;
  const card = (heading: string) => page.getByRole('group', { name: `Passage, ${heading}` });
  const check = async (name: string): Promise<void> => {
    await assertUsable(page, name);
    for (const width of [390, 1_280]) {
      await page.setViewportSize({ width, height: width === 390 ? 1_500 : 1_100 });
      await screenshotThemes(page, `passages-${name}-${width}`);
    }
  };
  const save = async (key: string, result: string): Promise<void> => {
    await page.getByTestId('merge-save').click();
    await page.getByTestId('merge-saved').waitFor();
    await soon(async () => assert.deepEqual(await siblingsOf(stage.member(1), 'Lab', key), [result]));
  };

  await soon(async () => assert.deepEqual(await card('Spinning').locator('ins').allInnerTexts(), ['10', '15', '20']));
  assert.doesNotMatch(await page.getByTestId('merge-text').innerText(), /[*#|[]|line \d/);
  await card('Spinning').getByTestId('take-phrase').filter({ hasText: '10' }).click();
  await page.reload();
  await card('Spinning').getByText('1 unresolved change').waitFor();
  await card('Spinning').getByTestId('take-phrase').filter({ hasText: '20' }).click();
  await card('Storage').locator('td', { hasText: 'Fridge' }).click();
  await check('note');
  await save('Prep.md', note(10, 20, 'Fridge'));

  await goTo(page, '#/conflicts/Lab/Confocal');
  await page.locator('[data-label=Remark] [data-decision]').focus();
  for (const key of ['w', '1', '2']) await page.keyboard.press(key);
  await card('Page text › Care').and(page.locator(':focus')).waitFor();
  await page.keyboard.press('b');
  await check('row');
  await save('Confocal', row('Friday', 'Ben'));
  await close(opened);
});
