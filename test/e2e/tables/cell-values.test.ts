// @tier ci
// @needs browser
/** Cells with several files and people, in Chromium with two members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const JOBS = '/v1/buckets/jobs';
const headers = { 'content-type': 'application/json' };
const SVG =
  '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="300"><path d="M0 0h400v300H0" fill="teal"/></svg>';
const stage = shareStage(2);

/** @param at Counts the columns after the name from 1. */
const cell = (page: Page, at: number): Locator =>
  page
    .getByTestId('record')
    .first()
    .getByRole('gridcell')
    .nth(at - 1);

async function addFiles(page: Page, open: () => Promise<void>, ...names: string[]): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), open()]);
  await chooser.setFiles(
    names.map((name) => ({ name: `${name}.svg`, mimeType: 'image/svg+xml', buffer: Buffer.from(SVG) })),
  );
  await page.getByTestId('value-picker').waitFor({ state: 'detached' });
}

/** Waits until the stored row has these people and the files with these names, in any order. */
function expectRow(people: readonly string[], files: readonly string[]): Promise<void> {
  return soon(async () => {
    const { who, Photos = '' } = (await stage.member(1).ask('GET', `${JOBS}/keys/Roof?r=all`)).json();
    const names = [...String(Photos).matchAll(/!\[(\w+)\]/g)].map(([, name]) => String(name));
    assert.deepEqual([[who].flat().map(String).toSorted(), names.toSorted()], [people, files]);
  });
}

test('two people add files and people to one row, by mouse and by keyboard', TIMEOUT, async () => {
  for (const [path, body] of [
    [JOBS, { n: 'all', merging: 'auto' }],
    [`${JOBS}/columns`, { columns: [{ field: 'who', label: 'Crew', kind: 'person' }] }],
  ] as const)
    await answered(() => stage.member().ask('PUT', path, { headers, body: JSON.stringify(body) }));
  await writeToAll(stage.member(), `${JOBS}/keys/Roof`, { headers, body: '{"who":"Dora"}' });
  const [anna, ben] = [await stage.open('#/keys/jobs'), await stage.open('#/keys/jobs', stage.member(1))];
  const [mouse, keys] = [anna.page, ben.page];

  const multiple = mouse.getByTestId('column-multiple');
  async function switchCrew(isOn: boolean): Promise<void> {
    await mouse.getByRole('button', { name: 'Options for Crew' }).click();
    await mouse.getByRole('menuitem', { name: 'Edit column…' }).click();
    assert.equal(await multiple.isChecked(), !isOn);
    await multiple.setChecked(isOn);
    await mouse.getByTestId('column-save').click();
    await multiple.waitFor({ state: 'detached' });
  }
  await switchCrew(true);
  await mouse.getByRole('button', { name: 'Add column' }).click();
  await mouse.getByTestId('column-label').fill('Photos');
  await mouse.getByRole('radio', { name: 'File' }).check();
  assert.equal(await multiple.isChecked(), true);
  await assertAccessible(mouse, 'the dialog of a file column');
  await screenshotThemes(mouse, 'several-dialog');
  await mouse.getByTestId('column-save').click();
  await keys.getByRole('columnheader', { name: 'Photos' }).waitFor();

  await cell(mouse, 1).dblclick();
  await mouse.getByRole('option', { name: 'Anna Berg' }).click();
  await assertAccessible(mouse, 'the picker of several people');
  await screenshotThemes(mouse, 'several-people');
  await mouse.getByTestId('picker-done').click();
  await cell(keys, 1).getByText('Anna Berg').click();
  await keys.keyboard.type('Emil');
  await keys.keyboard.press('Tab');
  const crew = ['Anna Berg', 'Dora', 'Emil'];
  await expectRow(crew, []);
  for (const page of [mouse, keys])
    await soon(async () => assert.equal(await cell(page, 1).getByTestId('chip').count(), 3));

  // Both pickers are open before either saves, so the additions are concurrent.
  await keys.keyboard.press('Enter');
  await cell(mouse, 2).dblclick();
  await addFiles(mouse, () => mouse.getByTestId('picker-file').click(), 'front', 'back');
  await addFiles(keys, () => keys.keyboard.press('Enter'), 'gutter');
  await expectRow(crew, ['back', 'front', 'gutter']);
  await soon(async () => assert.equal(await keys.getByTestId('cell-file').count(), 3));

  await keys.keyboard.press('Enter');
  await keys.getByRole('button', { name: 'Remove gutter' }).waitFor();
  await assertAccessible(keys, 'the picker of several files');
  await screenshotThemes(keys, 'several-files');
  const [first, ...others] = await keys.getByTestId('picker-entry').allInnerTexts();
  for (const key of ['Tab', 'Enter', 'Escape']) await keys.keyboard.press(key);
  await expectRow(crew, others.toSorted());

  await switchCrew(false);
  await goTo(mouse, '#/keys/jobs/Roof');
  const field = (name: string) => mouse.locator(`[data-testid=column-field][data-field=${name}]`);
  await field('Photos').getByText('2 files').click();
  await addFiles(mouse, () => mouse.getByTestId('picker-file').click(), first!);
  await field('who').getByTestId('field-value').click();
  await mouse.keyboard.type('Fay');
  for (const key of ['Enter', 'Escape']) await mouse.keyboard.press(key);
  await expectRow([...crew, 'Fay'], ['back', 'front', 'gutter']);
  await mouse.getByTestId('field-picture').getByRole('img').nth(2).waitFor();
  await assertAccessible(mouse, 'a row with several files and people');
  await screenshotThemes(mouse, 'several-page');
  await mouse.getByRole('button', { name: 'Open gutter' }).click();
  await mouse.waitForURL(/gutter%20~\w+\.svg$/);
  for (const opened of [anna, ben]) await close(opened);
});
