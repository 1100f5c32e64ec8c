/** Saves a screenshot of each open page when a test fails, and with `TEST_TRACE=1` a Playwright trace. */
import { basename, join } from 'node:path';
import { afterEach } from 'node:test';
import type { BrowserContext } from 'playwright-core';
import { CACHE } from '../../runner/project.ts';

const IS_TRACING = process.env['TEST_TRACE'] === '1';
const FOLDER = join(CACHE, 'failures', `${basename(process.argv[1] ?? '', '.test.ts')}-${process.pid}`);
/** A frozen page must not delay the report for long. */
const SCREENSHOT_MS = 15_000;
const NAME_LENGTH = 60;

const contexts = new Set<BrowserContext>();
let saved = 0;

/** Includes the context in failure reports until it closes. */
export async function watchContext(context: BrowserContext): Promise<void> {
  contexts.add(context);
  context.on('close', () => contexts.delete(context));
  if (IS_TRACING) await context.tracing.start({ screenshots: true, snapshots: true, sources: true });
}

/** Registers a hook that calls `captureFailure` after each failed test. `setStage` does this for its file. */
export function captureFailedTests(): void {
  afterEach(async (t) => {
    if ('error' in t && t.error) await captureFailure(t.name);
  });
}

/** Saves the files and prints their paths. Never throws, because that would hide the test's own error. */
export async function captureFailure(title: string): Promise<void> {
  const name = title.replaceAll(/\W+/g, '-').slice(0, NAME_LENGTH);
  for (const context of contexts) {
    for (const page of context.pages().filter((open) => open.url() !== 'about:blank'))
      await save('Screenshot', `${name}.png`, (path) => page.screenshot({ path, timeout: SCREENSHOT_MS }));
    if (IS_TRACING)
      await save('Trace', `${name}.zip`, async (path) => {
        await context.tracing.stopChunk({ path });
        await context.tracing.startChunk();
      });
  }
}

async function save(kind: string, name: string, write: (path: string) => Promise<unknown>): Promise<void> {
  saved += 1;
  const path = join(FOLDER, `${saved}-${name}`);
  try {
    await write(path);
    console.log(`${kind}: ${path}`);
  } catch (error) {
    console.log(`${kind} failed: ${String(error)}`);
  }
}
