/**
 * The window's API client. It numbers each call and matches the response to it. When the connection is lost, it rejects
 * all pending calls immediately. A call that is refused during a conversion of the data folder is sent again.
 */
import type {
  Api,
  ApiErrorBody,
  ApiEvent,
  CallName,
  ChangeEvent,
  ErrorCode,
  Params,
  Result,
  ServerFrame,
} from '../../main/contract/index.ts';
import { withVisibleNames } from './visible-answers.ts';
import { asSentence, errorText } from './error-text.ts';
import { connectionLostText } from './connection-text.ts';
import { openConnection, type ConnectionState } from './connection.ts';
import { deferWhilePaused } from './deferred-events.ts';
import { t } from './messages.ts';

export type FailureCode = ErrorCode | 'ENGINE_UNREACHABLE' | 'ENGINE_SILENT';
export type Unsubscribe = () => void;

/** A failed call. `message` is in the window's language and can be displayed. */
export class CallError extends Error {
  override readonly name = 'CallError';
  readonly code: FailureCode;
  readonly body: ApiErrorBody | null;

  constructor(code: FailureCode, message: string, body: ApiErrorBody | null = null) {
    super(message);
    this.code = code;
    this.body = body;
  }
}

/** A call that has succeeded. */
export type Answer = {
  [C in CallName]: { readonly call: C; readonly params: Params<C>; readonly result: Result<C> };
}[CallName];

export interface Client extends Api {
  /** Calls `handler` with each successful call of this window. */
  onAnswer(handler: (answer: Answer) => void): Unsubscribe;
  onEvent(handler: (event: ApiEvent) => void): Unsubscribe;
  /** Calls `handler` immediately with the current state, then on every change. */
  onConnection(handler: (state: ConnectionState) => void): Unsubscribe;
  /** Sets the error message of calls that cannot reach the member. */
  setLossMessage(message: () => string): void;
  /** Reconnects without waiting for the backoff. */
  retryNow(): void;
}

interface Pending {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: CallError) => void;
  /** Sends the call again, with a new timeout. `undefined` for an announcement. */
  readonly resend: (() => void) | undefined;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** Longer than every deadline in the engine, so only a hung engine triggers it. */
export const CALL_TIMEOUT_MS = 90_000;

/** The member closes the connection on a larger frame (`main/server/api/socket/socket.ts`). The largest text value fits. */
const CALL_BYTES_MAX = 8_000_000;

const RESEND_MS = 1_000;
/**
 * These calls fail during a conversion, and their senders repeat them. Holding one for each keystroke would exceed the
 * member's limit of concurrent calls.
 */
const ANNOUNCEMENTS: ReadonlySet<CallName> = new Set(['sayTyping', 'sayMerging']);

