/**
 * The contract's calls over a link: numbers each call, matches its answer, and rejects what is
 * pending the moment the engine is lost, so that nothing waits for an answer that cannot come.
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
import { errorText } from './error-text.ts';
import { lostWords } from './lost-words.ts';
import { openLink, type LinkState } from './connection.ts';
import { t } from './messages.ts';

export type FailureCode = ErrorCode | 'ENGINE_UNREACHABLE' | 'ENGINE_SILENT';
export type Unsubscribe = () => void;

/** Why a call failed, in words that can be shown as they are. */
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

export interface Client extends Api {
  /** Every event of the member. */
  onEvent(handler: (event: ApiEvent) => void): Unsubscribe;
  /** Calls back at once with the present state, then on each change. */
  onLink(handler: (state: LinkState) => void): Unsubscribe;
  /** What a call says that cannot reach the member. */
  explainLoss(words: () => string): void;
  /** Dial now instead of at the end of the back-off. */
  retryNow(): void;
}

interface Pending {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: CallError) => void;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** Longer than any deadline inside the engine: only a hung engine reaches it. */
export const CALL_TIMEOUT_MS = 90_000;

/** The member cuts the connection at a longer frame: see `main/api/socket/socket.ts`. All that may be saved as one text fits in. */
const CALL_BYTES_MAX = 8_000_000;

export function connect(): Client {
  const pending = new Map<number, Pending>();
  const eventHandlers = new Set<(event: ApiEvent) => void>();
  const linkHandlers = new Set<(state: LinkState) => void>();
  let linkState: LinkState = 'connecting';
  /** A call was given up: what a screen shows for it may be an error. */
  let isOwed = false;
  let wordsOfLoss = (): string => lostWords(null);
  const unreachable = (): CallError => new CallError('ENGINE_UNREACHABLE', wordsOfLoss());

  const link = openLink({
    onFrame(frame) {
      if ('event' in frame) for (const handler of eventHandlers) handler(frame.event);
      else settle(pending, frame);
      if (!isOwed) return;
      isOwed = false;
      // It answers again, so each screen reads anew, as after events that it missed.
      for (const handler of eventHandlers) handler({ type: 'missed' });
    },
    onState(state) {
      linkState = state;
      if (state !== 'open') rejectAll(pending, unreachable);
      for (const handler of linkHandlers) handler(state);
      // Whoever asks later wants a newer answer.
      asked.clear();
    },
  });
  /** By what they ask: whoever asks the same first gets the answer that is on its way. */
  const asked = new Map(link.asked.map(({ id, call: name, params }) => [nameOf(name, params), id]));
  let lastId = link.asked.length;

  function call<C extends CallName>(name: C): (params: Params<C>) => Promise<Result<C>> {
    return (params) =>
      new Promise((resolve, reject) => {
        const call = nameOf(name, params);
        if (isTooLong(call)) return void reject(new CallError('VALUE_TOO_LARGE', t('textTooLong')));
        const first = asked.get(call);
        asked.delete(call);
        const id = first ?? ++lastId;
        const timer = setTimeout(() => {
          pending.delete(id);
          isOwed = true;
          reject(new CallError('ENGINE_SILENT', t('timedOut')));
        }, CALL_TIMEOUT_MS);
        pending.set(id, { resolve: (result) => resolve(withVisibleNames(name, result as Result<C>)), reject, timer });
        if (first === undefined && !link.send({ id, call: name, params })) rejectOne(pending, id, unreachable());
      });
  }

  const own = {
    onEvent: (handler: (event: ApiEvent) => void) => subscribe(eventHandlers, handler),
    onLink(handler: (state: LinkState) => void) {
      handler(linkState);
      return subscribe(linkHandlers, handler);
    },
    explainLoss: (words: () => string) => void (wordsOfLoss = words),
    retryNow: () => link.retryNow(),
  };
  // `Api` is the only list of calls. A client with `then` would be taken for a promise.
  return new Proxy(own as Client, {
    get: (client, name) =>
      Reflect.get(client, name) ?? (typeof name === 'string' && name !== 'then' ? call(name as CallName) : undefined),
  });
}

/** Is it about what is kept under a key? */
export function isChange(event: ApiEvent): event is ChangeEvent {
  return event.type === 'put' || event.type === 'delete' || event.type === 'conflict' || event.type === 'resolved';
}

/** A sentence for whatever a call threw. */
export function messageOf(error: unknown): string {
  if (error instanceof Error) return error.message;
  return t('unknownError');
}

export function isCode(error: unknown, code: FailureCode): boolean {
  return error instanceof CallError && error.code === code;
}

function nameOf(call: string, params: unknown): string {
  return `${call} ${JSON.stringify(params)}`;
}

/** A character has at most three bytes. */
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
