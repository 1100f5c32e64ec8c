/** The OpenAPI document: its validity, its routes, and the schemas that come from the contract. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Validator } from '@seriousme/openapi-schema-validator';
import { CALLS } from '../../../../../../main/server/api/calls.ts';
import type { Dispatch } from '../../../../../../main/server/api/dispatch.ts';
import { allRoutes } from '../../../../../../main/server/api/http/routes/index.ts';
import { openApiDocument } from '../../../../../../main/server/api/openapi/document.ts';
import { generatedFiles, read } from '../../../../../../main/scripts/openapi.ts';
import { Conformance, type OpenApi } from '../../../../../cluster/api/openapi-conformance.ts';

const routes = allRoutes({} as Dispatch, {} as never, {} as never);
const text = JSON.stringify(openApiDocument(routes, '1.2.3'));
const document: OpenApi = JSON.parse(text);
const conformance = new Conformance(document);
const { operations } = conformance;

// @tier ci
test('the document is valid OpenAPI 3.1, and so is each schema in it', async () => {
  const validator = new Validator();
  assert.deepEqual(await validator.validate(JSON.parse(text)), { valid: true });
  assert.equal(validator.version, '3.1');
  conformance.compileAll();
});

test('the document has every route and no other, each with its own id and a summary', () => {
  assert.deepEqual(
    operations.map(({ method, path }) => `${method} ${path.replaceAll(/\{(\w+)\}/g, ':$1')}`).sort(),
    routes.map(({ method, path }) => `${method} ${path}`).sort(),
  );
  assert.equal(new Set(operations.map(({ operationId }) => operationId)).size, routes.length);
  for (const { summary, tags } of operations) {
    assert.match(summary, /^[A-Z].{8,78}[^.]$/);
    assert.equal(typeof tags[0], 'string', summary);
  }
});

test('a route takes every required parameter of its call, and names no unknown one', () => {
  for (const { path, operation } of routes) {
    const { id, call, query = {}, parameters = {}, body } = operation;
    const named = [...Object.keys(query), ...[...path.matchAll(/:(\w+)/g)].map(([, name = '']) => name)];
    for (const name of Object.keys(parameters))
      assert.ok(named.includes(name), `${id} describes the unknown parameter ${name}`);
    if (call === undefined) continue;
    const { entries } = CALLS[call].params;
    for (const name of named)
      assert.ok(name in entries || name in parameters, `${id} names the unknown parameter ${name}`);
    if (body !== undefined || CALLS[call].http === undefined) continue;
    for (const [name, { type }] of Object.entries(entries))
      assert.ok(named.includes(name) || type === 'exact_optional', `${id} lacks the required parameter ${name}`);
  }
});

// @tier ci, portable
test('the generated files match the declarations', () => {
  for (const [path, text] of Object.entries(generatedFiles()))
    assert.ok(read(path) === text, `${path} is outdated: run "npm run openapi"`);
});

test('a schema has the fields, words and comments of its type, without those for the window', () => {
  const { schemas } = JSON.parse(text).components;
  assert.deepEqual(schemas.CopyInfo, {
    type: 'object',
    properties: {
      durable: { type: 'boolean' },
      member: { type: 'string' },
      role: { type: 'string', enum: ['fallback', 'primary'] },
    },
    required: ['durable', 'member', 'role'],
  });
  assert.deepEqual(schemas.Sibling.properties.value, {
    description: '`null` for a deletion.',
    anyOf: [{ type: 'string' }, { type: 'null' }],
  });
  assert.equal(schemas.ReadResult.properties.base.$ref, '#/components/schemas/Sibling');
  assert.equal(schemas.Phrase, undefined, 'tag each field that holds a phrase with @internal');
});

test('a generated client can put any JSON value, and ask for a read’s JSON form', () => {
  const named = (id: string) => operations.find(({ operationId }) => operationId === id) ?? assert.fail(id);
  assert.deepEqual(named('put').requestBody?.content['application/json'], { schema: {} });
  assert.equal(named('get').parameters.find(({ name }) => name === 'Accept')?.required, false);
});

test('parameters and request bodies have the bounds that the member checks', () => {
  const limit = operations
    .find(({ operationId }) => operationId === 'keys')
    ?.parameters.find(({ name }) => name === 'limit');
  assert.deepEqual(limit?.schema, { type: 'integer', minimum: 1, maximum: 1_000 });
  const send = (path: string, body: object) => () =>
    conformance.checkRequest('PUT', path, { body: JSON.stringify(body) });
  send('/v1/buckets/b', { n: 'all', historyDays: 30 })();
  for (const wrong of [{ n: 'some' }, { historyDays: 0 }, { copies: 3 }, { bucket: 'b' }])
    assert.throws(send('/v1/buckets/b', wrong), /request body/);
  send('/v1/buckets/b/columns', { columns: [{ field: 'price', kind: 'money', ownProperty: 1 }] })();
  for (const wrong of [{}, { columns: [{ kind: 'money' }] }, { columns: [{ field: 'price', kind: 'cash' }] }])
    assert.throws(send('/v1/buckets/b/columns', wrong), /request body/);
});
