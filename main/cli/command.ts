/** Declares a command. Parsing, `--help`, completions and the reference all read this declaration. */
import type { ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { GLOBAL_OPTIONS, OPTIONS, type Option, type OptionName } from './options.ts';

interface Description {
  /** The positional arguments, such as `BUCKET [KEY]`. A final `…` allows any number. */
  readonly words?: string;
  /** The summary: an imperative that fits one line of the overview. */
  readonly does: string;
  /** The summary of each subcommand, by its usage, such as `set DIR`. */
  readonly actions?: Readonly<Record<string, string>>;
  /** Paragraphs for `--help`, which wraps them unless they are indented. */
  readonly more?: string;
  /** Command lines for a POSIX shell. `test/cluster/api/help-examples.test.ts` runs them. */
  readonly examples: readonly [string, ...string[]];
}

interface Form {
  readonly options: readonly OptionName[];
  /** Continues "--option only applies", as in "with --at". */
  readonly applies: string;
  readonly when: (call: Invocation) => boolean;
}

interface Declaration extends Description {
  readonly options?: readonly OptionName[];
  /** Replaces an option's general description in this command's help. */
  readonly optionHelp?: Readonly<Partial<Record<OptionName, string>>>;
  /** The options that only one form of the command takes. Its other forms refuse them. */
  readonly forms?: readonly Form[];
  /** Imports the handler, so that `put` does not load the member or the doctor. */
  readonly load: () => Promise<(call: Invocation) => Promise<ExitCode>>;
}

/** The description of a command that help and completions use. */
export interface CommandHelp extends Description {
  readonly name: string;
  readonly words: string;
  /** Includes the global options. */
  readonly describedOptions: Readonly<Record<string, Option>>;
}

export interface CommandGroup {
  readonly title: string;
  readonly commands: readonly (Command | CommandHelp)[];
}

export interface Command extends Declaration, CommandHelp {
  readonly words: string;
  /** Includes the global options. */
  readonly options: readonly OptionName[];
}

export function defineCommand(name: string, declaration: Declaration): Command {
  const options = [...(declaration.options ?? []), ...GLOBAL_OPTIONS];
  const described = options.map((option): [string, Option] => [
    option,
    { ...OPTIONS[option], help: declaration.optionHelp?.[option] ?? OPTIONS[option].help },
  ]);
  return { words: '', ...declaration, name, options, describedOptions: Object.fromEntries(described) };
}
