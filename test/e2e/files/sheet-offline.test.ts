// @tier full
// @needs browser
/** Tests the grid of a workbook whose parts are on offline devices. Only a team of four leaves a device without some. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { unzipSync, zipSync } from 'fflate';
import { startMember, startTeam } from '../../cluster/harness/member-harness.ts';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { workbookWith } from '../../unit/main/exchange/sheets/formula-workbook.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(0);
const PATH = '/v1/buckets/shop/keys/Stock.xlsx';

test('a workbook whose parts are offline opens by itself once an owner is back', TIMEOUT, async (t) => {
  const team = await startTeam(stage.dir, 4, 'Shop');
  t.after(() => Promise.all(team.map((member) => member.kill())));
  const { primaries } = (await (team[0] ?? assert.fail()).ask('GET', `${PATH}/placement`)).json();
  const viewer = team.find(({ memberId }) => primaries.includes(memberId)) ?? assert.fail();
  const others = team.filter((member) => member !== viewer);
  const writer = others[0] ?? assert.fail();
  const parts = { ...unzipSync(workbookWith({ Tools: ['Saw'] })), 'padding.bin': randomBytes(31_000_000) };
  // Search does not read an archive, so it does not copy the parts to the viewer.
  const headers = { 'content-type': 'application/zip' };
  await writeToAll(writer, PATH, { headers, body: Buffer.from(zipSync(parts, { level: 0 })) });
  await Promise.all(others.map((member) => member.kill()));

  const { page, context } = await stage.open('#/keys/shop/Stock.xlsx', viewer);
  await page.getByTestId('sheet-preview').getByRole('button', { name: 'Try again' }).waitFor(SLOW);
  await screenshotThemes(page, 'sheet-offline');
  team.push(await startMember(writer.dataDir, 'again'));
  await page.getByRole('gridcell', { name: 'Saw' }).waitFor(SLOW);
  await context.close();
});
