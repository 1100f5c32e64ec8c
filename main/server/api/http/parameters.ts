/** Refuses the parameters that a route does not take, before its handler runs. */
import type { IncomingMessage } from 'node:http';
import { fieldNamesOf } from '../../../base/formats/validation-messages.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { CALLS } from '../calls.ts';
import { hasBody, readBody } from './exchange.ts';
import type { Operation } from './operation.ts';
import { READ_QUERY, WRITE_QUERY } from './query.ts';
import type { Route } from './router.ts';

/** The names of the parameters that a route takes, by their place in the request. */
export interface Accepted {
  readonly query: readonly string[];
  readonly body: readonly string[];
}

/** Every route accepts these in its query string, so that a program can add one set of options to all its requests. */
const SHARED: ReadonlySet<string> = new Set(Object.keys({ ...WRITE_QUERY, r: READ_QUERY.r }));
/** A body that a route does not take is read only to name its first field. */
const UNUSED_BYTES_MAX = 64 * 1024;
const NAME_CHARS_MAX = 64;

export function withParameterCheck(route: Route): Route {
  const accepted = acceptedBy(route);
  return {
    ...route,
    handle(exchange, args) {
      const unknown = findUnknown(exchange.query, accepted);
      if (unknown !== undefined) throw refusal(unknown, accepted);
      if (route.operation.body !== undefined || !hasBody(exchange.request)) return route.handle(exchange, args);
      // Only a caller with a token may take memory for a body.
      if (route.operation.isPublic === true) throw unwantedBody();
      return refuseBody(exchange.request, accepted).then(() => route.handle(exchange, args));
    },
  };
}

/** Returns the first parameter of a query string that the route does not take there. */
export function findUnknown(query: URLSearchParams, accepted: Accepted): string | undefined {
  for (const name of query.keys())
    if (!accepted.query.includes(name) && (!SHARED.has(name) || accepted.body.includes(name))) return name;
  return undefined;
}

/**
 * Joins the fields of a body with the parameters of the path and the query string.
 * @throws ApiError `BAD_REQUEST` if both give a parameter, with different values.
 */
export function joinParameters(fields: object, inUrl: Readonly<Record<string, unknown>>): object {
  for (const [name, value] of Object.entries(inUrl))
    if (Object.hasOwn(fields, name) && Reflect.get(fields, name) !== value)
      throw new ApiError(
        'BAD_REQUEST',
        `${name}: the URL and the body have different values. Remove it from the body.`,
      );
  return { ...fields, ...inUrl };
}

function acceptedBy({ path, operation }: Route): Accepted {
  const query = Object.keys(operation.query ?? {});
  const inPath = path.split('/');
  return {
    query,
    body: bodyFieldsOf(operation).filter((name) => !query.includes(name) && !inPath.includes(`:${name}`)),
  };
}

function bodyFieldsOf({ call, body = {} }: Operation): readonly string[] {
  return call !== undefined && Object.values(body).includes('params') ? fieldNamesOf(CALLS[call].params) : [];
}

/** Accepts a body without fields, which some HTTP libraries always send. */
async function refuseBody(request: IncomingMessage, accepted: Accepted): Promise<void> {
  const text = (await readBody(request, UNUSED_BYTES_MAX)).toString().trim();
  if (/^(?:null|\{\s*\})?$/.test(text)) return;
  // The first field of a JSON object or of a form.
  const [, inJson, inForm] = /^(?:\{\s*"([^"]+)"|([\w-]+)=)/.exec(text) ?? [];
  const name = inJson ?? inForm;
  throw name === undefined ? unwantedBody() : refusal(name, accepted);
}

function unwantedBody(): ApiError {
  return new ApiError('BAD_REQUEST', 'This request takes no body. Remove it.');
}

function refusal(name: string, accepted: Accepted): ApiError {
  const shown = name.slice(0, NAME_CHARS_MAX).toWellFormed();
  return new ApiError('BAD_REQUEST', `${shown}: ${adviceFor(name, accepted)}. Nothing was done.`);
}

function adviceFor(name: string, { query, body }: Accepted): string {
  if (query.includes(name)) return 'move this parameter to the query string';
  if (body.includes(name)) return 'move this parameter to the JSON body';
  const known = [...query, ...body];
  const meant = known.find((other) => folded(other) === folded(name));
  if (meant !== undefined) return `unknown parameter. Use ${meant}`;
  return `unknown parameter. Remove it; this request takes ${known.length === 0 ? 'none' : known.join(', ')}`;
}

function folded(name: string): string {
  return name.toLowerCase().replaceAll(/[-_[\]]/g, '');
}
