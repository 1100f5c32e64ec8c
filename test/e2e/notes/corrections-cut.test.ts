// @tier full
// @needs browser, namespaces
/** Two people on two computers correct one number differently, while the network drops. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeInTurn } from '../harness/apart.ts';
import { goTo } from '../harness/browser.ts';
import { Computers } from '../harness/computers.ts';
import { captureFailedTests } from '../harness/failures.ts';
import { createMinutes } from '../harness/minutes.ts';
import { cursorAfter } from '../harness/note-lines.ts';
import { soon } from '../harness/polling.ts';
import { screenshotThemes } from '../harness/story.ts';

captureFailedTests();

const CASES = [
  {
    name: 'paragraph',
    numbers: ['55', '58', '52'],
    note: (number: string) => `Protocol\n\nHeat to ${number} °C\n`,
    moveToNumber: async (page: Page) => {
      await cursorAfter(page, 'Heat to');
      for (const _ of ' °C') await page.keyboard.press('ArrowLeft');
    },
  },
  {
    name: 'list',
    numbers: ['250', '100', '500'],
    note: (number: string) => `Protocol\n\n- Buffer volume ${number}\n- Stir\n`,
    moveToNumber: (page: Page) => cursorAfter(page, 'Buffer volume'),
  },
  {
    name: 'table',
    numbers: ['55', '58', '52'],
    note: (number: string) => `Protocol\n\n| Step | Value |\n| --- | --- |\n| Heat | ${number} |\n`,
    moveToNumber: (page: Page) => page.getByRole('textbox', { name: 'Value, row 1' }).press('End'),
  },
] as const;

/** Erases back to the first digit that differs, and types the rest. */
async function correct({ keyboard }: Page, old: string, next: string): Promise<void> {
  const kept = old.split('').findIndex((digit, at) => digit !== next[at]);
  for (let left = old.length - kept; left > 0; left -= 1) await keyboard.press('Backspace', { delay: 60 });
  await keyboard.type(next.slice(kept), { delay: 60 });
}

for (const cutMs of [0, 3_000, 18_000])
  test(`different corrections across a cut of ${cutMs} ms are both kept`, TIMEOUT, async (t) => {
    const computers = await Computers.create(['anna', 'ben']);
    t.after(() => computers.destroy());
    const anna = await computers.start('anna', ['--create-team', 'Orchard', '--partitions', '8']);
    const ben = await computers.start('ben', ['--join', (await anna.member.ask('POST', '/v1/invites')).json().invite]);
    await allSeeAll(computers.members);
    await createMinutes(anna.member);
    const pages = [anna.page, ben.page];

    for (const { name: key, numbers, note, moveToNumber } of CASES) {
      const [old, ...corrections] = numbers;
      await allSeeAll(computers.members);
      await writeInTurn(computers.members, {
        bucket: 'desk',
        key,
        contentType: 'text/markdown',
        versions: [note(old)],
      });
      for (const page of pages) {
        await goTo(page, `#/keys/desk/${key}`);
        await moveToNumber(page);
      }
      // The windows now exchange their typing.
      if (key !== 'table')
        for (const page of pages) await page.locator('.cm-their-cursor').waitFor({ state: 'attached' });

      if (cutMs > 0) computers.lab.cut('ben');
      await Promise.all([
        sleep(cutMs),
        correct(anna.page, old, corrections[0]),
        correct(ben.page, old, corrections[1]),
      ]);
      computers.lab.heal('ben');

      await soon(async () => {
        for (const member of computers.members)
          assert.deepEqual((await siblingsOf(member, 'desk', key)).map(String).sort(), corrections.map(note).sort());
      }, SLOW);
      for (const page of pages) await page.getByTestId('conflict-banner').waitFor();
      await screenshotThemes(ben.page, `rival-corrections-${key}`);
    }
  });
