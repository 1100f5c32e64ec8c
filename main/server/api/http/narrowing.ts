/**
 * Routes ignore parameters that they do not take, and name them in a header. They refuse a request if ignoring one would
 * change more data than the client asked for.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiError } from '../../../contract/api-error.ts';
import { discard, readBody, readStart } from './exchange.ts';
import type { Route } from './router.ts';

/** Parameters that select a part of a bulk operation's keys, in the form that `folded` returns. */
const SELECTING = /^(?:buckets?|keys?|folders?|prefix|only|after|limit|ifunchanged)$/;
/** These keep a warning below 1.5 kB. By default, nginx has 4 kB for all headers of a response. */
const NAMES_MAX = 5;
const NAME_CHARS_MAX = 32;

type Parameter = readonly [name: string, value: unknown];

/** Like `refuseIgnored`, and names the other ignored parameters in the header `X-Warning`. */
export function checkIgnored(
  route: Pick<Route, 'method' | 'operation'>,
  given: readonly Parameter[],
  obeyed: Readonly<Record<string, unknown>>,
  response: ServerResponse,
): void {
  if (given.length === 0) return;
  refuseIgnored(route, given, obeyed);
  const names = [...new Set(given.filter((one) => !isObeyed(one, obeyed)).map(([name]) => name))];
  if (names.length === 0) return;
  const shown = names
    .slice(0, NAMES_MAX)
    .map((name) => encodeURIComponent(name.slice(0, NAME_CHARS_MAX).toWellFormed()));
  const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '';
  response.setHeader('X-Warning', `Ignored parameters: ${shown.join(', ')}${more}`);
}

/**
 * @param given Parameters from a part of the request that the route may not read.
 * @param obeyed The values that the route acts on.
 * @throws ApiError `BAD_REQUEST` if a dry run or a selection of keys would be ignored.
 */
export function refuseIgnored(
  { method, operation: { query = {}, isBulk, isReading } }: Pick<Route, 'method' | 'operation'>,
  given: Iterable<Parameter>,
  obeyed: Readonly<Record<string, unknown>>,
): void {
  if (method === 'GET' || isReading === true) return;
  for (const [name, value] of given) {
    const text = textOf(value);
    const narrows =
      folded(name) === 'dryrun'
        ? !['false', '0', 'null'].includes(text.toLowerCase())
        : isBulk === true && SELECTING.test(folded(name)) && text !== '' && value !== null;
    if (!narrows || isObeyed([name, value], obeyed)) continue;
    const known = Object.keys(query).find((other) => folded(other) === folded(name));
    const reason =
      known === undefined
        ? 'this request does not take it here'
        : known === name
          ? 'it belongs in the query string'
          : `it is written ${known}`;
    throw new ApiError('BAD_REQUEST', `${name}: ${reason}; nothing was done`);
  }
}

/** The parameters of a query string that the route does not declare. A write takes `r` only with `widen`. */
export function undeclared(
  { operation }: Pick<Route, 'operation'>,
  query: URLSearchParams,
): (readonly [string, string])[] {
  const ignoresR = (operation.call === 'put' || operation.call === 'delete') && !query.has('widen');
  return [...query].filter(([name]) => typeof operation.query?.[name] !== 'string' || (ignoresR && name === 'r'));
}

/**
 * Reads the fields of a body that the route does not use. A body over `bytesMax` is ignored.
 * @throws ApiError `VALUE_TOO_LARGE` for such a body in a bulk operation, where it may be a list of keys.
 */
export async function unusedFields(
  { operation }: Pick<Route, 'operation'>,
  request: IncomingMessage,
  bytesMax: number,
): Promise<Iterable<Parameter>> {
  if (operation.isBulk === true) return fieldsOf(await readBody(request, bytesMax));
  const body = await readStart(request, bytesMax);
  if (Buffer.isBuffer(body)) return fieldsOf(body);
  discard(request);
  return [];
}

/** The fields of a JSON object or a form. Any other body has none. */
function fieldsOf(body: Buffer): Iterable<Parameter> {
  const text = body.toString();
  try {
    return Object.entries(JSON.parse(text) ?? {});
  } catch {
    return new URLSearchParams(text);
  }
}

function isObeyed([name, value]: Parameter, obeyed: Readonly<Record<string, unknown>>): boolean {
  return Object.hasOwn(obeyed, name) && textOf(obeyed[name]) === textOf(value);
}

function folded(name: string): string {
  return name.toLowerCase().replaceAll(/[-_[\]]/g, '');
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
