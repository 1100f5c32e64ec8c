// @tier ci
// @needs electron
/** Tests the main workflow in a real Electron: the window, its member in a utilityProcess, and a teammate. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { ask, removeDir, socketOf, startMember, temporaryDir, until } from '../../cluster/harness/member-harness.ts';
import { allKept, allSeeAll, type Asked, writeUntilDead } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { goTo } from '../harness/browser.ts';
import { chooseMenuItem, type DesktopUnderTest, withDesktop } from './electron-harness.ts';
import { hostilePdf } from '../harness/hostile-pdf.ts';
import { soon } from '../harness/polling.ts';
import { assertMerged, makeConflicts, mergeNote, mergeRecord, screenshot, writeNote } from '../harness/story.ts';
import { describeToken, startAssistant } from '../harness/tokens.ts';

const ENV = { RINGLEAF_NAME: 'Front desk', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1' };
const WELCOME = '/v1/buckets/notes/keys/welcome.md';
const TEXT = { 'content-type': 'text/markdown' };
const WRITES_BEFORE_KILL = 20;

let dir: string;
const mates: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
});
afterEach(async () => {
  await Promise.all(mates.splice(0).map((mate) => mate.kill()));
});
after(() => removeDir(dir));

/** Sends requests to the app's member over its socket file, as the CLI does. */
function overSocket({ dataDir }: DesktopUnderTest): Asked {
  return { ask: (method, path, options) => ask(socketOf(dataDir), method, path, options) };
}

async function startMate(name: string, args: readonly string[]): Promise<RunningMember> {
  const mate = await startMember(join(dir, name), name, args);
  mates.push(mate);
  return mate;
}

/** Creates a team in the window, then invites and starts a teammate. */
async function makeTeam(desktop: DesktopUnderTest, mateName: string): Promise<RunningMember> {
  await desktop.page.getByTestId('team-name').fill('Lab');
  await desktop.page.getByTestId('welcome-person').fill('Anna Berg');
  await desktop.page.getByTestId('welcome-submit').click();
  await desktop.page.getByTestId('team-switcher').waitFor();
  const here = overSocket(desktop);
  const { invite } = (await here.ask('POST', '/v1/invites')).json() as { invite: string };
  const mate = await startMate(mateName, ['--join', invite, '--person', 'Ben Ito']);
  await allSeeAll([here, mate]);
  return mate;
}

// @tier quick
test('a desktop makes a team, merges conflicts and undoes by menu', TIMEOUT, async () => {
  await withDesktop({ env: ENV }, async (desktop) => {
    const { page } = desktop;
    const mate = await makeTeam(desktop, 'Bench');
    const here = overSocket(desktop);
    await writeNote(page);
    await makeConflicts(here, mate);
    await page.getByTestId('nav-conflicts-count').filter({ hasText: '2' }).waitFor();
    await page.getByTestId('nav-conflicts').click();
    await screenshot(page, 'electron-conflicts');
    await mergeRecord(page);
    await screenshot(page, 'electron-merged');
    await mergeNote(page);
    await assertMerged([here, mate]);
    await undoByMenu(desktop);
  });
});

/** Edit ▸ Undo takes back typing in a note, and elsewhere the last step. */
async function undoByMenu(desktop: DesktopUnderTest): Promise<void> {
  const { app, page } = desktop;
  const undo = () => chooseMenuItem(app, 'Undo');
  const isStored = (text: string) =>
    soon(async () => assert.equal((await overSocket(desktop).ask('GET', WELCOME)).text, text));
  await goTo(page, '#/keys/notes/welcome.md');
  await page.getByTestId('editor-text').press('Control+End');
  await page.keyboard.insertText(' Oops');
  await isStored('Written in the window. Oops');
  await undo();
  await isStored('Written in the window.');
  await chooseMenuItem(app, 'Redo');
  await isStored('Written in the window. Oops');
  await undo();
  await isStored('Written in the window.');
  await page.locator('[data-testid=saved-state][data-state=safe]').waitFor();
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('delete-key').click();
  await page.getByTestId('confirm-delete').click();
  await page.getByTestId('editor').waitFor({ state: 'detached' });
  await page.getByTestId('delete-dialog').waitFor({ state: 'detached' });
  await undo();
  await isStored('Written in the window.');
}

