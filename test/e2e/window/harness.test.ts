// @tier ci
// @needs browser
/** Tests the browser harness: timeouts, failure reports, the reuse of pages, drawing and the accessibility check. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { PATIENCE_MS, SLOW, STEP_MS, TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, newContext, settled } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { ReusablePage } from '../harness/reusable-page.ts';
import { setStage } from '../harness/stage.ts';

const stage = setStage(1);

function outputOf(args: readonly string[], variables: NodeJS.ProcessEnv): Promise<string> {
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined, ...variables };
  return new Promise((resolve) => {
    execFile(process.execPath, args, { env, timeout: PATIENCE_MS }, (_, stdout, stderr) => resolve(stdout + stderr));
  });
}

test('a step waits 30 seconds outside CI', TIMEOUT, async () => {
  const script = `import(${JSON.stringify(import.meta.resolve('../../patience.ts'))}).then((m) => console.log(m.STEP_MS + ' ms'))`;
  assert.match(await outputOf(['-e', script], { CI: undefined, TEST_PATIENCE_MS: undefined }), /^30000 ms/);
  assert.match(await outputOf(['-e', script], { CI: 'true', TEST_PATIENCE_MS: undefined }), /^300000 ms/);
  assert.match(await outputOf(['-e', script], { CI: undefined, TEST_PATIENCE_MS: '70000' }), /^70000 ms/);
});

test('pages and polling use the timeout of a step', TIMEOUT, async (t) => {
  const context = await stage.browser.newContext();
  t.after(() => context.close());
  t.mock.method(stage.browser, 'newContext', async () => context);
  const { mock } = t.mock.method(context, 'setDefaultTimeout');
  await newContext(stage.browser);
  assert.deepEqual(mock.calls[0]?.arguments, [STEP_MS]);

  let attempts = 0;
  t.mock.method(performance, 'now', () => (attempts * STEP_MS) / 2);
  await assert.rejects(
    soon(async () => assert.fail(`attempt ${(attempts += 1)}`)),
    { message: 'attempt 2' },
  );
});

test('a failed test leaves a screenshot, and with TEST_TRACE a trace', TIMEOUT, async (t) => {
  for (const [TEST_TRACE, signatures] of [
    [undefined, ['\x89PNG']],
    ['1', ['\x89PNG', 'PK\x03\x04']],
  ] as const) {
    const output = await outputOf([join(import.meta.dirname, '../fixture/failing-suite.ts')], { TEST_TRACE });
    const paths = output.match(/(?<=^(?:Screenshot|Trace): ).+/gm) ?? assert.fail(output);
    t.after(() => rm(dirname(paths[0]), { recursive: true }));
    assert.match(paths[0], /missing-text\.png$/);
    assert.deepEqual(
      await Promise.all(paths.map(async (path) => (await readFile(path, 'latin1')).slice(0, 4))),
      signatures,
    );
  }
});

function stateOf(page: Page): Promise<object> {
  return page.evaluate(() => ({
    stored: [localStorage.getItem('left'), sessionStorage.getItem('left'), document.cookie, window.name],
    history: history.length,
    width: innerWidth,
    isDark: matchMedia('(prefers-color-scheme: dark)').matches,
    hasReducedMotion: matchMedia('(prefers-reduced-motion: reduce)').matches,
  }));
}

test('a reused page keeps nothing of the previous window', TIMEOUT, async () => {
  const first = await stage.open();
  const { page } = first;
  const fresh = await stateOf(page);
  assert.partialDeepStrictEqual(fresh, { hasReducedMotion: true });
  await page.getByTestId('nav-activity').click();
  await page.setViewportSize({ width: 900, height: 700 });
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'no-preference' });
  await page.evaluate(() => {
    const store = (): void => {
      for (const storage of [localStorage, sessionStorage]) storage.setItem('left', '1');
      document.cookie = window.name = 'left=1';
    };
    store();
    for (const event of ['beforeunload', 'pagehide']) addEventListener(event, store);
  });
  await close(first);
  assert.equal(page.url(), 'about:blank');
  const second = await stage.open();
  assert.ok(second.page === page);
  assert.deepEqual(await stateOf(page), fresh);
  await page.addInitScript('');
  await close(second);
  assert.ok(page.isClosed());
});

test('a page with a lasting change is not reused', TIMEOUT, async () => {
  const changes: readonly ((page: Page) => unknown)[] = [
    (page) => page.route('**', (route) => route.abort()),
    (page) => page.on('request', () => undefined),
    (page) => page.clock.install(),
    (page) => page.keyboard.down('Shift'),
    (page) => page.context().grantPermissions(['clipboard-read']),
  ];
  for (const change of changes) {
    const context = await newContext(stage.browser);
    const reusable = new ReusablePage(await context.newPage(), { width: 800, height: 600 });
    assert.ok(reusable.isUnaltered);
    await change(reusable.page);
    assert.ok(!reusable.isUnaltered, String(change));
    await context.close();
  }
});

test('a screen that has passed axe fails once a style lowers its contrast', TIMEOUT, async () => {
  const opened = await stage.open('#/home');
  const { page } = opened;
  await page.getByTestId('home').waitFor();
  await assertAccessible(page, 'Home');
  // An adopted style sheet changes no element or attribute.
  await page.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('@media (prefers-color-scheme: dark) { * { color: #444 !important } }');
    document.adoptedStyleSheets.push(sheet);
  });
  await assert.rejects(assertAccessible(page, 'Home'), { message: /^Home, dark.*color-contrast/s });
  await close(opened);
});

test('a page keeps drawing when a resize reveals slow content while its threads are busy', TIMEOUT, async (t) => {
  const context = await newContext(stage.browser, { viewport: { width: 600, height: 490 } });
  t.after(() => context.close());
  const page = await context.newPage();
  const blurs = '<div style="position: absolute; inset: 20px; background: currentcolor; filter: blur(4px)"></div>';
  await page.setContent(
    `<body style="height: 3000px"><main style="position: absolute; top: 540px; padding: 75px"></main><button>Next</button>`,
  );
  const picture = await page.evaluateHandle(() => {
    const canvas = new OffscreenCanvas(1000, 1000);
    canvas.getContext('2d')?.fillRect(0, 0, 500, 500);
    return canvas.convertToBlob();
  });
  await page.locator('main').evaluate((main, html) => void (main.innerHTML = html), blurs.repeat(800));
  await settled(page);
  await page.setViewportSize({ width: 600, height: 760 });
  await picture.evaluate(async (blob) => {
    await Promise.all(Array.from({ length: 150 }, async () => (await createImageBitmap(blob)).close()));
  });
  await page.getByRole('button').click(SLOW);
  assert.equal(await page.locator('button:focus').count(), 1);
});
