/** Sends server-sent events to watchers. A watcher that stops reading is disconnected. */
import type { ServerResponse } from 'node:http';
import { isInternalBucket } from '../../../../p2p/buckets.ts';
import { isRemoved } from '../../../base/engine/access.ts';
import type { Grant } from '../../../base/engine/grant.ts';
import { internalBucket } from '../../../base/formats/internal-buckets.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { ApiEvent, Params } from '../../../contract/index.ts';
import { sinceOf } from '../../../data/changes/feed.ts';
import { PARTIAL_COMMENT, PARTIAL_HEADER } from '../../../shared/partial-watch.ts';
import type { Dispatch } from '../dispatch.ts';
import { setSafeHeaders } from './exchange.ts';
import { FeedStream } from './feed-stream.ts';

export interface WatchFilter {
  readonly bucket: string | undefined;
  readonly prefix: string;
  /** Default: every bucket. */
  readonly grant?: Grant | undefined;
}

export interface Watchers {
  /** Turns the response into a stream of events. @throws ApiError `OVERLOADED`. */
  add(response: ServerResponse, filter: WatchFilter): void;
  /** Like `add`, for the change feed. Resolves once the stream is open. @throws ApiError as `changes` does. */
  follow(response: ServerResponse, query: Params<'changes'>, grant: Grant | undefined): Promise<void>;
  stop(): void;
}

const WATCHERS_MAX = 256;
/** A stream with more unread data is closed. */
const QUEUED_BYTES_MAX = 1024 * 1024;
/** Keeps proxies from closing idle streams, and detects dead connections. */
const HEARTBEAT_MS = 15_000;

export function createWatchers(dispatch: Dispatch): Watchers {
  const watchers = new Map<ServerResponse, WatchFilter>();
  const streams = new Map<ServerResponse, FeedStream>();
  /** The watchers that were told that they miss changes. */
  const warned = new WeakSet<ServerResponse>();
  const open = (response: ServerResponse, isPartial = false): void => {
    if (watchers.size + streams.size >= WATCHERS_MAX) throw new ApiError('OVERLOADED', 'Too many watchers.');
    response.setHeader('Content-Type', 'text/event-stream; charset=utf-8');
    response.setHeader('X-Accel-Buffering', 'no');
    if (isPartial) warned.add(response.setHeader(PARTIAL_HEADER, 'true'));
    setSafeHeaders(response);
    response.statusCode = 200;
    response.write('retry: 1000\n: watching\n\n');
  };
  const write = (response: ServerResponse, text: string): void => {
    if (response.writableLength > QUEUED_BYTES_MAX) response.destroy();
    else response.write(text);
  };
  const tell = (event: ApiEvent): void => {
    let text: string | undefined;
    for (const [response, filter] of watchers) if (passes(event, filter)) write(response, (text ??= format(event)));
  };
  // Subscribe only while there are watchers, because each event encodes a context.
  let stopEvents: (() => void) | undefined;
  const left = (response: ServerResponse): void => {
    watchers.delete(response);
    if (watchers.size > 0) return;
    stopEvents?.();
    stopEvents = undefined;
  };
  const heartbeat = setInterval(() => {
    for (const [response, filter] of watchers) {
      write(response, ': alive\n\n');
      if (warned.has(response) || !missesChanges(dispatch, filter)) continue;
      warned.add(response);
      write(response, `${PARTIAL_COMMENT}\n\n`);
    }
    for (const [response, stream] of streams) {
      // The client reconnects, and then gets the header.
      if (!warned.has(response) && missesChanges(dispatch)) response.end();
      stream.heartbeat();
    }
  }, HEARTBEAT_MS);
  heartbeat.unref();

  return {
    add(response, filter) {
      open(response, missesChanges(dispatch, filter));
      watchers.set(response, filter);
      stopEvents ??= dispatch.onEvent(tell, (bucket) => internalBucket(bucket) !== undefined);
      response.on('close', () => left(response));
    },
    async follow(response, query, grant) {
      const since = sinceOf(query) ?? 'now';
      const { feed } = dispatch.session();
      // The whole first page is checked, so that the error that ended a stream refuses the next one.
      const first = await feed.page({ ...query, since }, grant);
      open(response, missesChanges(dispatch));
      const stream = new FeedStream(response);
      const unsubscribe = feed.onChange(() => stream.wake());
      // The feed ends with its session. The client then reconnects to the next one.
      const stopTeamEvents = dispatch.onTeam(() => stream.wake());
      streams.set(response, stream);
      void stream
        .run(since === 'now' ? first.cursor : since, (cursor) => feed.page({ ...query, since: cursor }, grant))
        .finally(() => {
          unsubscribe();
          stopTeamEvents();
          streams.delete(response);
        });
    },
    stop() {
      clearInterval(heartbeat);
      stopEvents?.();
      for (const response of [...watchers.keys(), ...streams.keys()]) response.end();
    },
  };
}

/** A removed member receives no further changes. @param filter Omitted for the feed, which checks its own keys. */
function missesChanges(dispatch: Dispatch, filter?: WatchFilter): boolean {
  try {
    if (isRemoved(dispatch.engine())) return true;
    return filter !== undefined && dispatch.session().feed.findPartialBucket(filter.bucket, filter.grant) !== undefined;
  } catch (error) {
    // A watch is also open while the member has no team.
    if (error instanceof ApiError) return false;
    throw error;
  }
}

function passes(event: ApiEvent, { bucket, prefix, grant }: WatchFilter): boolean {
  if (!('key' in event) || event.type === 'copies' || event.type === 'merging' || event.type === 'typing') return false;
  if (grant?.mayRead(event.bucket) === false) return false;
  // A user's bucket with a reserved name has events only for the watchers that name it.
  return (
    (bucket === undefined ? !isInternalBucket(event.bucket) : event.bucket === bucket) && event.key.startsWith(prefix)
  );
}

/** `JSON.stringify` emits no line breaks, so one `data` line is enough. */
function format({ type, ...data }: ApiEvent): string {
  return `event: ${type}\ndata: ${JSON.stringify(data)}\n\n`;
}
