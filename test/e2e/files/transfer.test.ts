// @tier full: screens beyond daily work
// @needs browser
/** Tests export and import in Chromium with real members. */
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { until } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { writeInTurn } from '../harness/apart.ts';
import { assertAccessible, close, expandHistory, goTo, runCommand, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const TEXT = { 'content-type': 'text/markdown' };
const NOTES = ['opening.md', 'plan.md', 'freezer.md'];

let other: RunningMember;
const stage = setStage(3, async () => {
  other = await stage.start('other', ['--create-team', 'Other', '--partitions', '8']);
  for (const key of NOTES) await write(key, `# ${key}`);
  for (const body of ['ours', 'theirs']) await write('conflict.md', body);
  await writeInTurn(stage.members, {
    bucket: 'drafts',
    key: 'letter.md',
    contentType: 'text/markdown',
    versions: ['Dear all', 'Dear Ben', null],
  });
});
const member = (index: number): RunningMember => stage.member(index);
const open = (of: RunningMember, hash = '#/keys'): Promise<OpenWindow> => stage.open(hash, of);

async function write(key: string, body: string): Promise<void> {
  await writeToAll(member(0), `/v1/buckets/notes/keys/${key}`, { headers: TEXT, body });
}

async function command(page: Page, words: string, testid: string): Promise<void> {
  await runCommand(page, words);
  await page.getByTestId(testid).waitFor(SLOW);
}

const figures = async (page: Page): Promise<Readonly<Record<string, number>>> =>
  Object.fromEntries(
    await page
      .getByTestId('import-figure')
      .evaluateAll((rows) =>
        rows.map((row) => [
          row.getAttribute('data-figure') ?? '',
          Number((row.querySelector('.count')?.textContent ?? '').replaceAll(',', '')),
        ]),
      ),
  );

const focused = (page: Page): Promise<string | null> =>
  page.evaluate(() => document.activeElement?.getAttribute('data-testid') ?? null);

/** Activates the button and picks `path` in the file chooser. */
async function choose(page: Page, button: string, path: string): Promise<void> {
  const dialog = page.waitForEvent('filechooser');
  await page.getByTestId(button).press('Enter');
  await (await dialog).setFiles(path);
}

test('a bucket reaches another team by file, after a preview', TIMEOUT, async () => {
  const out = await open(member(0), '#/keys/notes');
  await out.page.getByTestId('key-row').first().waitFor();
  await out.page.getByTestId('bucket-menu').press('Enter');
  await out.page.getByTestId('bucket-menu-items').waitFor();
  await assertAccessible(out.page, 'menu of a bucket');
  await soon(async () => {
    await out.page.keyboard.press('ArrowDown');
    assert.notEqual(await out.page.getByTestId('open-export').getAttribute('data-highlighted'), null);
  });
  await out.page.keyboard.press('Enter');
  await out.page.getByTestId('export-dialog').waitFor(SLOW);
  await screenshotThemes(out.page, 'export');
  await assertAccessible(out.page, 'export');
  await soon(async () => assert.equal(await out.page.getByTestId('export-bucket').isChecked(), true));
  const download = out.page.waitForEvent('download');
  await out.page.getByTestId('export-now').press('Enter');
  const saved = await download;
  const file = join(stage.dir, saved.suggestedFilename());
  assert.match(saved.suggestedFilename(), /^ringleaf-notes-\d{4}-\d\d-\d\d\.jsonl$/);
  await saved.saveAs(file);
  await out.page.getByTestId('export-done').filter({ hasText: '4 items' }).waitFor(SLOW);
  await soon(async () => assert.equal(await focused(out.page), 'export-close'));
  await assertAccessible(out.page, 'exported');
  await out.page.keyboard.press('Escape');
  await out.page.getByTestId('export-dialog').waitFor({ state: 'detached' });
  await close(out);
  const lines = (await readFile(file, 'utf8'))
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { readonly key: string; readonly siblings: readonly object[] });
  assert.deepEqual(
    lines.map(({ key, siblings }) => [key, siblings.length]),
    [
      ['conflict.md', 2],
      ['freezer.md', 1],
      ['opening.md', 1],
      ['plan.md', 1],
    ],
  );

  const faulty = join(stage.dir, 'with-faults.jsonl');
  await writeFile(faulty, `${await readFile(file, 'utf8')}not json\n{"bucket":"notes"}\n`);
  const into = await open(other);
  const { page } = into;
  await page.getByTestId('import-first').waitFor();
  await command(page, 'other apps', 'import-dialog');
  await soon(async () => assert.equal(await focused(page), 'import-choose'));
  await assertAccessible(page, 'import');
  await choose(page, 'import-choose', faulty);
  await page.getByTestId('import-now').waitFor(SLOW);
  await soon(async () => assert.deepEqual(await figures(page), { written: 5, present: 0, failures: 2 }));
  await soon(async () =>
    assert.match(
      await page.getByTestId('import-faults').innerText(),
      /Line 5\s+The line is not JSON[^]*Line 6\s+Key is missing/,
    ),
  );
  await soon(async () =>
    assert.deepEqual(
      (await other.ask('GET', '/v1/buckets')).json().buckets,
      [],
      'nothing may be written before confirmation',
    ),
  );
  await screenshotThemes(page, 'import-preview');
  await assertAccessible(page, 'import preview');
  await soon(async () => assert.equal(await focused(page), 'import-now'));
  await soon(async () =>
    assert.match(
      await page
        .getByTestId('import-now')
        .evaluate(
          (button) => document.getElementById(button.getAttribute('aria-describedby') ?? '')?.textContent ?? '',
        ),
      /5\s*to import/,
      'the button must have an accessible description',
    ),
  );
  await page.keyboard.press('Enter');
  await page.locator('[data-testid=import-report][data-dry=false]').waitFor(SLOW);
  await soon(async () => assert.deepEqual(await figures(page), { written: 5, present: 0, failures: 2 }));
  // Wait for all imported rows to appear: axe reports a row that is replaced during its check as unnamed.
  await page.getByTestId('copies-mark').nth(NOTES.length).waitFor({ state: 'attached' });
  await assertAccessible(page, 'imported');
  await page.keyboard.press('Enter');
  await page.getByTestId('import-dialog').waitFor({ state: 'detached' });
  await page.getByTestId('key-row').filter({ hasText: 'plan' }).waitFor(SLOW);
  await page.getByTestId('nav-conflicts-count').filter({ hasText: '1' }).waitFor(SLOW);

  await command(page, 'other apps', 'import-dialog');
  await choose(page, 'import-choose', file);
  await page.getByTestId('import-nothing').waitFor(SLOW);
  await soon(async () =>
    assert.deepEqual(await figures(page), { written: 0, present: 5 }, 'a second import finds nothing to do'),
  );
  await close(into);
});

