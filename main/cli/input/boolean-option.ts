import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';

/** Reads an option whose value is `true` or `false`. @throws CliError (exit 1) for another value. */
export function booleanOption(call: Invocation, name: 'encrypt' | 'erase'): boolean | undefined {
  const given = call.option(name);
  if (![undefined, 'true', 'false'].includes(given)) throw new CliError(1, `--${name} must be true or false`);
  return given === undefined ? undefined : given === 'true';
}
