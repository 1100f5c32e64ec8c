/** The command line's client for a member: HTTP over the data folder's socket. */
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { socketPath } from '../../base/device/data-dir-name.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import type { Status } from '../../contract/index.ts';
import { isTooOld, needsUpdate } from '../../shared/member-version.ts';
import { toAscii } from '../output/ascii-json.ts';
import { CliError, exitCodeOf, inOptionSpelling, jobError } from '../exit-codes.ts';

export interface MemberRequest {
  readonly method?: string;
  readonly path: string;
  /** Omits `undefined`, and `false` as a flag that is off. */
  readonly query?: Readonly<Record<string, unknown>>;
  readonly headers?: Readonly<Record<string, string | undefined>>;
  /** No timeout by default. */
  readonly timeoutMs?: number;
  readonly body?: Uint8Array | string | NodeJS.ReadableStream;
}

export interface MemberClient {
  /** Returns the response stream. @throws CliError if the member is unreachable or responds with an error. */
  stream(ask: MemberRequest): Promise<IncomingMessage>;
  /** Like `stream`, but parses the response as JSON. */
  json<Body>(ask: MemberRequest): Promise<Body>;
}

/** Limits requests as a token for these buckets would. */
export interface RequestScope {
  readonly buckets: readonly string[];
  readonly write: boolean;
  /** A scoped token that also limits the requests, and whose revocation ends them. */
  readonly token?: string | undefined;
}

/** The connection closed before the response was complete, so the request may or may not have taken effect. */
export class ConnectionLost extends CliError {}

/** @throws CliError with `advice` if the member stops during a request that writes. */
export function orAdvice<Answer>(request: Promise<Answer>, isDryRun: boolean, advice: string): Promise<Answer> {
  return request.catch((error: unknown) => {
    throw error instanceof ConnectionLost && !isDryRun ? new CliError(5, advice) : error;
  });
}

/** @throws CliError when the path of the data dir is too long for a socket. */
export function memberClient(dataDir: string, scope?: RequestScope): MemberClient {
  const path = socketPath(dataDir);
  if (path === undefined) throw new CliError(5, `the path ${dataDir} is too long for a socket`);
  const scopeHeaders = scope && {
    'x-scope': toAscii(JSON.stringify({ buckets: scope.buckets, write: scope.write })),
    authorization: scope.token === undefined ? undefined : `Bearer ${scope.token}`,
  };
  const open = async (ask: MemberRequest): Promise<IncomingMessage> => {
    const answer = await send(path, dataDir, ask);
    if ((answer.statusCode ?? 500) >= 400) throw await readErrorResponse(answer);
    return answer;
  };
  const parse = async <Body>(answer: IncomingMessage) => JSON.parse(await whole(answer, dataDir)) as Body;
  let isSupported = false;
  const stream = async (ask: MemberRequest): Promise<IncomingMessage> => {
    // A plain read has nothing that an outdated member could ignore.
    const isPlainRead = scope === undefined && (ask.method ?? 'GET') === 'GET' && searchOf(ask) === '';
    if (!isSupported && !isPlainRead) {
      const { timeoutMs } = ask;
      checkVersion(await parse(await open({ path: at('status'), ...(timeoutMs && { timeoutMs }) })), dataDir);
      isSupported = true;
    }
    return open({ ...ask, headers: { ...ask.headers, ...scopeHeaders } });
  };
  return { stream, json: async (ask) => parse(await stream(ask)) };
}

/** @throws CliError `NEEDS_UPDATE`. */
export function checkVersion({ version }: Pick<Status, 'version'>, dataDir: string): void {
  if (isTooOld(version)) throw jobError(needsUpdate(dataDir));
}

/** Matches the member's limit, which fits a causal context. */
const HEADER_BYTES_MAX = 80 * 1024;

/** `/v1/…` with each part percent-encoded. */
export function at(...parts: readonly string[]): string {
  return `/v1/${parts.map(encodeURIComponent).join('/')}`;
}

/** The query string with its `?`, or `''`. */
function searchOf({ query = {} }: MemberRequest): string {
  const given = Object.entries(query).flatMap(([name, value]) =>
    value === undefined || value === false ? [] : [[name, typeof value === 'string' ? value : JSON.stringify(value)]],
  );
  return given.length === 0 ? '' : `?${String(new URLSearchParams(given))}`;
}

function send(socket: string, dataDir: string, ask: MemberRequest): Promise<IncomingMessage> {
  const headers = Object.fromEntries(Object.entries(ask.headers ?? {}).filter(([, value]) => value !== undefined));
  return new Promise((resolve, reject) => {
    const request = httpRequest(
      {
        socketPath: socket,
        maxHeaderSize: HEADER_BYTES_MAX,
        path: ask.path + searchOf(ask),
        method: ask.method ?? 'GET',
        headers: { host: 'localhost', ...headers },
      },
      resolve,
    );
    if (ask.timeoutMs !== undefined)
      request.setTimeout(ask.timeoutMs, () => request.destroy(Object.assign(new Error(), { code: 'ETIMEDOUT' })));
    request.on('error', (error) => reject(lost(error, dataDir)));
    if (ask.body === undefined || typeof ask.body === 'string' || ask.body instanceof Uint8Array) request.end(ask.body);
    else ask.body.on('error', (error) => request.destroy(error)).pipe(request);
  });
}

/** `ringleaf start` locks the data folder, so the desktop app's own command recommends the app. */
const START_ADVICE =
  'electron' in process.versions
    ? 'Open the Ringleaf app. On a computer without a desktop, run "ringleaf start"'
    : 'Start one with "ringleaf start"';

function lost(error: Error, dataDir: string): CliError {
  // Reading the request body failed.
  if (error instanceof CliError) return error;
  const code = codeOf(error);
  if (['ENOENT', 'ECONNREFUSED', 'ENOTDIR', 'ENOTSOCK'].includes(code))
    return new CliError(5, `no member is running on ${dataDir}. ${START_ADVICE}`);
  if (['EACCES', 'EPERM'].includes(code))
    return new CliError(5, `the member on ${dataDir} belongs to another user of this computer`);
  if (code === 'ETIMEDOUT') return new CliError(5, `the member on ${dataDir} isn't responding`);
  return new ConnectionLost(
    5,
    `the member on ${dataDir} stopped before responding. The request may have been completed`,
  );
}

async function whole(answer: IncomingMessage, dataDir: string): Promise<string> {
  return text(answer).catch((error: Error) => Promise.reject(lost(error, dataDir)));
}

async function readErrorResponse(answer: IncomingMessage): Promise<CliError> {
  const body = await text(answer).catch(() => '');
  try {
    const failure = JSON.parse(body) as { code?: unknown; message?: unknown };
    const code = String(failure.code);
    const message = String(failure.message);
    return new CliError(exitCodeOf(code), code === 'QUORUM_UNREACHABLE' ? inOptionSpelling(message) : message, {
      code,
      body,
    });
  } catch {
    return new CliError(5, `the member responded with status ${answer.statusCode ?? 0}`);
  }
}
