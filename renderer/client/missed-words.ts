/** What exports, imports and ways back may lack because devices were away, in words. */
import type { ApiErrorBody, ExportPart } from '../../main/contract/index.ts';
import { listed } from './history-messages.ts';

type NameOf = (member: string) => string;

/** Of a backup; empty where it lacks nothing. */
export function missedWords(
  { maybeStale, away = [], withoutContents = 0 }: Pick<ExportPart, 'maybeStale' | 'away' | 'withoutContents'>,
  nameOf: NameOf,
): string {
  const who = away.length === 0 ? 'devices that are off' : whoIsOff(away, nameOf);
  const work = maybeStale === true ? [`It may lack the latest work from ${who}.`] : [];
  const files =
    withoutContents === 1
      ? ['Of one file it has the name alone.']
      : withoutContents > 1
        ? [`Of ${withoutContents} files it has the names alone.`]
        : [];
  return [...work, ...files].join(' ');
}

/** Of what was compared with the records that are there; empty where nobody was missing. */
export function besideWords(away: readonly string[] = [], nameOf: NameOf): string {
  return away.length === 0
    ? ''
    : `The latest work from ${whoIsOff(away, nameOf)}, is not known here. It is kept, and may stand beside this.`;
}

/** Why a line of a file was not imported. */
export function faultWords({ message, silent = [] }: ApiErrorBody, nameOf: NameOf): string {
  if (silent.length === 0) return message;
  return `It is kept on ${whoIsOff(silent, nameOf)}. Import the file again when ${silent.length === 1 ? 'that device' : 'one of them'} is back.`;
}

function whoIsOff(away: readonly string[], nameOf: NameOf): string {
  return `${listed(away.map(nameOf))}, which ${away.length === 1 ? 'is' : 'are'} off or out of reach`;
}
