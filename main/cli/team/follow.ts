/** `ringleaf watch`: prints a member's events. */
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { writeDurably } from '../../base/disk/durable.ts';
import { codeOf, isMissing } from '../../base/disk/local-file.ts';
import type { ChangePage } from '../../contract/index.ts';
import { PARTIAL_COMMENT, PARTIAL_HEADER } from '../../shared/partial-watch.ts';
import { at } from '../connection/member-client.ts';
import { CliError, type ExitCode, jobError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { gapError } from '../output/gaps.ts';

const PARTIAL_CAUSE = 'this device stores only some of these keys, so it misses changes';

export async function watchCommand(call: Invocation): Promise<ExitCode> {
  const query = { bucket: call.words[0], prefix: call.either(call.option('prefix'), call.words[1]) };
  const { membership } = await call.api.status({});
  const marks = { maybeStale: membership?.status === 'removed' };
  const refusal = await gapError(call.api, marks, { allowPartial: call.has('partial') }, () => '--partial');
  if (refusal !== undefined) throw jobError(refusal);
  const cursorFile = call.option('cursor-file');
  return cursorFile === undefined ? watch(call, query) : follow(call, cursorFile, query);
}

/** Prints changes as they happen. */
async function watch(call: Invocation, query: Readonly<Record<string, unknown>>): Promise<ExitCode> {
  const response = await call.client.stream({ path: at('watch'), query });
  try {
    if (response.headers[PARTIAL_HEADER] === 'true') requirePartialOption(call);
    for await (const blocks of splitEventBlocks(response.setEncoding('utf8'))) {
      const events = blocks.filter((block) => block !== `${PARTIAL_COMMENT}\n\n`);
      await print(events.join(''));
      if (events.length < blocks.length) requirePartialOption(call);
    }
  } finally {
    response.destroy();
  }
  return 5;
}

/** @throws CliError `PARTIAL_FEED` without `--partial`. */
function requirePartialOption(call: Invocation): void {
  if (call.has('partial')) return call.warn(PARTIAL_CAUSE);
  const message = `${PARTIAL_CAUSE}. Watch a bucket whose n is "all", or use --partial to accept that`;
  throw jobError({ code: 'PARTIAL_FEED', message });
}

/** Prints the change feed, and saves the cursor of what it has printed. */
async function follow(call: Invocation, file: string, filter: object): Promise<ExitCode> {
  const query = { ...filter, partial: call.has('partial') };
  const page = (since: string): Promise<ChangePage> =>
    call.client.json<ChangePage>({ path: at('changes'), query: { ...query, since } });
  try {
    let since = await readCursor(file);
    if (since === '') {
      since = (await page('now')).cursor;
      await saveCursor(file, since);
    }
    for await (const events of readEventBlocks(
      await call.client.stream({ path: at('watch'), query: { ...query, since } }),
    )) {
      await print(events.filter((event) => !event.startsWith('event: cursor\n')).join(''));
      since = /\nid: (\S+)\n\n$/.exec(events.at(-1) ?? '')?.[1] ?? since;
      await saveCursor(file, since);
    }
    // This request fails with the reason for which the stream ended.
    await page(since);
    return 5;
  } catch (error) {
    throw error instanceof CliError ? withAdvice(error, file) : error;
  }
}

function withAdvice(error: CliError, file: string): CliError {
  const { code, exitCode, message, api } = error;
  if (code === 'PARTIAL_FEED') return new CliError(exitCode, message.replace('partial=true', '--partial'), api);
  if (code !== 'CURSOR_EXPIRED') return error;
  return new CliError(exitCode, `the cursor has expired: delete ${file}, watch again, and then list the keys`, api);
}

/** Yields the complete events of each chunk, until the stream ends or breaks. */
async function* readEventBlocks(response: IncomingMessage): AsyncGenerator<readonly string[], void, undefined> {
  try {
    yield* splitEventBlocks(response.setEncoding('utf8'));
  } catch {
    return;
  }
}

async function* splitEventBlocks(chunks: AsyncIterable<string>): AsyncGenerator<readonly string[], void, undefined> {
  let rest = '';
  for await (const chunk of chunks) {
    const blocks = (rest + chunk).split('\n\n');
    rest = blocks.pop() ?? '';
    yield blocks.map((block) => `${block}\n\n`);
  }
}

function print(text: string): Promise<void> {
  return new Promise((resolve, reject) => process.stdout.write(text, (error) => (error ? reject(error) : resolve())));
}

/** Returns an empty string if the file does not exist. */
async function readCursor(file: string): Promise<string> {
  try {
    return (await readFile(file, 'utf8')).trim();
  } catch (error) {
    if (isMissing(error)) return '';
    throw new CliError(1, `cannot read ${file}: ${codeOf(error)}`);
  }
}

async function saveCursor(file: string, cursor: string): Promise<void> {
  await writeDurably(file, `${cursor}\n`).catch((error: unknown) => {
    throw new CliError(1, `cannot write ${file}: ${codeOf(error)}`);
  });
}
