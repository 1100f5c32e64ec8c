/** Reads a bucket's server-sent events, and reconnects. */
import type { IncomingMessage } from 'node:http';
import { PARTIAL_COMMENT, PARTIAL_HEADER } from '../shared/partial-watch.ts';
import { delay } from './abort.ts';
import type { Connection } from './connection.ts';
import { isRingleafErrorWithCode, newError } from './error-kinds.ts';
import type { RingleafError } from './error.ts';
import type { FeedEvent, FeedOptions, WatchEvent } from './types.ts';

const EVENT = /^event: (put|delete|conflict|resolved|dropped|cursor)\ndata: ([^\n]*)/;
/** Limits the rate of reconnections if streams end as soon as they open. */
const RECONNECT_MS = 100;
const PARTIAL_MESSAGE = 'The member stores only some keys, or has left the team, so the watch misses changes.';

export async function* streamWatchEvents(
  connection: Connection,
  bucket: string,
  { prefix, since, allowPartial, onWarning, signal: given, retryForMs = Infinity }: Partial<FeedOptions>,
): AsyncGenerator<WatchEvent | FeedEvent, void, undefined> {
  const operation = connection.begin({ signal: given, retryForMs });
  const { signal } = operation;
  const query = { bucket, prefix, since, partial: since === undefined ? undefined : allowPartial };
  const reportPartial = (): void => {
    if (allowPartial !== true) throw partialError();
    onWarning?.({ code: 'PARTIAL_WATCH', message: PARTIAL_MESSAGE });
  };
  const openWithRetries = (): Promise<IncomingMessage> => {
    let hasWarned = false;
    return operation.backoff().retry(() =>
      connection.open({ path: ['watch'], query, isUnpooled: true }, signal).catch((error: unknown) => {
        if (
          !hasWarned &&
          isRingleafErrorWithCode(error, 'NO_CONNECTION') &&
          connection.explainDowntime?.()?.isCrash === true
        ) {
          hasWarned = true;
          onWarning?.({ code: error.code, message: error.message });
        }
        throw isRingleafErrorWithCode(error, 'PARTIAL_FEED') ? partialError(error) : error;
      }),
    );
  };
  try {
    for (let type: 'ready' | 'missed' = 'ready'; ; type = 'missed') {
      const response = await openWithRetries();
      try {
        if (response.headers[PARTIAL_HEADER] === 'true') reportPartial();
        // The new stream is open by now, so a caller that reads the keys again misses nothing.
        if (since === undefined) yield { type };
        for await (const event of readWatchEvents(response, reportPartial)) {
          signal.throwIfAborted();
          query.since = 'cursor' in event ? event.cursor : query.since;
          yield event;
        }
      } finally {
        response.destroy();
      }
      await delay(RECONNECT_MS, signal);
    }
  } catch (error) {
    given?.throwIfAborted();
    if (!connection.isClosed) throw error;
  } finally {
    operation.end();
  }
}

/** @param refusal The member's own error, whose advice is for HTTP. */
function partialError(refusal?: RingleafError): RingleafError {
  return newError(
    'PARTIAL_FEED',
    `${PARTIAL_MESSAGE} Set n: "all" on the bucket, or use "allowPartial: true".`,
    refusal,
  );
}

/** Ends when the stream ends or breaks. Contexts are left out, because they cover values that the caller has not seen. */
async function* readWatchEvents(
  response: IncomingMessage,
  onPartial: () => void,
): AsyncGenerator<WatchEvent | FeedEvent, void, undefined> {
  let rest = '';
  try {
    for await (const chunk of response.setEncoding('utf8')) {
      const blocks = (rest + String(chunk)).split('\n\n');
      rest = blocks.pop() ?? '';
      for (const block of blocks) {
        if (block === PARTIAL_COMMENT) onPartial();
        const [, type, data] = EVENT.exec(block) ?? [];
        if (data === undefined) continue;
        const { key, cursor } = JSON.parse(data) as Partial<FeedEvent>;
        yield { type, ...(key && { key }), ...(cursor && { cursor }) } as WatchEvent | FeedEvent;
      }
    }
  } catch (error) {
    if (isRingleafErrorWithCode(error, 'PARTIAL_FEED')) throw error;
  }
}