test('an invalid, empty or incomparable file is refused with an explanation', TIMEOUT, async () => {
  const picture = join(stage.dir, 'picture.jsonl');
  await writeFile(
    picture,
    Buffer.from(Array.from({ length: 400_000 }, (_, index) => (index % 97 === 0 ? 10 : (index * 7) % 256))),
  );
  const empty = join(stage.dir, 'empty.jsonl');
  await writeFile(empty, '\n');
  const opened = await open(member(0), '#/keys/notes');
  const { page } = opened;
  await command(page, 'other apps', 'import-dialog');
  await choose(page, 'import-choose', picture);
  await page.getByTestId('import-trouble').filter({ hasText: 'isn’t a Ringleaf export' }).waitFor(SLOW);
  await screenshotThemes(page, 'import-refused');
  await assertAccessible(page, 'import of another kind of file');
  await choose(page, 'import-other', empty);
  await page.getByTestId('import-trouble').filter({ hasText: 'is empty' }).waitFor(SLOW);
  await close(opened);
});

/**
 * Repeats one exported line, since a context is valid only for its own key. Each line still costs a read to compare.
 */
async function longFile(path: string, count: number): Promise<void> {
  const [line = ''] = (await member(0).ask('GET', '/v1/export?bucket=notes')).text.split('\n');
  await writeFile(path, `${line}\n`.repeat(count));
}

