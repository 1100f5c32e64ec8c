/** Allows global options before the command, as in `ringleaf --data-dir D get notes lamp`. */

/** Moves leading global options after the command's name. */
export function commandFirst(argv: readonly string[]): readonly string[] {
  let at = 0;
  while (at < argv.length) {
    const word = argv[at] ?? '';
    if (word === '--json' || word.startsWith('--data-dir=')) at += 1;
    else if (word === '--data-dir') at += 2;
    else break;
  }
  const [name, ...rest] = argv.slice(at);
  return name === undefined ? [] : [name, ...argv.slice(0, at), ...rest];
}
