// @tier full
// @needs browser
/** Tests merging a long note, formatted passages and the single changes of a sentence, in a team of three. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf } from '../harness/apart.ts';
import { assertReachable, assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(3);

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

function put(index: number, key: string, type: string, body: string, seen?: string) {
  const headers = { 'content-type': type, 'x-causal-context': seen, 'idempotency-key': crypto.randomUUID() };
  return answered(() => stage.member(index).ask('PUT', pathOf('Protocols', key), { headers, body }));
}

/** Writes the base, and then each version over it through another member. Returns the base's context. */
async function conflict(key: string, type: string, base: string, versions: readonly string[]): Promise<string> {
  const seen = String((await put(0, key, type, base)).headers['x-causal-context']);
  for (const [index, version] of versions.entries()) await put(index, key, type, version, seen);
  return seen;
}

function stepsOn(page: Page) {
  return {
    card: (heading: string) => page.locator(`[data-testid=merge-card][data-label="${heading}"]`),
    check: async (name: string, assertion = assertUsable): Promise<void> => {
      for (const width of [390, 1_280]) {
        await page.setViewportSize({ width, height: width === 390 ? 2_400 : 1_300 });
        await screenshotThemes(page, `passages-${name}-${width}`);
      }
      await assertion(page, name);
    },
    save: async (key: string, result: string): Promise<void> => {
      await page.getByTestId('merge-save').click();
      await page.getByTestId('merge-saved').waitFor();
      await soon(async () => assert.deepEqual(await siblingsOf(stage.member(1), 'Protocols', key), [result]));
    },
  };
}

const checks = (of: string): string =>
  Array.from({ length: 20 }, (_, at) => `- Check ${of} ${at + 1}, and sign its log.`).join('\n');

const visitors = (rule: string): string =>
  `Visitors sign in at the front desk and wear a badge at all times. They ${rule}, and never work alone.\n`;

const handbook = ({
  opens = '8:00',
  rule = 'leave by 17:00',
  p1 = 'Shelf | Cleo',
  n3 = 'Shelf',
  extra = '',
}): string => `# Handbook

${checks('bench')}

## Hours

The lab opens at ${opens} on weekdays.

## Visitors

${visitors(rule)}
Tours are booked a week ahead.

${checks('freezer')}

## Storage

| Buffer | Place | Owner |
| --- | --- | --- |
| TE | Bench | Anna |
| P1 | ${p1} |
| P2 | Cabinet | Ben |
| N3 | ${n3} | Ben |
| EB | Bench | Cleo |

## Closing

- Shut the windows.
${extra}${checks('hood')}
`;

// @tier ci
test('a long note shows each version once, and keeps a typed result for review', TIMEOUT, async () => {
  const extra = '- Turn off the gas.\n';
  const seen = await conflict('Handbook.md', 'text/markdown', handbook({}), [
    handbook({ rule: 'leave by 18:00', p1: 'Fridge | Anna', extra }),
    handbook({ rule: 'stay with their host', p1: 'Cold room | Ben', opens: '7:30', n3: 'Hood' }),
  ]);
  const opened = await stage.open('#/conflicts/Protocols/Handbook.md');
  const { page } = opened;
  const { card, check, save } = stepsOn(page);
  const text = page.getByTestId('merge-text');
  const automatic = page.getByTestId('automatic-passage');

  await card('Visitors')
    .getByRole('radio', { name: /stay with their host.*Ben Ito/ })
    .waitFor();
  assert.equal(await text.getByText('Visitors sign in').count(), 2);
  assert.equal(await automatic.count(), 3);
  assert.deepEqual(await automatic.filter({ hasText: 'Ben Ito' }).locator('del, ins').allInnerTexts(), [
    '8:00',
    '7:30',
    'Shelf',
    'Hood',
  ]);
  assert.doesNotMatch(await text.innerText(), /\||hood 10/);
  assert.deepEqual(await card('Storage').locator('td ins').allInnerTexts(), ['Fridge', 'Anna', 'Cold room', 'Ben']);
  await text.getByRole('button', { name: /unchanged lines Storage/ }).waitFor();
  await check('long');

  await automatic.first().getByRole('button').press('Enter');
  await card('Hours').locator(':focus').press('0');
  await card('Storage').getByTestId('combine-changes').click();
  for (const name of [/Fridge/, /: Ben$/])
    await card('Storage').getByRole('cell').getByRole('button', { name }).click();
  const rule = 'stay with their host until 18:00';
  await card('Visitors').getByTestId('result-cell').click();
  await card('Visitors').getByRole('textbox').fill(visitors(rule));
  await put(2, 'Handbook.md', 'text/markdown', handbook({ rule: 'leave by 16:00' }), seen);
  await page.getByRole('button', { name: 'Load latest' }).click();
  await card('Visitors')
    .getByRole('radio', { name: /16:00.*Cleo Diaz/ })
    .waitFor();
  assert.ok(await page.getByTestId('merge-save').isDisabled());
  await check('review', assertReachable);
  await card('Visitors').getByTestId('merge-confirm').click();

  await text.getByRole('button', { name: 'Show 19 unchanged lines' }).last().press('Enter');
  await text.locator(':focus').getByText('hood 10').waitFor();
  await save('Handbook.md', handbook({ rule, p1: 'Fridge | Ben', n3: 'Hood', extra }));
  await close(opened);
});

