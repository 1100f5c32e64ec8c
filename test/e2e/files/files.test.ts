// @tier full
// @needs browser
/** Tests adding, viewing and downloading files in Chromium. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import type { Locator } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { writeApart } from '../harness/apart.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { hostilePdf } from '../harness/hostile-pdf.ts';
import { soon } from '../harness/polling.ts';
import { bilevelPdf, faxPdf, scannedPdf } from '../harness/scanned-pdf.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(0, async () => void stage.members.push(await stage.start('alone', ALONE)));

const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);
/** Padded beyond the value size limit. Decoders ignore bytes after the end of a PNG. */
const PHOTO = Buffer.concat([PIXEL, Buffer.alloc(2_500_000, 7)]);

test('a photo is added, shown and downloaded unchanged', TIMEOUT, async () => {
  const member = stage.member();
  await member.ask('PUT', '/v1/buckets/garden/keys/plan.md', {
    headers: { 'content-type': 'text/markdown' },
    body: '# Beds',
  });
  const opened = await stage.open('#/keys/garden');
  const { page } = opened;
  await page.getByTestId('key-row').first().waitFor();
  await page.getByTestId('add-files').setInputFiles([
    { name: 'Apple tree.png', mimeType: 'image/png', buffer: PHOTO },
    { name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('Prune in March') },
  ]);
  await page.getByTestId('status-footer').getByText('2 files added').waitFor();
  await page.getByTestId('key-row').filter({ hasText: 'Apple tree.png' }).click();
  const picture = page.getByTestId('file-preview').locator('img');
  await picture.waitFor();
  await page.getByTestId('file-kind').filter({ hasText: 'Image · 2.5 MB' }).waitFor();
  assert.equal(
    await picture.evaluate((image) =>
      (image as HTMLImageElement).decode().then(() => (image as HTMLImageElement).naturalWidth),
    ),
    1,
  );
  await screenshotThemes(page, 'file');
  await assertAccessible(page, 'a file');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('save-file').click()]);
  assert.equal(download.suggestedFilename(), 'Apple tree.png');
  assert.ok((await readFile(await download.path())).equals(PHOTO));
  await close(opened);
});

test('a note shows both versions of a conflicting picture', TIMEOUT, async () => {
  await writeApart(stage.members, {
    bucket: 'garden',
    key: 'IMG_1.png',
    contentType: 'image/png',
    versions: [PIXEL, Buffer.concat([PIXEL, PIXEL])],
  });
  await stage
    .member()
    .ask('PUT', '/v1/buckets/garden/keys/Gate.md', {
      headers: { 'content-type': 'text/markdown' },
      body: '![The gate](IMG_1.png)\n\nEnd.',
    });
  const opened = await stage.open('#/keys/garden/Gate.md');
  const text = opened.page.getByTestId('editor-text');
  await text.getByText('2 images are named “IMG_1.png”').waitFor();
  await soon(async () => assert.equal(await text.locator('img[src^="blob:"]').count(), 2));
  await close(opened);
});

test('a picture opened in a new tab never runs at the window’s origin', TIMEOUT, async () => {
  const svg =
    '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"><script>localStorage.setItem("ran", "yes")</script><rect width="7" height="7"/></svg>';
  const padded = (bytes: number): string => svg + `<!--${' '.repeat(100_000)}-->`.repeat(bytes / 100_000);
  const put = (key: string, type: string, body: string) =>
    stage.member().ask('PUT', `/v1/buckets/art/keys/${key}`, { headers: { 'content-type': type }, body });
  await put('Logo.svg', 'image/svg+xml', padded(1_100_000));
  await put('Large.svg', 'image/svg+xml', padded(8_500_000));
  await put('Note.md', 'text/markdown', '![Logo](Logo.svg)\n\nEnd.');
  const opened = await stage.open('#/keys/art');
  const { page, context } = opened;
  for (const [key, area] of [
    ['Note.md', 'editor-text'],
    ['Logo.svg', 'file-preview'],
    ['Large.svg', 'file-preview'],
  ] as const) {
    await goTo(page, `#/keys/art/${key}`);
    const picture = page.getByTestId(area).getByRole('img', { name: key === 'Note.md' ? 'Logo' : key, exact: true });
    await soon(async () =>
      assert.equal(await picture.evaluate((image: HTMLImageElement) => image.naturalWidth), 7, key),
    );
    const tab = await context.newPage();
    // The browser downloads an attachment instead of displaying it.
    await tab
      .goto(await picture.evaluate((image: HTMLImageElement) => image.src))
      .catch((error: Error) => assert.match(error.message, /Download is starting/));
    assert.equal(await tab.evaluate(() => window.origin), 'null', key);
    await tab.close();
  }
  assert.equal(await page.evaluate(() => localStorage.getItem('ran')), null);
  await close(opened);
});

