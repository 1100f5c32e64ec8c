import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';

/** Reads `--encrypt true|false`. @throws CliError (exit 1) for another value. */
export function encryptOption(call: Invocation): boolean | undefined {
  const given = call.option('encrypt');
  if (![undefined, 'true', 'false'].includes(given)) throw new CliError(1, '--encrypt must be true or false');
  return given === undefined ? undefined : given === 'true';
}
