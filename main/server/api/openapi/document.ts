/** Builds the OpenAPI 3.1 document from the router's routes. `JSON.stringify` omits its undefined fields. */
import { statusOf } from '../../../contract/api-error.ts';
import type { ErrorCode } from '../../../contract/index.ts';
import type { QueryType } from '../../../base/engine/call.ts';
import { quorum } from '../../../base/formats/schemas.ts';
import { json, type Answer, type Operation } from '../http/operation.ts';
import type { Route } from '../http/router.ts';
import type { Schema } from './contract.ts';
import { REQUEST_HEADERS, RESPONSE_HEADERS } from './headers.ts';
import { commonDescription, CONTRACT, fromValibot, parametersSchemaOf, parametersOf, bodySchemaOf } from './schemas.ts';

const STRING: Schema = { type: 'string' };
const QUERY_SCHEMAS: Readonly<Record<QueryType, Schema>> = {
  text: STRING,
  number: { type: 'integer', minimum: 0 },
  boolean: { type: 'boolean' },
  quorum: { ...fromValibot(quorum) },
};

/** The errors that any route can return, by status. */
const COMMON_ERRORS: Readonly<Record<string, Omit<Answer, 'content'> & { readonly name: string }>> = {
  400: { name: 'BadRequest', description: 'The request is invalid. `message` names the parameter.' },
  401: { name: 'Unauthorized', description: 'The token is missing or wrong.', headers: ['WWW-Authenticate'] },
  403: {
    name: 'Forbidden',
    description: 'The `Host` or `Origin` is foreign, or the device or the token may not do this.',
  },
  429: { name: 'Overloaded', description: 'Nothing was done. Retry later.', headers: ['Retry-After'] },
  503: {
    name: 'Unavailable',
    description:
      'The member cannot do this now, as with `QUORUM_UNREACHABLE` or `NO_TEAM`. A write may still survive, so retry it with its `Idempotency-Key`.',
  },
  default: { name: 'Error', description: 'Another error, such as 500 `INTERNAL`.' },
};

/** @param version The release of Ringleaf. */
export function openApiDocument(routes: readonly Route[], version: string): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const route of routes)
    (paths[route.path.replaceAll(/:(\w+)/g, '{$1}')] ??= {})[route.method.toLowerCase()] = operationOf(route);
  return {
    openapi: '3.1.0',
    info: {
      title: 'Ringleaf',
      version,
      description:
        'The HTTP interface of one member. Later releases may add fields to responses. Every `GET` also answers `HEAD`.',
      license: { name: 'MIT', identifier: 'MIT' },
    },
    servers: [{ url: '/' }],
    security: [{ token: [] }],
    paths,
    components: {
      securitySchemes: {
        token: {
          type: 'http',
          scheme: 'bearer',
          description: 'The file `http-token` in the data folder. Requests over `ringleaf.sock` need no token.',
        },
        scopedToken: {
          type: 'http',
          scheme: 'bearer',
          description:
            'A token from `POST /v1/tokens`, for some buckets. Operations that do not list this scheme respond with 403.',
        },
      },
      responses: Object.fromEntries(
        Object.values(COMMON_ERRORS).map(({ name, ...error }) => [
          name,
          responseOf({ ...error, content: json('error') }),
        ]),
      ),
      headers: mapValues(RESPONSE_HEADERS, (description) => ({ description, schema: STRING })),
      schemas: CONTRACT.components,
    },
  };
}

function operationOf({ path, operation, scoped }: Route): object {
  const { id, summary, description, tag, call, isPublic } = operation;
  const contract = CONTRACT.calls[call ?? ''];
  const described = scoped ? withScopeHeader(operation) : operation;
  return {
    operationId: id,
    summary,
    description: description ?? contract?.description,
    tags: [tag ?? contract?.tag],
    security: isPublic ? [] : scoped && [{ token: [] }, { scopedToken: [] }],
    ...requestOf(path, described),
    responses: responsesOf(described),
  };
}

function withScopeHeader({ headers, responses, ...operation }: Operation): Operation {
  return {
    ...operation,
    headers: { ...headers, 'X-Scope': 'optional' },
    responses: mapValues(responses, (answer) => ({ ...answer, headers: [...(answer.headers ?? []), 'X-Scope'] })),
  };
}

function requestOf(path: string, operation: Operation): object {
  const { query = {}, headers = {}, body } = operation;
  const declared = parametersOf(operation);
  const inPath = path.split('/').flatMap((segment) => (segment.startsWith(':') ? [segment.slice(1)] : []));
  const parameterOf = (name: string, place: 'path' | 'query'): object => {
    const own = operation.parameters?.[name];
    const known = declared.get(name);
    return {
      name,
      in: place,
      description: own?.description ?? known?.description ?? commonDescription(name),
      required: place === 'path' || known?.isRequired === true,
      schema: known?.schema ?? { ...QUERY_SCHEMAS[query[name] ?? 'text'], enum: own?.enum },
    };
  };
  const inHeaders = Object.entries(REQUEST_HEADERS).flatMap(([name, { description, schema }]) => {
    const need: unknown = Reflect.get(headers, name);
    if (need === undefined) return [];
    return {
      name,
      in: 'header',
      description,
      required: need === 'required',
      schema: schema ? fromValibot(schema) : STRING,
    };
  });
  const inBody = [...declared].filter(([name]) => !inPath.includes(name) && !(name in query));
  const isOptional = Object.values(body ?? {}).includes('params') && !inBody.some(([, { isRequired }]) => isRequired);
  return {
    parameters: [
      ...inPath.map((name) => parameterOf(name, 'path')),
      ...Object.keys(query).map((name) => parameterOf(name, 'query')),
      ...inHeaders,
    ],
    requestBody:
      body === undefined || (isOptional && inBody.length === 0)
        ? undefined
        : {
            required: !isOptional,
            content: mapValues(body, (one) => ({
              schema: one === 'params' ? parametersSchemaOf(inBody) : bodySchemaOf(one),
            })),
          },
  };
}

function responsesOf({ responses, errors = [], body, call, isPublic }: Operation): object {
  const common = Object.entries(COMMON_ERRORS).filter(([status]) => isPublic !== true || status !== '401');
  const codes = new Set<ErrorCode>(body === undefined ? errors : [...errors, 'VALUE_TOO_LARGE']);
  const own: Record<number, Answer> = {};
  for (const status of [...codes].map(statusOf)) {
    const named = [...codes].filter((code) => statusOf(code) === status).map((code) => `\`${code}\``);
    const others = COMMON_ERRORS[status]?.description;
    own[status] = {
      description: `${named.join(', ')}.${others === undefined ? '' : ` Otherwise: ${others}`}`,
      content: json('error'),
    };
  }
  return {
    ...Object.fromEntries(common.map(([status, { name }]) => [status, { $ref: `#/components/responses/${name}` }])),
    ...mapValues({ ...own, ...responses }, (answer) => responseOf(answer, call)),
  };
}

function responseOf({ description, content, headers = [] }: Answer, call?: string): object {
  return {
    description,
    headers: Object.fromEntries(headers.map((name) => [name, { $ref: `#/components/headers/${name}` }])),
    content: content && mapValues(content, (body) => ({ schema: bodySchemaOf(body, call) })),
  };
}

function mapValues<From, To>(record: Readonly<Record<string, From>>, map: (value: From) => To): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, map(value)]));
}
