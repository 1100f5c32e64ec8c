// @tier ci
// @needs electron, session
/** Tests the app among other programs, with a teammate: the clipboard, an editor, notifications, the tray and quitting. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { JSHandle, Page } from 'playwright-core';
import { removeDir, type RunningMember, startTeam, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { goTo } from '../harness/browser.ts';
import { captureFailedTests } from '../harness/failures.ts';
import { soon } from '../harness/polling.ts';
import { type DesktopSession, readClipboard, startDesktopSession, writeClipboard } from './desktop-session.ts';
import { chooseMenuItem, type DesktopUnderTest, launchDesktop, untilShown } from './electron-harness.ts';

const KEYS = '/v1/buckets/shop/keys';
const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

let dir: string;
let ben: RunningMember;
let session: DesktopSession;
let desktop: DesktopUnderTest;
let page: Page;

captureFailedTests();

before(async () => {
  dir = await temporaryDir();
  session = await startDesktopSession(join(dir, 'home'));
  [ben = assert.fail()] = await startTeam(dir, 1, 'Lab', () => ['--person', 'Ben']);
  await write('Plan.md', 'text/markdown', '');
  const { invite } = (await ben.ask('POST', '/v1/invites', { body: '{}' })).json();
  await launch({ RINGLEAF_JOIN: invite });
}, TIMEOUT);
after(async () => {
  await desktop?.kill();
  await ben?.kill();
  await session?.stop();
  await removeDir(dir);
});

test('text, an image and a file are pasted from the clipboard, and text is copied to it', TIMEOUT, async () => {
  const paste = async (type: string, content: Buffer | string): Promise<void> => {
    await writeClipboard(desktop.display, type, content);
    await page.keyboard.press('Control+v');
  };
  await goTo(page, '#/keys/shop/Plan.md');
  await page.locator('.cm-content').click();
  await paste('UTF8_STRING', 'Grüße ');
  await untilText('Plan.md', /^Grüße $/);
  await writeClipboard(desktop.display, 'text/html', '<p>für <b>Zoë</b></p>');
  await chooseMenuItem(desktop.app, 'Paste');
  await untilText('Plan.md', /^Grüße für \*\*Zoë\*\*$/);
  await page.keyboard.press('Control+a');
  await page.keyboard.press('Control+c');
  await soon(async () => assert.match(String(await readClipboard(desktop.display, 'text/html')), /<strong>Zoë/));

  await page.keyboard.press('Control+End');
  await paste('image/png', PIXEL);
  const link = /!\[Picture [^\]]+\]\((.+\.png)\)/;
  await untilText('Plan.md', link);
  const [, image = ''] = link.exec(String(await read('Plan.md'))) ?? [];
  assert.equal((await read(decodeURIComponent(image))).subarray(1, 4).toString(), 'PNG');

  const path = join(dir, 'Maß 1.bin');
  const bytes = randomBytes(1_500_000);
  await writeFile(path, bytes);
  await openFolder();
  await paste('text/uri-list', `${pathToFileURL(path).href}\r\n`);
  await soon(async () => assert.ok((await read('Maß 1.bin')).equals(bytes)));
});

test('Open starts the default program, whose saves reach the team', TIMEOUT, async () => {
  await write('Maße & Co.csv', 'text/csv', 'Width\n');
  await goTo(page, `#/keys/shop/${encodeURIComponent('Maße & Co.csv')}`);
  await page.getByTestId('open-file').click();
  // Unlike opening it only for writing, this does not block until the editor has started.
  const keys = await open(session.editorKeys, 'r+');
  try {
    await keys.write('Height\n');
    await untilText('Maße & Co.csv', /^Width\nHeight\n$/);
    // The window still responds while the editor runs.
    await page.getByTestId('edit-status').getByText('Saved to Ringleaf.').waitFor();
    await keys.write('Depth\n');
    await untilText('Maße & Co.csv', /^Width\nHeight\nDepth\n$/);
  } finally {
    await keys.close();
  }
});

test('Open shows a file without a program in its folder', TIMEOUT, async () => {
  await write('Hall.dwg', 'image/vnd.dwg', Buffer.from([0, 0x81, 0xff, 0]));
  await goTo(page, '#/keys/shop/Hall.dwg');
  await page.getByTestId('file').waitFor();
  await page.getByTestId('open-file').click();
  await untilShown(() => session.reported('reveal').length > 0);
  assert.match(session.reported('reveal').join(), /^file:\/\/[^,]+\/Hall\.dwg$/);
});

test('a mention reaches the notification service, and a click opens the comment', TIMEOUT, async () => {
  const isVisible = () => desktop.app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible());
  await openFolder();
  await answerDialogs('Keep running');
  await chooseMenuItem(desktop.app, 'Close');
  await soon(async () => assert.equal(await isVisible(), false));
  const body = JSON.stringify({ text: 'Is <b> & co. right?', mentions: ['Ada'] });
  await answered(() => ben.ask('POST', `${KEYS}/Plan.md/comments`, { body }));
  await soon(() => Promise.resolve(assert.notDeepEqual(session.reported('notify'), [])), SLOW);
  assert.deepEqual(session.reported('notify'), [[1, '1 new comment', 'Ben on Plan: Is &lt;b> &amp; co. right?']]);
  session.clickNotification(1);
  await soon(async () => assert.equal(await isVisible(), true));
  await page.getByTestId('comment').getByText('Is <b> & co. right?').waitFor();
});

test('reloading and quitting during an upload ask, and the tray names it', TIMEOUT, async () => {
  await startUpload('Film.bin');
  await untilTray(/Uploading…$/);
  const asked = await answerDialogs('Cancel');
  await chooseMenuItem(desktop.app, 'Reload');
  await soon(async () => assert.deepEqual(await asked.jsonValue(), ['Reload and cancel the uploads?']));
  await answerQuit('Files are still transferring', 'Keep Ringleaf open');

  await page.getByTestId('upload-stop').click();
  await untilTray(/Upload paused$/);
  await answerQuit('Some uploads aren’t finished', 'Quit anyway');
  await desktop.ended();

  await launch();
  await page.getByTestId('upload').getByText('Ringleaf closed before the upload finished').waitFor();
});

test('a quit that waits for an upload ends once the teammate has the file', TIMEOUT, async () => {
  const { bytes, finish } = await startUpload('Film 2.bin');
  await untilTray(/Uploading…$/);
  await quit('Files are still transferring');
  const closed = desktop.app.waitForEvent('close');
  await finish();
  await closed;
  await desktop.ended();
  assert.ok((await ben.ask('GET', `${KEYS}/Film%202.bin?r=1`)).bytes.equals(bytes));
});

async function launch(extra: Readonly<Record<string, string>> = {}): Promise<void> {
  const env = { ...session.env, RINGLEAF_PERSON: 'Ada', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1', ...extra };
  desktop = await launchDesktop({ dataDir: join(dir, 'desktop'), env });
  ({ page } = desktop);
  await page.getByTestId('safety').getByText('Safe to close').waitFor();
}

async function write(key: string, type: string, body: Buffer | string): Promise<void> {
  await writeToAll(ben, `${KEYS}/${encodeURIComponent(key)}`, { headers: { 'content-type': type }, body });
}

async function read(key: string): Promise<Buffer> {
  return (await ben.ask('GET', `${KEYS}/${encodeURIComponent(key)}`)).bytes;
}

function untilText(key: string, pattern: RegExp): Promise<void> {
  return soon(async () => assert.match(String(await read(key)), pattern));
}

function untilTray(pattern: RegExp): Promise<void> {
  return soon(() => Promise.resolve(assert.match(String(session.reported('tooltip').at(-1)), pattern)));
}

async function openFolder(): Promise<void> {
  await goTo(page, '#/keys/shop');
  await page.getByTestId('editor').waitFor({ state: 'detached' });
  await page.getByTestId('key-row').first().waitFor();
}

/** Presses this button in each of the system's message boxes. Returns their messages. */
function answerDialogs(button: string): Promise<JSHandle<string[]>> {
  return desktop.app.evaluateHandle(({ dialog }, label) => {
    const messages: string[] = [];
    dialog.showMessageBox = (...args: unknown[]) => {
      const { message, buttons } = args.at(-1) as { message: string; buttons: string[] };
      messages.push(message);
      return Promise.resolve({ response: buttons.indexOf(label), checkboxChecked: false });
    };
    return messages;
  }, button);
}

