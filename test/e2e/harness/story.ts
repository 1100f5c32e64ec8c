/**
 * The main workflow, shared by the Chromium and Electron tests: write a record, discover a concurrent edit, merge it,
 * and check that everything is replicated.
 */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { answered, writeToAll, type Asked } from '../../cluster/harness/team-steps.ts';
import { until } from '../../cluster/harness/member-harness.ts';
import { goTo, settled } from './browser.ts';
import { soon } from './polling.ts';

/** Set `RINGLEAF_SCREENS=.cache/screens` to save screenshots. */
const SCREENS = process.env['RINGLEAF_SCREENS'];

const STOCK = '/v1/buckets/inventory/keys/microscope-3';
const NOTE = '/v1/buckets/notes/keys/opening.md';
const JSON_TYPE = { 'content-type': 'application/json' };
const TEXT_TYPE = { 'content-type': 'text/markdown' };

const noteOf = (lights: string, freezer: string, ask: string): string =>
  `# Opening the lab\n\n${lights}\n\nFume hood on.\n\n${freezer}\n\nWindows shut, gas off.\n\nQuestions: ${ask}\n`;
const NOTE_BASE = noteOf('Lights on.', 'Check the freezer log.', 'Ada');
const NOTE_OURS = noteOf('Lights on, alarm off.', 'Check the freezer log.', 'Ada or Cleo');
const NOTE_THEIRS = noteOf('Lights on.', 'Check the freezer log and sign it.', 'Ben');

export async function screenshot(page: Page, name: string): Promise<void> {
  if (SCREENS === undefined) return;
  mkdirSync(SCREENS, { recursive: true });
  await settled(page);
  await page.screenshot({ path: join(SCREENS, `${name}.png`) });
}

/** Takes a screenshot in the light and the dark theme. */
export async function screenshotThemes(page: Page, name: string): Promise<void> {
  if (SCREENS === undefined) return;
  for (const theme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme: theme });
    await screenshot(page, `${name}-${theme}`);
  }
  await page.emulateMedia({ colorScheme: null });
}

/** Creates conflicts in a record and a note: two members edit the same version of each. */
export async function makeConflicts(ours: Asked, theirs: Asked): Promise<void> {
  const record = { name: 'Microscope 3', room: 'B12', lenses: 4, serviced: '2026-03-02', owner: 'Ada' };
  await changedTwice(ours, theirs, STOCK, JSON_TYPE, [
    JSON.stringify(record, null, 2),
    JSON.stringify({ ...record, room: 'B14', lenses: 5 }, null, 2),
    JSON.stringify({ ...record, serviced: '2026-11-20', lenses: 3 }, null, 2),
  ]);
  await changedTwice(ours, theirs, NOTE, TEXT_TYPE, [NOTE_BASE, NOTE_OURS, NOTE_THEIRS]);
}

async function changedTwice(
  ours: Asked,
  theirs: Asked,
  path: string,
  headers: Readonly<Record<string, string>>,
  [base, here, there]: readonly [string, string, string],
): Promise<void> {
  const first = await writeToAll(ours, path, { headers, body: base });
  const seen = { ...headers, 'x-causal-context': String(first.headers['x-causal-context']) };
  await writeToAll(ours, path, { headers: seen, body: here });
  await writeToAll(theirs, path, { headers: seen, body: there });
}

/** Types a new note and waits until it is replicated. */
export async function writeNote(page: Page): Promise<void> {
  await page.getByTestId('new-key').first().waitFor();
  await goTo(page, '#/keys/notes');
  await page.getByTestId('key-list').getByTestId('new-key').click();
  await page.getByTestId('new-choice-note').click();
  await page.getByTestId('new-key-name').fill('welcome.md');
  await page.getByTestId('new-key-submit').click();
  await page.getByTestId('editor-text').click();
  await page.keyboard.type('Written in the window.');
  await page.keyboard.press('ControlOrMeta+s');
  await page.locator('[data-testid=saved-state][data-state=safe]').waitFor();
}

/** Merges the record: non-conflicting fields merge automatically, and one field is chosen by keyboard. */
export async function mergeRecord(page: Page): Promise<void> {
  await openConflict(page, 'microscope-3');
  const open = page.locator('[data-testid=merge-row][data-label=lenses]');
  await open.waitFor();
  await open.getByRole('radiogroup').focus();
  await page.keyboard.press('2');
  await save(page);
}

/** Merges the note: separate line changes are combined, and the conflicting one is chosen by mouse. */
export async function mergeNote(page: Page): Promise<void> {
  await openConflict(page, 'opening');
  await page.getByTestId('merge-view').waitFor();
  await page.getByTestId('merge-card').first().waitFor();
  await screenshotThemes(page, 'merge-note');
  await page.locator('[data-testid=merge-card][data-state=open] [data-number="2"]').click();
  await save(page);
}

async function openConflict(page: Page, key: string): Promise<void> {
  await page.getByTestId('nav-conflicts').click();
  await page.getByTestId('conflict-row').filter({ hasText: key }).click();
}

async function save(page: Page): Promise<void> {
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-saved').waitFor();
}

/** Asserts that every member has a single value containing both sides' edits. */
export async function assertMerged(members: readonly Asked[]): Promise<void> {
  for (const member of members) {
    await until('the merge has arrived', async () => (await member.ask('GET', STOCK)).status === 200);
    const record = (await answered(() => member.ask('GET', STOCK))).json() as Record<string, unknown>;
    assert.deepEqual(
      [record['room'], record['serviced']],
      ['B14', '2026-11-20'],
      'non-conflicting fields of both versions must be merged',
    );
    assert.ok(record['lenses'] === 5 || record['lenses'] === 3, 'expected one of the conflicting values');
    const note = await answered(() => member.ask('GET', NOTE));
    assert.equal(note.status, 200, note.text);
    assert.match(note.text, /alarm off/);
    assert.match(note.text, /sign it[^]*Questions: (Ben|Ada or Cleo)\n/);
    await soon(async () => assert.deepEqual((await member.ask('GET', '/v1/conflicts')).json().conflicts, []));
  }
}
