// @tier full
// @needs browser, namespaces
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { goTo } from '../harness/browser.ts';
import { Computers } from '../harness/computers.ts';
import { captureFailedTests } from '../harness/failures.ts';
import {
  assertNoLetterLost,
  createMinutes,
  DISTINCT_ITEMS,
  MINUTES_ROUTE,
  typeLikePerson,
} from '../harness/minutes.ts';
import { cursorAfter } from '../harness/note-lines.ts';
import { soon } from '../harness/polling.ts';

captureFailedTests();

test('no letter is lost when the network is cut and returns in mid-sentence', TIMEOUT, async (t) => {
  const computers = await Computers.create(['anna', 'ben']);
  t.after(() => computers.destroy());
  const anna = await computers.start('anna', ['--create-team', 'Orchard', '--partitions', '8']);
  const ben = await computers.start('ben', ['--join', (await anna.member.ask('POST', '/v1/invites')).json().invite]);
  await allSeeAll(computers.members);
  await createMinutes(anna.member);
  const pages = [anna.page, ben.page];
  for (const page of pages) {
    await goTo(page, MINUTES_ROUTE);
    await cursorAfter(page, 'Welcome');
  }
  const type = (from: number, to?: number): Promise<unknown> =>
    Promise.all(pages.map((page, seat) => typeLikePerson(page, DISTINCT_ITEMS[seat]?.slice(from, to) ?? '')));

  await type(0, 33);
  computers.lab.cut('ben');
  await type(33, 50);
  await soon(async () => {
    const known: { liveness: string }[] = (await anna.member.ask('GET', '/v1/members')).json();
    assert.ok(
      known.some(({ liveness }) => liveness !== 'alive'),
      'the cut must be noticed',
    );
  }, SLOW);
  await type(50, 57);
  computers.lab.heal('ben');
  await type(57);
  await assertNoLetterLost(computers.members, pages, DISTINCT_ITEMS);
});