test('a renamed heading is one question, and a disputed item leaves the ticks around it', TIMEOUT, async () => {
  const week = (day: string, task: string, [milk, eggs, tea]: readonly string[]): string =>
    `## ${day}\n\n${task} the boiler.\n\nLunch is at noon.\n\n${task} the roof.\n\n## Shop\n\n- [${milk}] milk\n- [ ] ${eggs} eggs\n- [${tea}] tea\n`;
  await conflict('Week.md', 'text/markdown', week('Monday', 'Check', [' ', 'some', ' ']), [
    week('Tuesday', 'Check', ['x', 'six', ' ']),
    week('Monday', 'Repair', [' ', 'twelve', 'x']),
  ]);
  const opened = await stage.open('#/conflicts/Protocols/Week.md');
  const { page } = opened;
  const { card, check, save } = stepsOn(page);
  await card('Monday')
    .getByText('One version changes “\u2068Monday\u2069”, and another edits the text below it.')
    .waitFor();
  assert.equal(await page.getByTestId('merge-card').count(), 2);
  await card('Monday').getByRole('radio').first().click();
  await page.getByTestId('dependent-passage').last().locator('ins', { hasText: 'Repair' }).waitFor();
  await card('Shop').getByTestId('merge-take').filter({ hasText: 'twelve' }).click();
  await check('cause');
  await card('Monday').getByTestId('result-cell').click();
  await card('Monday').getByRole('textbox').first().fill('## Friday');
  await save('Week.md', week('Friday', 'Repair', ['x', 'twelve', 'x']));
  await close(opened);
});

test('two people’s edits below a renamed heading share a card', TIMEOUT, async () => {
  const rota = (day: string, boiler: string, roof: string): string =>
    `## ${day}\n\n${boiler} the boiler.\n\nLunch is at noon.\n\n${roof} the roof.\n`;
  await conflict('Rota.md', 'text/markdown', rota('Monday', 'Check', 'Check'), [
    rota('Tuesday', 'Check', 'Check'),
    rota('Monday', 'Repair', 'Check'),
    rota('Monday', 'Check', 'Paint'),
  ]);
  const opened = await stage.open('#/conflicts/Protocols/Rota.md');
  const { page } = opened;
  const { check, save } = stepsOn(page);
  const name = /Repair.*Paint.*Ben Ito.*Cleo Diaz/;
  await page.getByRole('radio', { name }).check();
  await check('sides');
  await page.reload();
  await page.getByRole('radio', { name, checked: true }).waitFor();
  await save('Rota.md', rota('Monday', 'Repair', 'Paint'));
  await close(opened);
});

test('a card is read out as its resulting text, and then what it removes', TIMEOUT, async () => {
  await conflict('Chain.md', 'text/markdown', 'Do not grease it.\n', ['Do grease it.\n', 'Do not oil it.\n']);
  const opened = await stage.open('#/conflicts/Protocols/Chain.md');
  const { page } = opened;
  await page.getByRole('radio', { name: /^Do not oil/ }).waitFor();
  const card = page.getByRole('radio', { name: /^Do grease it\. Removed: not / });
  assert.equal(await card.count(), 1);
  await card.check();
  await stepsOn(page).save('Chain.md', 'Do grease it.\n');
  await close(opened);
});

test('plain text stays unformatted, and "Keep both" shows its result', TIMEOUT, async () => {
  await conflict('Order.txt', 'text/plain', '# Order\n', ['# Order\n*Tips*\n', '# Order\nGloves\n']);
  const opened = await stage.open('#/conflicts/Protocols/Order.txt');
  const { page } = opened;
  await page.getByTestId('take-both').getByText('Gloves').waitFor();
  await page.getByRole('radio', { name: 'Keep both' }).click();
  for (const line of ['*Tips*', 'Gloves']) await page.getByTestId('passage-result').getByText(line).waitFor();
  const card = await page.getByTestId('passage-result').textContent();
  await page.getByTestId('merge-show-preview').click();
  const preview = await page.getByTestId('merge-preview').innerText();
  assert.deepEqual(card?.match(/Tips|Gloves/g), preview.match(/Tips|Gloves/g), 'the card has the saved order');
  await page.keyboard.press('Escape');
  await page.getByRole('radio', { name: 'Add nothing' }).click();
  await stepsOn(page).save('Order.txt', '# Order\n');
  await close(opened);
});