test('a 600 dpi scan is drawn; omitted pictures are reported', TIMEOUT, async () => {
  const a4 = { width: 4961, height: 7016 };
  const huge = { width: 30_000, height: 30_000 };
  const scan = bilevelPdf([
    a4,
    huge,
    { width: 8, height: 8, mask: huge },
    { width: 800, height: 800, filter: 'DCTDecode' },
  ]);
  await stage
    .member()
    .ask('PUT', '/v1/buckets/art/keys/Scan.pdf', { headers: { 'content-type': 'application/pdf' }, body: scan });
  const opened = await stage.open('#/keys/art');
  const { page } = opened;
  await page.evaluate(() => Object.defineProperty(navigator, 'pdfViewerEnabled', { value: false }));
  await goTo(page, '#/keys/art/Scan.pdf');
  assert.deepEqual(await shadesOf(page.locator('[data-page="1"] canvas[data-state=drawn]')), [0, 255]);
  assert.equal(await page.locator('[data-page="1"] figcaption').count(), 0);
  for (const number of [2, 3, 4]) {
    await page.locator(`[data-page="${number}"]`).scrollIntoViewIfNeeded();
    await page.getByText(`An image on page ${number} is damaged or too large`).waitFor();
  }
  await screenshotThemes(page, 'file-picture-left-out');
  await assertAccessible(page, 'a PDF with a picture left out');
  await close(opened);
});

test('a scan in the fax encoding is drawn', TIMEOUT, async () => {
  const headers = { 'content-type': 'application/pdf' };
  await stage.member().ask('PUT', '/v1/buckets/art/keys/Fax.pdf', { headers, body: faxPdf() });
  const opened = await stage.open('#/keys/art');
  const { page } = opened;
  await page.evaluate(() => Object.defineProperty(navigator, 'pdfViewerEnabled', { value: false }));
  await goTo(page, '#/keys/art/Fax.pdf');
  assert.deepEqual(await shadesOf(page.locator('canvas[data-state=drawn]')), [0, 255]);
  await close(opened);
});

test('a PDF renders without a built-in viewer', TIMEOUT, async (t) => {
  const opened = await stage.open('#/keys/garden');
  const { page } = opened;
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  const letters = page.waitForResponse((response) => response.url().endsWith('/pdf/cmaps/UniJIS-UCS2-H.bcmap'));
  await page.evaluate(() => Object.defineProperty(navigator, 'pdfViewerEnabled', { value: false }));
  await page.getByTestId('key-row').first().waitFor();
  await page
    .getByTestId('add-files')
    .setInputFiles([{ name: 'Plan.pdf', mimeType: 'application/pdf', buffer: Buffer.from(await hostilePdf(t)) }]);
  await page.getByTestId('key-row').filter({ hasText: 'Plan.pdf' }).click();
  const canvas = page.getByTestId('pdf-pages').locator('canvas[data-state=drawn]');
  assert.deepEqual(await shadesOf(canvas), [0, 255]);
  assert.equal((await letters).status(), 200, 'the character map for Japanese must be served');
  assert.deepEqual(
    asked.filter((url) => !url.startsWith(stage.member().url) && !url.startsWith('blob:')),
    [],
  );
  await close(opened);
});

test('a single spreadsheet can be added as a plain file', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/garden');
  const { page } = opened;
  await page.getByTestId('key-row').first().waitFor();
  await page
    .getByTestId('add-files')
    .setInputFiles([{ name: 'Budget.csv', mimeType: 'text/csv', buffer: Buffer.from('Item,Cost\nOil,=1+1\n') }]);
  await page.getByTestId('sheet-keep').click();
  await page.getByTestId('key-row').filter({ hasText: 'Budget.csv' }).waitFor();
  assert.equal((await stage.member().ask('GET', '/v1/buckets/garden/keys/Budget.csv')).text, 'Item,Cost\nOil,=1+1\n');
  await close(opened);
});

test('a large PDF shows pages after loading only a few chunks', TIMEOUT, async () => {
  const manual = scannedPdf(24);
  const member = stage.member();
  await member.ask('PUT', '/v1/buckets/garden/keys/Manual.pdf', {
    headers: { 'content-type': 'application/pdf' },
    body: manual,
  });
  const opened = await stage.open('#/keys/garden/Manual.pdf');
  const { page } = opened;
  const pages = page.getByTestId('pdf-pages');
  await pages.locator('[data-page="1"] canvas[data-state=drawn]').waitFor();
  await screenshotThemes(page, 'file-manual');
  await assertAccessible(page, 'a large PDF');
  await page.getByTestId('pdf-page').fill('20');
  await page.getByTestId('pdf-page').press('Enter');
  await pages.locator('[data-page="20"] canvas[data-state=drawn]').waitFor();
  const read = Number(await pages.getAttribute('data-read'));
  assert.ok(read > 0 && read < manual.length * 0.8, `${read} of ${manual.length} bytes were read`);

  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('save-file').click()]);
  assert.match(download.url(), /\/files\/[\w-]{24}$/, 'the browser must download the file directly');
  assert.equal(download.suggestedFilename(), 'Manual.pdf');
  await page.getByText('Check your browser’s downloads').waitFor();
  assert.ok((await readFile(await download.path())).equals(manual));
  await close(opened);
});

/** The brightness at the centre of each half of a page, left then right. */
function shadesOf(canvas: Locator): Promise<readonly (number | undefined)[]> {
  return canvas.evaluate((drawn: HTMLCanvasElement) => {
    const context = drawn.getContext('2d');
    return [0.25, 0.75].map(
      (part) => context?.getImageData(Math.floor(drawn.width * part), Math.floor(drawn.height / 2), 1, 1).data[0],
    );
  });
}
