import * as v from 'valibot';

/** Validates and converts untrusted input. Returns `null` if it does not match the schema. */
export function parseOrNull<Output>(schema: v.GenericSchema<unknown, Output>, input: unknown): Output | null {
  const parsed = v.safeParse(schema, input);
  return parsed.success ? parsed.output : null;
}

/** Like `parseOrNull`, for the text of a JSON value. */
export function parseJsonOrNull<Output>(schema: v.GenericSchema<unknown, Output>, text: string): Output | null {
  return parseOrNull(v.pipe(v.string(), v.parseJson(), schema), text);
}

/** Returns `undefined` if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
