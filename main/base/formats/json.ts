/** Reads stored data that may be damaged, or of another format. */
import * as v from 'valibot';

/** Returns `undefined` if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns `undefined` if the schema refuses the input. */
export function validated<Schema extends v.GenericSchema>(
  schema: Schema,
  input: unknown,
): v.InferOutput<Schema> | undefined {
  const checked = v.safeParse(schema, input);
  return checked.success ? checked.output : undefined;
}