export function connectWindowClient(): Client {
  const pending = new Map<number, Pending>();
  const eventHandlers = new Set<(event: ApiEvent) => void>();
  const answerHandlers = new Set<(answer: Answer) => void>();
  const stateHandlers = new Set<(state: ConnectionState) => void>();
  let currentState: ConnectionState = 'connecting';
  /** Set when a call has timed out, in which case a screen may be showing an error. */
  let hasTimedOut = false;
  let lossMessage = (): string => connectionLostText(null);
  const unreachable = (): CallError => new CallError('ENGINE_UNREACHABLE', lossMessage());

  /** The ids of pending calls that were refused with `CONVERTING`, and so have had no effect. */
  const held: number[] = [];

  function hold(id: number): void {
    if (held.push(id) === 1) setTimeout(resendHeld, RESEND_MS);
  }

  function resendHeld(): void {
    for (const id of held.splice(0).sort((a, b) => a - b)) pending.get(id)?.resend?.();
  }

  const emit = deferWhilePaused((event) => {
    for (const handler of eventHandlers) handler(event);
  });

  const connection = openConnection({
    onFrame(frame) {
      if ('event' in frame) emit(frame.event);
      else if ('error' in frame && frame.error.code === 'CONVERTING' && pending.get(frame.id)?.resend) hold(frame.id);
      else settle(pending, frame);
      if (!hasTimedOut) return;
      hasTimedOut = false;
      // The member is responding again, so make every screen reload.
      emit({ type: 'missed' });
    },
    onState(state) {
      currentState = state;
      if (state !== 'open') rejectAll(pending, unreachable);
      for (const handler of stateHandlers) handler(state);
      // Once the connection state changes, calls must not reuse the preconnect responses.
      preconnectIds.clear();
    },
  });
  /**
   * Ids of requests sent during preconnect, keyed by call and parameters. The first identical call reuses the pending
   * response.
   */
  const preconnectIds = new Map(
    connection.sentEarly.map(({ id, call: name, params }) => [signatureOf(name, params), id]),
  );
  let lastId = connection.sentEarly.length;

  function call<C extends CallName>(name: C): (params: Params<C>) => Promise<Result<C>> {
    return (params) =>
      new Promise((resolve, reject) => {
        const call = signatureOf(name, params);
        if (isTooLong(call)) return void reject(new CallError('VALUE_TOO_LARGE', t('textTooLong')));
        const first = preconnectIds.get(call);
        preconnectIds.delete(call);
        const id = first ?? ++lastId;
        const onTimeout = (): void => {
          pending.delete(id);
          hasTimedOut = true;
          reject(new CallError('ENGINE_SILENT', t('timedOut')));
        };
        const onResult = (result: unknown): void => {
          resolve(withVisibleNames(name, result as Result<C>));
          const answer: unknown = { call: name, params, result };
          for (const handler of answerHandlers) handler(answer as Answer);
        };
        const send = (isSent = false): void => {
          clearTimeout(pending.get(id)?.timer);
          pending.set(id, { resolve: onResult, reject, resend, timer: setTimeout(onTimeout, CALL_TIMEOUT_MS) });
          if (!isSent && !connection.send({ id, call: name, params })) rejectOne(pending, id, unreachable());
        };
        const resend = ANNOUNCEMENTS.has(name) ? undefined : send;
        // A new call must not overtake those that wait.
        if (resend) resendHeld();
        send(first !== undefined);
      });
  }

  const own = {
    onAnswer: (handler: (answer: Answer) => void) => subscribe(answerHandlers, handler),
    onEvent: (handler: (event: ApiEvent) => void) => subscribe(eventHandlers, handler),
    onConnection(handler: (state: ConnectionState) => void) {
      handler(currentState);
      return subscribe(stateHandlers, handler);
    },
    setLossMessage: (message: () => string) => void (lossMessage = message),
    retryNow: () => connection.retryNow(),
  };
  // A proxy avoids repeating the calls of `Api`. It must not have `then`, or `await` would treat it as a promise.
  return new Proxy(own as Client, {
    get: (client, name) =>
      Reflect.get(client, name) ?? (typeof name === 'string' && name !== 'then' ? call(name as CallName) : undefined),
  });
}

/** Whether the event reports a change to a key. */
export function isChange(event: ApiEvent): event is ChangeEvent {
  return event.type === 'put' || event.type === 'delete' || event.type === 'conflict' || event.type === 'resolved';
}

/** A displayable message for any thrown value. */
export function displayMessageOf(error: unknown): string {
  if (error instanceof CallError) return error.message;
  if (error instanceof Error) return asSentence(error.message);
  return t('unknownError');
}

export function isCode(error: unknown, code: FailureCode): boolean {
  return error instanceof CallError && error.code === code;
}

function signatureOf(call: string, params: unknown): string {
  return `${call} ${JSON.stringify(params)}`;
}

/** A UTF-16 unit takes at most three bytes in UTF-8, so short calls need not be encoded. */
function isTooLong(call: string): boolean {
  return call.length * 3 > CALL_BYTES_MAX && new TextEncoder().encode(call).length > CALL_BYTES_MAX;
}

function settle(pending: Map<number, Pending>, frame: Exclude<ServerFrame, { event: ApiEvent }>): void {
  const waiting = pending.get(frame.id);
  if (waiting === undefined) return;
  if ('error' in frame) {
    rejectOne(pending, frame.id, new CallError(frame.error.code, errorText(frame.error), frame.error));
    return;
  }
  pending.delete(frame.id);
  clearTimeout(waiting.timer);
  waiting.resolve(frame.result);
}

function rejectOne(pending: Map<number, Pending>, id: number, error: CallError): void {
  const waiting = pending.get(id);
  pending.delete(id);
  clearTimeout(waiting?.timer);
  waiting?.reject(error);
}

function rejectAll(pending: Map<number, Pending>, unreachable: () => CallError): void {
  for (const id of [...pending.keys()]) rejectOne(pending, id, unreachable());
}

function subscribe<T>(handlers: Set<T>, handler: T): Unsubscribe {
  handlers.add(handler);
  return () => handlers.delete(handler);
}
