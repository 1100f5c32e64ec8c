/** Declares a command. Parsing, `--help` and the reference all read this declaration. */
import type { ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { GLOBAL_OPTIONS, type OptionName } from './options.ts';

interface Declaration {
  /** The positional arguments, such as `BUCKET [KEY]`. A final `…` allows any number. */
  readonly words?: string;
  /** One line of help. */
  readonly does: string;
  readonly options?: readonly OptionName[];
  /** Notes and examples for `--help`. */
  readonly more?: string;
  /**
   * Whether the command changes, discloses or grants access to more than one key. It then refuses an option that it
   * does not have, which may have been meant to limit it.
   */
  readonly isBulk?: true | ((call: Invocation) => boolean);
  /** Options that it does not have and that cannot limit it, although they could limit other commands. */
  readonly harmless?: readonly OptionName[];
  /** Imports the handler, so that `put` does not load the member or the doctor. */
  readonly load: () => Promise<(call: Invocation) => Promise<ExitCode>>;
}

export interface Command extends Declaration {
  readonly name: string;
  readonly words: string;
  /** Includes the global options. */
  readonly options: readonly OptionName[];
}

export function defineCommand(name: string, declaration: Declaration): Command {
  return { words: '', ...declaration, name, options: [...(declaration.options ?? []), ...GLOBAL_OPTIONS] };
}
