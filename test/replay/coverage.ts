/** Finds the commands whose piped output a script records. */
import type { Answers } from './player.ts';
import type { Step } from './script.ts';

/** A failure, a help page, a summary and `--json` do not count, because they say nothing about a command's columns. */
export function pipedCommands(steps: readonly Step[], answers: Answers): string[] {
  let spawned: readonly string[] = [];
  return steps.flatMap(({ name, words: [verb, ...words], modifiers }) => {
    if (verb === 'spawn') spawned = words;
    if (verb === 'watch') spawned = [];
    const answer = answers[name] as { readonly exit?: number } | undefined;
    if (answer === undefined || modifiers.some((one) => one.startsWith('only:'))) return [];
    const argv = verb === 'events' || verb === 'rpc' ? spawned : answer.exit === 0 ? words : [];
    return argv.includes('--json') || argv.includes('--help') ? [] : argv.slice(0, 1);
  });
}
