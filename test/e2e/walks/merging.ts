/** Walks through conflicts, and through edits that merge automatically. */
import type { Page } from 'playwright-core';
import { writeApart } from '../harness/apart.ts';
import { assertAccessible, goTo } from '../harness/browser.ts';
import {
  assertKeys,
  assertStored,
  click,
  configure,
  openAtBen,
  seedNote,
  seedTable,
  stage,
  typeAfter,
  walk,
} from './walk.ts';

async function openConflict(page: Page, title: string): Promise<void> {
  await click(page, 'nav-conflicts');
  await page.getByTestId('conflict-row').filter({ hasText: title }).click();
}

async function saveMerge(page: Page): Promise<void> {
  await click(page, 'merge-save');
  await page.getByTestId('merge-saved').waitFor();
}

walk('merging a note keeps the separate edits of both people and the chosen passage', async (page) => {
  const note = (lights: string, freezer: string, contact: string): string =>
    `Lights ${lights}.\n\nHood on.\n\n${freezer} the freezer log.\n\nGas off.\n\nAsk ${contact}.\n`;
  await writeApart(stage.members, {
    bucket: 'Lab',
    key: 'Opening.md',
    contentType: 'text/markdown',
    base: note('on', 'Read', 'Ada'),
    versions: [note('dimmed', 'Read', 'Dora'), note('on', 'Sign', 'Emil')],
  });
  await openConflict(page, 'Opening');
  await page.locator('[data-testid=merge-save]:disabled').waitFor();
  await page.getByTestId('merge-take').filter({ hasText: 'Dora' }).click();
  await saveMerge(page);
  await assertStored('Lab', 'Opening.md', note('dimmed', 'Sign', 'Dora'));
});

walk('merging a row keeps separate fields, takes the chosen price and adds up a count', async (page) => {
  const base = { Room: 'B12', Owner: 'Ada', Price: 30, Stock: 10 };
  await seedTable(
    'Optics',
    [
      { field: 'Price', kind: 'money', currency: 'EUR' },
      { field: 'Stock', kind: 'count' },
    ],
    {},
  );
  await writeApart(stage.members, {
    bucket: 'Optics',
    key: 'Lens',
    contentType: 'application/json',
    base: JSON.stringify(base),
    versions: [
      JSON.stringify({ ...base, Room: 'B14', Price: 31, Stock: 9 }),
      JSON.stringify({ ...base, Owner: 'Emil', Price: 33, Stock: 7 }),
    ],
  });
  await openConflict(page, 'Lens');
  await page.getByTestId('merge-take').filter({ hasText: '€33.00' }).click();
  await page.locator('[data-label=Stock] [data-decision]').press('s');
  await saveMerge(page);
  await assertStored('Optics', 'Lens', { Room: 'B14', Owner: 'Emil', Price: 33, Stock: 6 });
});

walk('a cell that one person respelled and another changed is a question', async (page) => {
  for (const [key, contentType, fileOf] of [
    ['Releases.csv', 'text/csv', (own: string) => `Name,Release\nServer,${own}\nClient,${own.replace('1', '2')}\n`],
    ['Release.json', 'application/json', (own: string) => `{"release":${own}}`],
  ] as const) {
    const versions = [fileOf('1.10'), fileOf('1.1').replace('1.1', '1.2')];
    await writeApart(stage.members, { bucket: 'Releases', key, contentType, base: fileOf('1.1'), versions });
    await goTo(page, `#/conflicts/Releases/${key}`);
    await page.locator('[data-testid=merge-save]:disabled').waitFor();
    await page.getByTestId('merge-take').filter({ hasText: '1.10' }).click();
    if (key.endsWith('.json')) await page.getByTestId('merge-row-result').filter({ hasText: '1.10' }).waitFor();
    await saveMerge(page);
    await assertStored('Releases', key, fileOf('1.10'));
  }
});

walk('entries that two people append to a JSON array can both stay whole', async (page) => {
  const fileOf = (...args: string[]): string => JSON.stringify({ args: ['rsync', ...args] });
  await configure('/v1/buckets/Scripts', { merging: 'auto' });
  await writeApart(stage.members, {
    bucket: 'Scripts',
    key: 'Backup.json',
    contentType: 'application/json',
    base: fileOf(),
    versions: [fileOf('--exclude', 'tmp'), fileOf('--exclude', 'log')],
  });
  await goTo(page, '#/conflicts/Scripts/Backup.json');
  const both = page.getByTestId('take-both');
  await both.click();
  // The order of the versions depends on the members' ids.
  const [first, second] = /tmp.*log/s.test(await both.innerText()) ? ['tmp', 'log'] : ['log', 'tmp'];
  await assertAccessible(page, 'the question about an array');
  await saveMerge(page);
  await assertStored('Scripts', 'Backup.json', fileOf('--exclude', first, '--exclude', second));
});

walk('undoing a merge restores an edit that lost to a deletion', async (page) => {
  await writeApart(stage.members, {
    bucket: 'Drafts',
    key: 'Letter.md',
    contentType: 'text/markdown',
    base: 'Dear',
    versions: ['Dear all', null],
  });
  await openConflict(page, 'Letter');
  await click(page, 'merge-delete');
  await assertAccessible(page, 'the question about a deletion');
  await saveMerge(page);
  await assertKeys('Drafts', []);
  await click(page, 'merge-undo-save', 'merge-keep');
  await saveMerge(page);
  await assertStored('Drafts', 'Letter.md', 'Dear all');
});

walk('two people type in one note at once, and both see all of it', async (page, t) => {
  await configure('/v1/buckets/Rounds', { merging: 'auto' });
  await seedNote('Rounds', 'Week.md', 'Mon: boiler\n\nTue: roof\n\nWed: van\n');
  await goTo(page, '#/keys/Rounds/Week.md');
  const bensPage = await openAtBen(t, '#/keys/Rounds/Week.md');
  await Promise.all([typeAfter(page, 'Mon: boiler', ', tap'), typeAfter(bensPage, 'Wed: van', ', oil')]);
  await assertStored('Rounds', 'Week.md', 'Mon: boiler, tap\n\nTue: roof\n\nWed: van, oil\n');
  for (const each of [page, bensPage])
    await each
      .getByTestId('editor-text')
      .filter({ hasText: /tap.*oil/s })
      .waitFor();
});
