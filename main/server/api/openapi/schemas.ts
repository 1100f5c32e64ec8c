/** The JSON Schemas of an operation. Requests come from the calls' Valibot schemas, responses from the contract. */
import { toJsonSchema, type JsonSchema } from '@valibot/to-json-schema';
import type * as v from 'valibot';
import { CALLS } from '../calls.ts';
import type { Body, Operation } from '../http/operation.ts';
import generated from './contract.json' with { type: 'json' };
import type { ContractSchemas, Schema } from './contract.ts';

export const CONTRACT: ContractSchemas = generated;

/** Used for parameters that have no doc comment of their own. */
const COMMON_PARAMETERS: Readonly<Record<string, string>> = {
  bucket: 'The name of a bucket.',
  key: 'A key of 1 to 1,024 bytes of UTF-8. In a path, its slashes are percent-encoded.',
  prefix: 'Selects the keys that start with this text.',
  after: 'The `next` of the previous page.',
  limit: 'The maximum number of items.',
  dryRun: 'Reports what would be written, and writes nothing.',
};

export interface Parameter {
  readonly schema: Schema;
  readonly description: string | undefined;
  readonly isRequired: boolean;
}

/** The parameters of an operation's call, by name. */
export function parametersOf({ call }: Operation): ReadonlyMap<string, Parameter> {
  if (call === undefined) return new Map();
  const { properties = {}, required = [] } = fromValibot(CALLS[call].params);
  return new Map(
    Object.entries(properties).map(([name, schema]) => [
      name,
      {
        schema: typeof schema === 'boolean' ? {} : { ...schema },
        description: CONTRACT.calls[call]?.params?.[name],
        isRequired: required.includes(name),
      },
    ]),
  );
}

export function commonDescription(parameter: string): string | undefined {
  return COMMON_PARAMETERS[parameter];
}

/** Checks that JSON Schema cannot express, such as a length in bytes, are left out. */
export function fromValibot(schema: v.GenericSchema): JsonSchema {
  const { $schema: _, ...converted } = toJsonSchema(schema, { target: 'draft-2020-12', errorMode: 'ignore' });
  return converted;
}

/** The schema of a JSON object that has the given parameters and no others. */
export function parametersSchemaOf(parameters: readonly (readonly [string, Parameter])[]): Schema {
  return {
    type: 'object',
    properties: Object.fromEntries(
      parameters.map(([name, { schema, description }]) => [name, { ...schema, description }]),
    ),
    required: parameters.filter(([, { isRequired }]) => isRequired).map(([name]) => name),
    additionalProperties: false,
  };
}

/** @throws if `contract.json` lacks the type. */
export function bodySchemaOf(body: Body, call?: string): Schema {
  if (body === 'any') return {};
  if (body === 'text') return { type: 'string' };
  if (body === 'bytes') return { type: 'string', format: 'binary' };
  const schema = body === 'result' ? CONTRACT.calls[call ?? '']?.result : CONTRACT.bodies[body];
  if (schema === undefined) throw new Error(`contract.json has no schema for ${call ?? body}: run "npm run openapi"`);
  return schema;
}
