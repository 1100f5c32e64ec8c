/** The histories of up to three acts that end in a needless conflict in release 0.7. No other may. */

const namesIn = (text: string): string[] => text.trim().split(/\s+/);

/** Two values beside a deletion stay unmerged, however many saves made them. */
export const BESIDE_DELETION = namesIn('|E|E|D| |V|E|D| |V|V|D| |V|T|D| |T|E|D| |T|T|D|');

/** Three changes of one version, which has expired. */
const THREE_CHANGES = namesIn(`
  |E|E|E| |V|E|E| |V|V|E| |V|V|V| |V|V|T| |V|V|L| |V|T|E| |V|T|T| |V|T|R| |V|T|F| |V|T|L| |V|R|E| |V|F|E|
  |V|L|E| |T|E|E| |T|T|E| |T|T|L| |T|R|E| |T|F|E| |T|L|E| |R|E|E| |F|E|E| |L|E|E|
`);

/** The losing copy of rival moves was edited. The members' randomness decides between two moves of one kind. */
const EDITED_RIVAL = namesIn('|R|FE|| |R|FV|| |RE|R|| |RV|R|| |FE|F|| |FV|F||');

export const AFTER_A_MONTH = [...BESIDE_DELETION, ...THREE_CHANGES, ...EDITED_RIVAL];
