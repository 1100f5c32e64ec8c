/** A small office, and a visit to each main screen that shows it. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { pathOf, writeApart, writeInTurn } from './apart.ts';
import { goTo } from './browser.ts';

const COLUMNS: readonly ColumnSpec[] = [
  { field: 'Place', label: 'Place', kind: 'text' },
  { field: 'Status', label: 'Status', kind: 'choice', choices: ['Open', 'Done'] },
  { field: 'Due', label: 'Due', kind: 'date' },
  { field: 'Next', label: 'Next', kind: 'formula', formula: 'EDATE(Due, 12)' },
];
const VIEWS = [
  { id: 'board', name: 'Board', layout: 'board', by: 'Status' },
  { id: 'days', name: 'Calendar', layout: 'calendar', by: 'Due' },
];

export function noteText(place: string): string {
  return `# Service\n\nSee [[Note 1]] #workshop\n\n- [ ] Oil\n\n| Part | Count |\n| - | - |\n| Belt | 2 |\n\n${place}`;
}

export function rowText(place: string): string {
  return JSON.stringify({ Place: place, Status: 'Open', Due: new Date().toISOString().slice(0, 10) });
}

/** Writes `count` keys each, from `Notes/Note 0` and `Parts/Part 0` on, a file, a deleted note and a conflict. */
export async function seedOffice(member: RunningMember, count: number): Promise<void> {
  for (const [name, setting] of Object.entries({ columns: COLUMNS, views: VIEWS })) {
    const body = JSON.stringify({ [name]: setting });
    const answer = await answered(() => member.ask('PUT', `/v1/buckets/Parts/${name}`, { body }));
    assert.equal(answer.status, 200, answer.text);
  }
  const notes = { bucket: 'Notes', contentType: 'text/markdown' };
  const parts = { bucket: 'Parts', contentType: 'application/json' };
  for (let at = 0; at < count; at += 1) {
    await writeInTurn([member], { ...notes, key: `Note ${at}`, versions: [noteText('Shelf')] });
    await writeInTurn([member], { ...parts, key: `Part ${at}`, versions: [rowText('Shelf')] });
  }
  await writeInTurn([member], {
    ...notes,
    key: 'Plan.zip',
    contentType: 'application/zip',
    versions: [Buffer.alloc(8, 0xff)],
  });
  await writeInTurn([member], { ...notes, key: 'Old', versions: ['Gone', null] });
  await writeApart([member], { ...notes, key: 'Lunch', base: 'At 12', versions: ['At 11', 'At 13'] });
}

/** Replaces the value of a key, as a teammate would. */
export async function saveOver(member: RunningMember, bucket: string, key: string, body: string): Promise<void> {
  const read = await answered(() => member.ask('GET', pathOf(bucket, key)));
  const headers = {
    'content-type': read.headers['content-type'],
    'x-causal-context': String(read.headers['x-causal-context']),
  };
  const answer = await answered(() => member.ask('PUT', pathOf(bucket, key), { headers, body }));
  assert.equal(answer.status, 200, answer.text);
}

async function open(page: Page, hash: string, testid: string): Promise<void> {
  await goTo(page, hash);
  await page.getByTestId(testid).first().waitFor();
}

async function dismiss(page: Page, testid: string): Promise<void> {
  await page.getByTestId(testid).press('Escape');
  await page.getByTestId(testid).waitFor({ state: 'hidden' });
}

/** The visits, in order. `note` leaves the cursor in `Note 0`, and `table` on the first cell of `Part 0`. */
export const TOUR = {
  home: (page) => open(page, '#/home', 'home'),
  inbox: (page) => open(page, '#/inbox', 'inbox'),
  merge: (page) => open(page, '#/conflicts/Notes/Lunch', 'merge-view'),
  file: (page) => open(page, '#/keys/Notes/Plan.zip', 'file'),
  async note(page) {
    await open(page, '#/keys/Notes/Note%200', 'editor-text');
    await page.getByTestId('editor-text').locator('.cm-line').last().click();
  },
  async history(page) {
    await page.getByTestId('open-history').click();
    await dismiss(page, 'history');
  },
  tags: (page) => open(page, '#/tags', 'tag'),
  board: (page) => open(page, '#/keys/Parts?view=board', 'lane'),
  calendar: (page) => open(page, '#/keys/Parts?view=days', 'calendar-month'),
  async table(page) {
    await open(page, '#/keys/Parts?view=', 'record');
    await page.locator('[data-key="Part 0"] [data-column="1"]').click();
  },
  row: (page) => open(page, '#/keys/Parts/Part%201', 'form'),
  trash: (page) => open(page, '#/trash', 'trash'),
  async search(page) {
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByTestId('palette-input').fill('belt');
    await page.locator('[data-testid=palette-item][data-kind=key]').first().waitFor();
    await dismiss(page, 'palette-input');
  },
  team: (page) => open(page, '#/team', 'team'),
  ring: (page) => open(page, '#/ring', 'ring'),
  settings: (page) => open(page, '#/settings', 'settings'),
  folder: (page) => open(page, '#/settings/Notes', 'settings-folder'),
  space: (page) => open(page, '#/space', 'space'),
  advanced: (page) => open(page, '#/advanced', 'advanced'),
} satisfies Record<string, (page: Page) => Promise<void>>;
