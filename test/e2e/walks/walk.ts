/**
 * The fixture of the walks: a team of Anna and Ben, and Anna's window. A walk writes its data over HTTP into a bucket
 * of its own, acts in the window, and reads the result through Ben's member.
 */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeInTurn } from '../harness/apart.ts';
import { goTo, openWindow, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';

export const stage = setStage(2);
export const anna = (): RunningMember => stage.member(0);
export const ben = (): RunningMember => stage.member(1);

/** The window that the last walk left at Home. A failed walk leaves none. */
let idle: OpenWindow | undefined;

/** Declares a test that starts at Home in Anna's window, and fails if the window logs an error or a warning. */
export function walk(title: string, steps: (page: Page, t: TestContext) => Promise<void>): void {
  test(title, TIMEOUT, async (t) => {
    const opened = idle ?? (await stage.open('#/home', anna()));
    idle = undefined;
    try {
      await steps(opened.page, t);
      await returnHome(opened.page);
      assert.deepEqual(opened.complaints, []);
      idle = opened;
    } catch (error) {
      // The page stays open for the failure's screenshot.
      t.after(() => opened.context.close());
      throw error;
    }
  });
}

async function returnHome(page: Page): Promise<void> {
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await goTo(page, '#/home');
  await page.getByTestId('home').waitFor();
  // A toast may expire at any time, so a click that waits for its button could wait forever.
  await page.locator('[data-sonner-toast] [data-close-button]').evaluateAll((buttons: HTMLElement[]) => {
    for (const button of buttons) button.click();
  });
}

/** Opens Ben's window until the walk ends. */
export async function openAtBen(t: TestContext, hash: string): Promise<Page> {
  const { page, release } = await stage.open(hash, ben());
  t.after(release);
  return page;
}

/** Starts a member without a team, and opens its window. Both end with the walk. */
export async function startComputer(t: TestContext, name: string): Promise<{ member: RunningMember; page: Page }> {
  const member = await stage.start(name);
  const { page, release } = await openWindow(stage.browser, member);
  t.after(() => release().finally(() => member.kill()));
  return { member, page };
}

/** Clicks the elements with these test ids in turn. */
export async function click(within: Page | Locator, ...testids: readonly string[]): Promise<void> {
  for (const testid of testids) await within.getByTestId(testid).click();
}

/** Fills a field and presses Enter. */
export async function enter(page: Page, testid: string, text: string): Promise<void> {
  await page.getByTestId(testid).fill(text);
  await page.getByTestId(testid).press('Enter');
}

/** Types at the end of a line of the open note. */
export async function typeAfter(page: Page, line: string, text: string): Promise<void> {
  await page.getByTestId('editor-text').getByText(line).click();
  await page.keyboard.press('End');
  await page.keyboard.type(text);
}

/** Changes a setting through Anna's member. */
export async function configure(path: string, setting: object): Promise<void> {
  const answer = await answered(() => anna().ask('PUT', path, { body: JSON.stringify(setting) }));
  assert.equal(answer.status, 200, answer.text);
}

/** Writes the versions of a note in sequence. */
export async function seedNote(bucket: string, key: string, ...versions: readonly string[]): Promise<void> {
  await writeInTurn(stage.members, { bucket, key, contentType: 'text/markdown', versions });
}

export async function seedTable(
  bucket: string,
  columns: readonly object[],
  rows: Readonly<Record<string, object>>,
): Promise<void> {
  await configure(`/v1/buckets/${bucket}/columns`, { columns });
  for (const [key, row] of Object.entries(rows))
    await writeInTurn(stage.members, { bucket, key, contentType: 'application/json', versions: [JSON.stringify(row)] });
}

/** Waits until Ben reads exactly this text, these bytes or this row, without a conflict. */
export function assertStored(bucket: string, key: string, expected: string | object): Promise<void> {
  return soon(async () => {
    const answer = await ben().ask('GET', pathOf(bucket, key));
    assert.equal(answer.status, 200, answer.text);
    if (typeof expected === 'string') assert.equal(answer.text, expected);
    else assert.deepEqual(Buffer.isBuffer(expected) ? answer.bytes : answer.json(), expected);
  });
}

/** Waits until Ben lists exactly these keys. */
export function assertKeys(bucket: string, expected: readonly string[]): Promise<void> {
  return soon(async () => {
    const { keys }: { keys: { key: string }[] } = (await ben().ask('GET', `/v1/buckets/${bucket}/keys`)).json();
    assert.deepEqual(
      keys.map(({ key }) => key),
      expected,
    );
  });
}

/** Waits until Ben's response to a GET contains the expected fields and items. */
export function assertContains(path: string, expected: object): Promise<void> {
  return soon(async () => assert.partialDeepStrictEqual((await ben().ask('GET', path)).json(), expected));
}
