/** Checks requests and responses against an OpenAPI document, and records which of its responses have occurred. */
import assert from 'node:assert/strict';
import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js';
import type { Answer, AskOptions } from '../harness/member-harness.ts';

type Schema = Readonly<Record<string, unknown>>;
type Content = Readonly<Record<string, { readonly schema: Schema }>>;

interface Response {
  readonly $ref?: string;
  readonly headers?: Readonly<Record<string, unknown>>;
  readonly content?: Content;
}

interface Operation {
  readonly operationId: string;
  readonly summary: string;
  readonly tags: readonly unknown[];
  readonly security?: readonly unknown[];
  readonly parameters: readonly {
    readonly name: string;
    readonly in: string;
    readonly required: boolean;
    readonly schema: Schema;
  }[];
  readonly requestBody?: { readonly required: boolean; readonly content: Content };
  readonly responses: Readonly<Record<string, Response>>;
}

export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: {
    readonly schemas: Readonly<Record<string, Schema>>;
    readonly responses: Readonly<Record<string, Response>>;
  };
}

type Located = Operation & { readonly method: string; readonly path: string };

const JSON_TYPE = 'application/json';
/** The headers that a response must declare. The others are the same for all responses. */
const OWN_HEADER = /^(?:x-(?!content-type-options)|etag|content-range|retry-after|www-authenticate)/;

export class Conformance {
  readonly operations: readonly Located[];
  readonly #document: OpenApi;
  readonly #ajv = new Ajv2020({ strict: true, formats: { binary: true } });
  /** Converts the text of a parameter to its type. */
  readonly #coercing = new Ajv2020({ strict: true, coerceTypes: true });
  readonly #compiled = new Map<Schema, ValidateFunction>();
  readonly #seen = new Set<string>();

  constructor(document: OpenApi) {
    this.#document = document;
    this.operations = Object.entries(document.paths).flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, operation]) => ({ ...operation, method: method.toUpperCase(), path })),
    );
    for (const [name, schema] of Object.entries(document.components.schemas)) this.#ajv.addSchema(closed(schema), name);
  }

  /** @throws if a schema is invalid, or refers to one that is missing. */
  compileAll(): void {
    for (const { parameters, requestBody, responses } of this.operations) {
      for (const { schema } of parameters) this.#coercing.compile(schema);
      for (const { schema } of Object.values(requestBody?.content ?? {})) this.#ajv.compile(linked(schema));
      for (const response of Object.values(responses))
        for (const { schema } of Object.values(this.#resolve(response).content ?? {}))
          this.#ajv.compile(closed(schema));
    }
  }

  /** @throws unless the document allows the request. */
  checkRequest(method: string, target: string, { headers = {}, body }: AskOptions): void {
    const { operationId, parameters, requestBody } = this.#find(method, target);
    const given = {
      query: Object.fromEntries(new URLSearchParams(target.split('?')[1])),
      header: Object.fromEntries(Object.entries(headers).filter(([name]) => !/^(?:accept|content-type)$/.test(name))),
    };
    for (const [place, values] of Object.entries(given)) {
      const nameOf = (name: string): string => (place === 'header' ? name.toLowerCase() : name);
      const declared = parameters.filter((one) => one.in === place);
      const fits = this.#coercing.compile({
        type: 'object',
        properties: Object.fromEntries(declared.map(({ name, schema }) => [nameOf(name), schema])),
        required: declared.filter(({ required }) => required).map(({ name }) => nameOf(name)),
        additionalProperties: false,
      });
      assert.ok(fits(values), `${operationId}: ${place}: ${JSON.stringify(fits.errors)}`);
    }
    if (body === undefined) return assert.ok(requestBody?.required !== true, `${operationId} needs a body`);
    const content = requestBody?.content ?? {};
    const type = headers['content-type'] ?? ('*/*' in content ? '*/*' : JSON_TYPE);
    assert.ok(type in content || '*/*' in content, `${operationId} takes no ${type}`);
    const schema = type === JSON_TYPE ? content[type]?.schema : undefined;
    if (schema !== undefined) this.#validate(schema, linked, JSON.parse(String(body)), `${operationId}: request body`);
  }

  /** @throws unless the status, the headers, the content type and every field of the body are declared. */
  checkResponse(
    method: string,
    target: string,
    accept: string | undefined,
    answer: Omit<Answer, 'bytes' | 'json'>,
  ): void {
    const { operationId, responses } = this.#find(method, target);
    const name = `${operationId} ${answer.status}`;
    const { headers = {}, content } = this.#resolve(
      responses[answer.status] ?? assert.fail(`${name} is not declared: ${answer.text}`),
    );
    const declared = Object.keys(headers).map((header) => header.toLowerCase());
    for (const header of Object.keys(answer.headers))
      assert.ok(!OWN_HEADER.test(header) || declared.includes(header), `${name} does not declare ${header}`);
    this.#seen.add(name);
    if (content === undefined) return assert.equal(answer.text, '', name);
    const [type = ''] = (answer.headers['content-type'] ?? '').split(';');
    // A stored value may have any content type, including JSON.
    if ('*/*' in content && accept !== JSON_TYPE) return;
    const { schema } = content[type] ?? assert.fail(`${name} does not declare ${type}`);
    if (type === JSON_TYPE) this.#validate(schema, closed, JSON.parse(answer.text), name);
  }

  /** The declared responses that have not occurred, among those that `isWanted` selects. */
  unseen(isWanted: (status: number) => boolean): readonly string[] {
    return this.operations
      .flatMap(({ operationId, responses }) =>
        Object.keys(responses)
          .map(Number)
          .filter(isWanted)
          .map((status) => `${operationId} ${status}`),
      )
      .filter((name) => !this.#seen.has(name));
  }

  #find(method: string, target: string): Located {
    const segments = (target.split('?')[0] ?? '').split('/');
    const found = this.operations.find((operation) => {
      const pattern = operation.path.split('/');
      return (
        operation.method === method &&
        pattern.length === segments.length &&
        pattern.every((part, index) => part.startsWith('{') || part === segments[index])
      );
    });
    return found ?? assert.fail(`${method} ${target} is not in the document`);
  }

  #resolve(response: Response): Response {
    if (response.$ref === undefined) return response;
    return this.#document.components.responses[nameIn(response.$ref)] ?? assert.fail(response.$ref);
  }

  #validate(schema: Schema, prepare: (schema: Schema) => Schema, value: unknown, name: string): void {
    const fits = this.#compiled.get(schema) ?? this.#ajv.compile(prepare(schema));
    this.#compiled.set(schema, fits);
    assert.ok(fits(value), `${name}: ${JSON.stringify(fits.errors)} in ${JSON.stringify(value)}`);
  }
}

function nameIn(reference: string): string {
  return reference.slice(reference.lastIndexOf('/') + 1);
}

/** Points references at the names under which Ajv has the components. */
function linked(schema: Schema): Schema {
  return JSON.parse(JSON.stringify(schema), (key, value) => (key === '$ref' ? nameIn(value) : value));
}

/** The document allows further fields, so that clients accept later releases. This release must send none. */
function closed(schema: Schema): Schema {
  return JSON.parse(JSON.stringify(linked(schema)), (_, value) =>
    value?.type === 'object' ? { additionalProperties: false, ...value } : value,
  );
}