test('a stopped import can resume, and reports a stopped member', TIMEOUT, async () => {
  const file = join(stage.dir, 'long.jsonl');
  await longFile(file, 60_000);
  const { page, context } = await open(member(1), '#/keys/notes');
  await command(page, 'other apps', 'import-dialog');
  await choose(page, 'import-choose', file);
  await page
    .getByTestId('import-progress')
    .filter({ hasText: /[1-9][\d,]* lines/ })
    .waitFor(SLOW);
  await soon(async () => assert.equal(await focused(page), 'import-stop'));
  await assertAccessible(page, 'import under way');
  await page.keyboard.press('Escape');
  await page.getByTestId('import-report').filter({ hasText: 'Stopped after' }).waitFor(SLOW);
  await page.getByTestId('import-again').press('Enter');
  await page
    .getByTestId('import-progress')
    .filter({ hasText: /[1-9][\d,]* lines/ })
    .waitFor(SLOW);
  await member(1).kill();
  await page.getByTestId('import-trouble').filter({ hasText: 'Ringleaf stopped on this computer' }).waitFor(SLOW);
  await assertAccessible(page, 'import without the engine');
  await page.keyboard.press('Escape');
  await page.getByTestId('import-dialog').waitFor({ state: 'detached' });
  await context.close();
});

test('an isolated device can import, export and restore', TIMEOUT, async () => {
  const file = join(stage.dir, 'backup.jsonl');
  await writeFile(
    file,
    `${(await answered(() => member(0).ask('GET', '/v1/export?bucket=notes'))).text}{"bucket":"notes","key":"stick.md","value":"From the stick"}\n`,
  );
  for (const gone of stage.members.slice(1)) await gone.kill();
  await until('both peers are seen as offline', async () => {
    const known = (await member(0).ask('GET', '/v1/members')).json() as { liveness: string }[];
    return known.filter(({ liveness }) => liveness === 'down').length === 2;
  });
  const opened = await open(member(0), '#/keys/notes');
  const { page } = opened;
  await command(page, 'other apps', 'import-dialog');
  await choose(page, 'import-choose', file);
  await page.getByTestId('import-now').waitFor(SLOW);
  await soon(async () => assert.deepEqual(await figures(page), { written: 1, present: 5 }));
  assert.match(await page.getByTestId('import-record').innerText(), /stick\s+will be added/);
  await page.getByTestId('import-beside').filter({ hasText: 'Unsynced changes will be kept' }).waitFor(SLOW);
  await screenshotThemes(page, 'import-alone');
  await page.getByTestId('import-now').press('Enter');
  await page.locator('[data-testid=import-report][data-dry=false]').waitFor(SLOW);
  await soon(async () => assert.deepEqual(await figures(page), { written: 1, present: 5 }));
  await page.keyboard.press('Escape');
  await page.getByTestId('import-dialog').waitFor({ state: 'detached' });
  await page.getByTestId('key-row').filter({ hasText: 'stick' }).waitFor(SLOW);
  await command(page, 'export', 'export-dialog');
  await page.getByTestId('export-now').press('Enter');
  await page.getByTestId('export-missed').filter({ hasText: 'recent changes may be missing' }).waitFor(SLOW);
  await screenshotThemes(page, 'export-alone');
  await assertAccessible(page, 'export of one device');
  await page.keyboard.press('Escape');
  await page.getByTestId('export-dialog').waitFor({ state: 'detached' });

  await goTo(page, '#/trash/drafts');
  await page.getByTestId('trash-row').filter({ hasText: 'letter' }).getByTestId('trash-history').click();
  await page.getByTestId('history-silent').filter({ hasText: 'Couldn’t reach' }).waitFor(SLOW);
  await expandHistory(page);
  await soon(async () => assert.equal(await page.getByTestId('history-version').count(), 2));
  await screenshotThemes(page, 'history-alone');
  await page.keyboard.press('Escape');
  await page.getByTestId('history').waitFor({ state: 'detached' });
  await page.getByTestId('trash-undelete').click();
  await page.getByText('Restored letter').waitFor(SLOW);
  await soon(async () =>
    assert.equal((await member(0).ask('GET', '/v1/buckets/drafts/keys/letter.md?r=one')).text, 'Dear Ben'),
  );
  await close(opened);
});
