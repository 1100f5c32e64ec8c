/** A command's handler receives an invocation: its arguments and options, the member, and the output. */
import type { KeyName } from '../contract/index.ts';
import { apiOf, type MemberApi } from './connection/api.ts';
import { memberClient, type MemberClient, type RequestScope } from './connection/member-client.ts';
import type { ListOption, OptionName, ValueOption } from './options.ts';

export interface Invocation {
  /** The options that were given. */
  readonly given: readonly OptionName[];
  readonly dataDir: string;
  readonly api: MemberApi;
  /** Sends the requests that `api` lacks: those with headers, bytes or a stream. */
  readonly client: MemberClient;
  readonly words: readonly string[];
  readonly json: boolean;
  readonly dryRun: boolean;
  has(name: OptionName): boolean;
  option(name: ValueOption): string | undefined;
  /** Returns each value of an option. Of several values, `option` returns the last. */
  all(name: ListOption | ValueOption): readonly string[];
  /** Returns a required positional argument. @throws CliError (exit 1) if it is missing. */
  word(index: number, what: string): string;
  /** Picks the given form of a value that may be positional or an option. @throws CliError (exit 1) if the two differ. */
  either(first: string | undefined, second: string | undefined): string | undefined;
  out(text: string | Uint8Array): void;
  /** Prints the result as JSON with `--json`, otherwise as text. Returns the exit code of success. */
  print<Result>(result: Result, toText: (result: Result) => string): 0;
  /** Prints a warning on stderr. */
  warn(text: string): void;
}

/** The first two arguments of a command about one key. @throws CliError (exit 1) if one is missing. */
export function keyNamed(call: Invocation): KeyName {
  return { bucket: call.word(0, 'BUCKET'), key: call.word(1, 'KEY') };
}

/** The fields of an invocation that address the member on a data folder. */
export type Member = Pick<Invocation, 'dataDir' | 'client' | 'api'>;

export function memberAt(dataDir: string, scope?: RequestScope): Member {
  const client = memberClient(dataDir, scope);
  return { dataDir, client, api: apiOf(client) };
}
