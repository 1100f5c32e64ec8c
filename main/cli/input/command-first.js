// This is plain JavaScript, because the launcher needs it before it enables the cache of stripped sources.

/** Moves leading global options after the command's name, as in `ringleaf --data-dir D get notes lamp`. */
export function commandFirst(argv) {
  let at = 0;
  while (at < argv.length) {
    const word = argv[at] ?? '';
    if (word === '--json' || /^--(?:data-dir|team)=/.test(word)) at += 1;
    else if (word === '--data-dir' || word === '--team') at += 2;
    else break;
  }
  const [name, ...rest] = argv.slice(at);
  return name === undefined ? [] : [name, ...argv.slice(0, at), ...rest];
}