/** Adds a file from a disk that stalls after the first part, until `finish`. */
async function startUpload(name: string): Promise<{ readonly bytes: Buffer; readonly finish: () => Promise<void> }> {
  const bytes = randomBytes(3_000_000);
  await writeFile(join(dir, name), bytes);
  await openFolder();
  const disk = await page.evaluateHandle(() => {
    const stall = Promise.withResolvers<void>();
    const readBlob = Reflect.get(Blob.prototype, 'arrayBuffer');
    let reads = 0;
    Blob.prototype.arrayBuffer = async function arrayBuffer(this: Blob) {
      if ((reads += 1) > 1) await stall.promise;
      return readBlob.call(this);
    };
    return stall;
  });
  await page.getByTestId('add-files').setInputFiles(join(dir, name));
  await page.getByTestId('safety').getByText('Uploading…').waitFor();
  return { bytes, finish: () => disk.evaluate((stall) => stall.resolve()) };
}

/** Chooses Quit, and returns the window that asks. */
async function quit(heading: string): Promise<Page> {
  const opened = desktop.app.waitForEvent('window');
  await chooseMenuItem(desktop.app, 'Quit');
  const question = await opened;
  await soon(async () => assert.equal(await question.locator('h1').textContent(), heading));
  return question;
}

async function answerQuit(heading: string, link: string): Promise<void> {
  const question = await quit(heading);
  const box = (await question.getByText(link).boundingBox()) ?? assert.fail(`${link} is hidden`);
  const closed = question.waitForEvent('close');
  // The click closes the window, possibly before it is acknowledged.
  await question.mouse.click(box.x + box.width / 2, box.y + box.height / 2).catch(() => undefined);
  await closed;
}
