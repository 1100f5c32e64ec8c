/** Reads a bucket's server-sent events, and reconnects. */
import type { IncomingMessage } from 'node:http';
import { systemClock } from '../base/runtime/clock.ts';
import type { Connection } from './connection.ts';
import type { WatchEvent, WatchOptions } from './types.ts';

const CHANGE = /^event: (put|delete|conflict|resolved)\ndata: (.*)$/s;
/** Limits the rate of reconnections if streams end as soon as they open. */
const RECONNECT_MS = 100;

export async function* watch(
  connection: Connection,
  bucket: string,
  { prefix, signal: given, retryForMs = Infinity }: WatchOptions,
): AsyncGenerator<WatchEvent, void, undefined> {
  const operation = connection.begin({ signal: given, retryForMs });
  const { signal } = operation;
  const request = { path: ['watch'], query: { bucket, prefix }, isStream: true };
  try {
    for (let type: 'ready' | 'missed' = 'ready'; ; type = 'missed') {
      const response = await operation.backoff().retry(() => connection.open(request, signal));
      try {
        // The new stream is open by now, so a caller that reads the keys again misses nothing.
        yield { type };
        for await (const event of eventsOf(response)) {
          signal.throwIfAborted();
          yield event;
        }
      } finally {
        response.destroy();
      }
      await systemClock.sleep(RECONNECT_MS, signal);
      signal.throwIfAborted();
    }
  } catch (error) {
    given?.throwIfAborted();
    if (!connection.isClosed) throw error;
  } finally {
    operation.end();
  }
}

/** Ends when the stream ends or breaks. Contexts are left out, because they cover values that the caller has not seen. */
async function* eventsOf(response: IncomingMessage): AsyncGenerator<WatchEvent, void, undefined> {
  let rest = '';
  try {
    for await (const chunk of response.setEncoding('utf8')) {
      const blocks = (rest + String(chunk)).split('\n\n');
      rest = blocks.pop() ?? '';
      for (const block of blocks) {
        const [, type, data] = CHANGE.exec(block) ?? [];
        if (data !== undefined) yield { type, key: (JSON.parse(data) as { key: string }).key } as WatchEvent;
      }
    }
  } catch {
    return;
  }
}
