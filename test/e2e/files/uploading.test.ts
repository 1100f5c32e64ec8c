// @tier ci
// @needs browser
/** Tests what the window says during an upload, and that it is not left unasked. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
import { LinkGate } from '../harness/link-gate.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const KEYS = '/v1/buckets/garden/keys';
const stage = shareStage(2, async () => {
  await stage.member().ask('PUT', `${KEYS}/Plan.md`, { headers: { 'content-type': 'text/markdown' }, body: 'Beds' });
});

const largeFile = (name: string) => ({ name, mimeType: 'application/octet-stream', buffer: randomBytes(1_500_000) });
const textFile = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

async function openGated(t: TestContext): Promise<{ readonly page: Page; readonly gate: LinkGate }> {
  const opened = await stage.open('#/keys/garden');
  t.after(() => close(opened));
  const { page } = opened;
  const gate = await LinkGate.before(page);
  await page.reload();
  await page.getByTestId('key-row').first().waitFor();
  await untilStatus(page, 'Safe to close');
  return { page, gate };
}

function untilStatus(page: Page, text: string): Promise<void> {
  return soon(async () => assert.equal(await page.getByTestId('safety').textContent(), text));
}

/** Starts a reload, and answers the browser's question. */
async function reload(page: Page, answer: 'accept' | 'dismiss'): Promise<void> {
  const asked = page.waitForEvent('dialog');
  await page.evaluate(() => void setTimeout(() => location.reload()));
  const dialog = await asked;
  assert.equal(dialog.type(), 'beforeunload');
  await dialog[answer]();
}

test('a running, paused or failed upload is shown, and a reload asks', TIMEOUT, async (t) => {
  const { page, gate } = await openGated(t);
  const file = largeFile('huge.bin');
  gate.hold('putPart');
  await page.getByTestId('add-files').setInputFiles(file);
  await untilStatus(page, 'Uploading…');
  await page.getByTestId('status-footer').click();
  await page.getByTestId('last-step').getByText('Upload of huge.bin').waitFor();
  await screenshotThemes(page, 'uploading');
  await assertAccessible(page, 'the status during an upload');
  await page.keyboard.press('Escape');
  await reload(page, 'dismiss');

  await page.getByTestId('upload-stop').click();
  await untilStatus(page, 'Upload paused');
  await reload(page, 'dismiss');

  gate.release();
  gate.refuse('putFile', { code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  await page.getByTestId('upload-resume').click();
  await untilStatus(page, 'Upload failed');
  await reload(page, 'accept');
  await page.getByTestId('upload').getByText('Ringleaf closed before the upload finished').waitFor();

  gate.release();
  await page.getByTestId('key-row').first().waitFor();
  await page.getByTestId('add-files').setInputFiles(file);
  await page.getByTestId('status-footer').getByText('1 file added').waitFor();
  await untilStatus(page, 'Safe to close');
  await page.getByTestId('status-footer').click();
  await page.getByTestId('last-step').getByText('Added huge.bin').waitFor();
  assert.ok((await stage.member(1).ask('GET', `${KEYS}/huge.bin`)).bytes.equals(file.buffer));
  page.on('dialog', () => assert.fail('nothing is left to ask about'));
  await page.reload();
});

test('an attachment and the files of each kind of import count as uploads', TIMEOUT, async (t) => {
  const { page, gate } = await openGated(t);
  const expectUpload = async (): Promise<void> => {
    await untilStatus(page, 'Uploading…');
    await reload(page, 'dismiss');
    gate.release();
    await untilStatus(page, 'Safe to close');
  };
  await goTo(page, '#/keys/garden/Plan.md');
  await page.locator('.cm-content').click();
  gate.hold('putPart');
  await page.locator('.cm-content').evaluate((editor) => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([new Uint8Array(1_500_000)], 'Survey.bin'));
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await expectUpload();
  assert.match((await stage.member(1).ask('GET', `${KEYS}/Plan.md`)).text, /\[Survey\]/);

  const backup = (await stage.member().ask('GET', '/v1/export')).text;
  for (const [call, files] of [
    ['uploadFileImport', [textFile('a.md', 'A'), textFile('b.md', 'B')]],
    ['uploadBackup', [textFile('garden.jsonl', backup)]],
  ] as const) {
    await runCommand(page, 'Import');
    gate.hold(call);
    await page.getByTestId('import-file').setInputFiles([...files]);
    await expectUpload();
    await page.reload();
    await page.getByTestId('key-row').first().waitFor();
  }

  await runCommand(page, 'Import');
  await page.getByTestId('import-file').setInputFiles(textFile('Seeds.csv', 'Name,Packs\nKale,2\n'));
  await page.getByRole('dialog').getByText('Kale').first().waitFor();
  gate.hold('uploadSheet');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Import/ })
    .click();
  await expectUpload();
});

test('the status never calls a file safe that no other device has', TIMEOUT, async (t) => {
  const { page, gate } = await openGated(t);
  await stage.member(1).stop();
  await page.getByTestId('members-alive').getByText('will sync later').waitFor();
  const shown = await page.getByTestId('safety').evaluateHandle((status) => {
    const texts: unknown[] = [];
    const options = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.push(status.textContent)).observe(status, options);
    return texts;
  });
  // The window's last status is from before the upload, and says that it is safe to close.
  gate.hold('status');
  await page.getByTestId('add-files').setInputFiles(textFile('small.txt', 'Prune in March'));
  await page.getByTestId('key-row').getByText('small.txt').waitFor();
  await page.getByTestId('uploads').waitFor({ state: 'detached' });
  gate.release();
  await untilStatus(page, '1 change is only on this computer');
  const texts = await shown.jsonValue();
  assert.deepEqual([texts[0], texts.includes('Safe to close')], ['Uploading…', false]);
});
