/**
 * Serves one client's frames, over either a MessagePort or a WebSocket.
 *
 * A MessagePort has no backpressure, so the client reports how many events it has processed. Once it is `untakenMax`
 * events behind, further events are dropped. When it catches up, it receives one `missed` event and reloads.
 */
import { ALL_KEYS } from '../../../../p2p/index.ts';
import { ApiError, errorWithPhrase } from '../../../contract/api-error.ts';
import type { ApiEvent, KeyName, ServerFrame } from '../../../contract/index.ts';
import type { Dispatch } from '../dispatch.ts';
import { abandoned } from '../../../base/engine/call.ts';
import { checkParams } from '../../../base/formats/schemas.ts';
import { CALLS, isCallName } from '../calls.ts';

export interface FrameSession {
  /** Handles a parsed but unvalidated frame. Never throws. */
  receive(frame: unknown): void;
  close(): void;
}

/** The part of the dispatcher that frames can use. */
export type SessionDispatch = Pick<Dispatch, 'call' | 'onEvent'>;

/** Further calls of one window fail with `OVERLOADED`. */
const CALLS_IN_FLIGHT_MAX = 256;

/** @param untakenMax The most unacknowledged events. Omit it if the transport has its own limit. */
export function openSession(
  dispatch: SessionDispatch,
  send: (frame: ServerFrame) => void,
  onUnexpected: (error: unknown) => void,
  untakenMax = Infinity,
): FrameSession {
  let sent = 0;
  let taken = 0;
  let hasMissed = false;
  const tell = (event: ApiEvent): void => {
    sent += 1;
    send({ event });
  };
  const openKeys = new OpenKeys(dispatch);
  const stopEvents = dispatch.onEvent((event) => {
    if (event.type === 'typing' && !openKeys.has(event)) return;
    hasMissed ||= sent - taken >= untakenMax;
    if (!hasMissed) tell(event);
  });
  const take = (count: number): void => {
    // Ignore stale and impossible counts.
    if (count <= taken || count > sent) return;
    taken = count;
    if (!hasMissed || sent - taken > untakenMax / 2) return;
    hasMissed = false;
    tell({ type: 'missed' });
  };
  const closed = new AbortController();
  let inFlight = 0;

  const answer = (frame: ServerFrame): void => {
    if (!closed.signal.aborted) send(frame);
  };
  const serve = async (id: number, call: unknown, params: unknown): Promise<void> => {
    inFlight += 1;
    try {
      if (inFlight > CALLS_IN_FLIGHT_MAX) throw new ApiError('OVERLOADED', 'Too many calls at once.');
      if (!isCallName(call)) throw new ApiError('BAD_REQUEST', 'There is no such call.');
      if (call === 'sayTyping') openKeys.take(params);
      answer({ id, result: await dispatch.call(call, params, undefined, undefined, closed.signal) });
    } catch (error) {
      if (!(error instanceof ApiError)) onUnexpected(error);
      answer({ id, error: errorWithPhrase(error) });
    } finally {
      inFlight -= 1;
    }
  };

  return {
    receive(frame) {
      if (isTaken(frame)) return take(frame.taken);
      // A frame without an id cannot be answered, so drop it.
      if (!isFrame(frame)) return;
      void serve(frame.id, frame.call, frame.params);
    },
    close() {
      closed.abort(abandoned());
      stopEvents();
      openKeys.close();
    },
  };
}

function isTaken(frame: unknown): frame is { readonly taken: number } {
  return typeof frame === 'object' && frame !== null && 'taken' in frame && Number.isSafeInteger(frame.taken);
}

function isFrame(frame: unknown): frame is { readonly id: number; readonly call?: unknown; readonly params?: unknown } {
  return typeof frame === 'object' && frame !== null && 'id' in frame && Number.isSafeInteger(frame.id);
}

interface OpenKey extends KeyName {
  readonly window: string;
}

/**
 * Tracks the keys that one client has open. The client receives typing events only for these, and they are closed when
 * it disconnects.
 */
class OpenKeys {
  readonly #call: Dispatch['call'];
  readonly #windows = new Map<string, OpenKey>();

  constructor({ call }: Pick<Dispatch, 'call'>) {
    this.#call = call;
  }

  /** Whether the client should receive typing events for this key. */
  has({ bucket, key }: KeyName): boolean {
    for (const one of this.#windows.values())
      if (one.bucket === bucket && (one.key === key || one.key === ALL_KEYS || key === ALL_KEYS)) return true;
    return false;
  }

  /** Records a `sayTyping` call before it runs, so that no event is missed. @throws ApiError `BAD_REQUEST`. */
  take(params: unknown): void {
    const { bucket, key, window, unsaved } = checkParams(CALLS.sayTyping.params, params);
    const id = JSON.stringify([bucket, key, window]);
    if (unsaved === null) this.#windows.delete(id);
    else this.#windows.set(id, { bucket, key, window });
  }

  close(): void {
    // The call fails without a team, which is harmless.
    for (const one of this.#windows.values()) this.#call('sayTyping', { ...one, unsaved: null }).catch(() => undefined);
    this.#windows.clear();
  }
}