test('passages are formatted under their headings, and each change is taken by a click or a key', TIMEOUT, async () => {
  await stage.member(2).kill();
  await conflict('Prep.md', 'text/markdown', note(5, 4, 'Shelf'), [note(10, 4, 'Fridge'), note(15, 20, 'Cold room')]);
  await conflict('Confocal', 'application/json', row('Monday', 'Cleo'), [row('Friday', 'Cleo'), row('Monday', 'Ben')]);
  const opened = await stage.open('#/conflicts/Protocols/Prep.md');
  const { page } = opened;
  const { card, check, save } = stepsOn(page);

  await soon(async () => assert.deepEqual(await card('Spinning').locator('ins').allInnerTexts(), ['10', '15', '20']));
  assert.doesNotMatch(await page.getByTestId('merge-text').innerText(), /[*#|[]|line \d/);
  await card('Spinning').getByTestId('combine-changes').click();
  await card('Spinning').getByTestId('take-phrase').filter({ hasText: '10' }).click();
  await page.reload();
  await card('Spinning').getByText('1 unresolved change').waitFor();
  await card('Spinning').getByTestId('take-phrase').filter({ hasText: '20' }).click();
  await card('Storage').getByTestId('merge-take').locator('td', { hasText: 'Fridge' }).click();
  await check('note');
  await save('Prep.md', note(10, 20, 'Fridge'));

  await goTo(page, '#/conflicts/Protocols/Confocal');
  await page.locator('[data-label=Remark] [data-decision]').focus();
  for (const key of ['w', '1', '2']) await page.keyboard.press(key);
  await card('Page text › Care').locator(':focus').waitFor();
  await page.keyboard.press('b');
  await check('row');
  await save('Confocal', row('Friday', 'Ben'));
  await close(opened);
});

const prices = ({ tube = '6,50', saddle = '31,00', place = 'A', stock = '10', bell = '4,20', extra = '' }): string =>
  `Item;Shelf;Note;Stock;Price\r\n${['Chain', 'Pedal', 'Spoke', 'Rim', 'Tyre', 'Brake'].map((item) => `${item};A;;8;12,00\r\n`).join('')}` +
  `Tube;A;;40;${tube}\r\nSaddle;${place};"Leather;\nbrown";${stock};${saddle}\r\nBell;A;;15;${bell}\r\nLamp;A;;3;19,90\r\n${extra}`;

test('a CSV file asks only about its disputed cells, and other rows merge with one click', TIMEOUT, async () => {
  const [lock, pump] = ['Lock;A;;5;24,00\r\n', 'Pump;A;;2;18,00\r\n'];
  await conflict('Prices.csv', 'text/csv', prices({}), [
    prices({ tube: '6,90', saddle: '33,00', stock: '9' }),
    prices({ saddle: '35,00', stock: '9', place: 'B', bell: '4,50', extra: lock }),
  ]);
  for (const key of ['North.csv', 'South.csv'])
    await conflict(key, 'text/csv', prices({}), [prices({ tube: '6,90' }), prices({ saddle: '35,00', extra: pump })]);
  const merged = prices({ tube: '6,90', saddle: '35,00', extra: pump });
  const opened = await stage.open('#/conflicts/Protocols/Prices.csv');
  const { page } = opened;
  const { check, save } = stepsOn(page);
  const cell = (heading: string) => page.locator(`[data-label="Saddle › ${heading}"]`);
  const result = page.getByTestId('row-result');
  await cell('Stock').getByTestId('take-sum').filter({ hasText: '10 − 1 − 1 = 8' }).click();
  assert.equal(await page.getByRole('radiogroup').count(), 2);
  assert.deepEqual(await result.locator('th').allTextContents(), ['Item', 'Shelf', 'Note', 'Stock', 'Price']);
  await result.locator('mark').waitFor();
  await check('csv');
  for (const key of ['j', 'e']) await page.keyboard.press(key);
  await cell('Price').locator('textarea:focus').waitFor();
  await page.keyboard.type('34,00');
  await page.keyboard.press('Enter');
  await soon(async () => assert.deepEqual(await result.locator('ins').allTextContents(), ['B', '8', '34,00']));
  await save(
    'Prices.csv',
    prices({ tube: '6,90', saddle: '34,00', place: 'B', stock: '8', bell: '4,50', extra: lock }),
  );

  await goTo(page, '#/conflicts/Protocols/North.csv');
  await page.getByTestId('automatic-passage').filter({ hasText: 'Pump' }).waitFor();
  await save('North.csv', merged);

  await goTo(page, '#/conflicts');
  await page.getByTestId('apply-all-safe').click();
  await page.getByTestId('safe-item').getByRole('cell', { name: 'Pump' }).waitFor();
  await check('csv-bulk');
  await page.locator('[data-testid=safe-apply]:enabled').click();
  await soon(async () => assert.deepEqual(await siblingsOf(stage.member(1), 'Protocols', 'South.csv'), [merged]));
  await close(opened);
});