test('opening an invite link joins only after confirmation', TIMEOUT, async (t) => {
  const mate = await startMate('inviter', ['--create-team', 'Orchard', '--partitions', '16']);
  assert.equal((await mate.ask('PUT', WELCOME, { headers: TEXT, body: 'Written before you came.' })).status, 200);
  assert.equal(
    (
      await mate.ask('PUT', '/v1/buckets/notes/keys/Plan.pdf', {
        headers: { 'content-type': 'application/pdf' },
        body: await hostilePdf(t),
      })
    ).status,
    200,
  );
  const { invite } = (await mate.ask('POST', '/v1/invites')).json() as { invite: string };
  assert.match(invite, /^ringleaf:\/\/join\//);
  await withDesktop({ env: ENV, args: [invite] }, async (desktop) => {
    const { page } = desktop;
    const here = overSocket(desktop);
    const dialog = page.getByTestId('join-link-dialog');
    await dialog.getByTestId('invite-team').filter({ hasText: 'Orchard' }).waitFor();
    const { words } = ((await mate.ask('GET', '/v1/members')).json() as { words: string[] }[])[0] ?? assert.fail();
    await soon(async () =>
      assert.deepEqual(await dialog.getByTestId('invite-words').locator('li').allInnerTexts(), words),
    );
    assert.equal(
      (await here.ask('GET', '/v1/status')).json().team,
      null,
      'the device must not join before confirmation',
    );
    await screenshot(page, 'electron-join-link');
    await page.getByTestId('join-link-submit').click();
    await page.getByTestId('bucket').filter({ hasText: 'notes' }).click(SLOW);
    await page.getByTestId('key-row').filter({ hasText: 'welcome' }).click();
    await page.getByTestId('editor-text').filter({ hasText: 'Written before you came.' }).waitFor();
    await page.getByTestId('key-row').filter({ hasText: 'Plan.pdf' }).click();
    await page.getByTestId('pdf-pages').locator('canvas[data-state=drawn]').waitFor();
    await allSeeAll([here, mate]);
    const [used] = (await mate.ask('GET', '/v1/invites')).json() as { used: { byName: string } | null }[];
    assert.equal(used?.used?.byName, 'Front desk');
  });
});

test('a killed member restarts and the window loses nothing', TIMEOUT, async () => {
  await withDesktop({ env: ENV }, async (desktop) => {
    const { page } = desktop;
    const mate = await makeTeam(desktop, 'witness');
    const here = overSocket(desktop);
    await writeNote(page);
    await page.getByTestId('editor-text').click();
    await page.keyboard.press('End');
    await page.keyboard.type(' Not saved yet.');
    const drafted = page.getByTestId('editor-text').filter({ hasText: 'Written in the window. Not saved yet.' });
    await drafted.waitFor();

    const acknowledged = new Map<string, string>();
    const writing = writeUntilDead(here, '/v1/buckets/rush/keys/k', acknowledged);
    await until('enough writes are acknowledged', () => Promise.resolve(acknowledged.size >= WRITES_BEFORE_KILL));
    const killed = await memberPid(desktop);
    const lost = page.getByTestId('engine-lost').waitFor();
    process.kill(killed, 'SIGKILL');
    await Promise.all([lost, writing]);
    await soon(async () => assert.ok(await drafted.isVisible(), 'the draft must stay visible'));
    await page.getByTestId('engine-lost').waitFor({ state: 'detached', ...SLOW });
    await soon(async () => assert.notEqual(await memberPid(desktop), killed));
    // A quorum of two needs both members.
    await allSeeAll([here, mate]);
    await allKept(here, acknowledged);
    await until(
      'the teammate has the draft',
      async () => (await mate.ask('GET', WELCOME)).text === 'Written in the window. Not saved yet.',
    );
    await allKept(mate, acknowledged);
  });
});

/** The id of the member's utility process. */
async function memberPid({ app }: DesktopUnderTest): Promise<number> {
  const members = await app.evaluate(({ app: electron }) =>
    electron.getAppMetrics().filter(({ name, serviceName }) => [name, serviceName].includes('Ringleaf member')),
  );
  assert.equal(members.length, 1, JSON.stringify(members));
  return members[0]?.pid ?? assert.fail();
}

// @tier full: starts Electron twice
test('an assistant starts the app’s command line from the configuration in Settings', TIMEOUT, async (t) => {
  await withDesktop({ env: ENV }, async (desktop) => {
    const { page } = desktop;
    await page.getByTestId('team-name').fill('Lab');
    await page.getByTestId('welcome-submit').click();
    await page.getByTestId('team-switcher').waitFor();
    await overSocket(desktop).ask('PUT', WELCOME, { body: 'Hello', headers: TEXT });
    await describeToken(page, 'My assistant', 'notes');
    await page.getByTestId('token-create').click();
    const { mcpServers } = JSON.parse(await page.getByTestId('token-text').inputValue());
    const assistant = await startAssistant(t, mcpServers.ringleaf);
    assert.match((await assistant.attempt('read', { bucket: 'notes', key: 'welcome.md' })).text, /Hello/);
    await assistant.client.close();
  });
});
