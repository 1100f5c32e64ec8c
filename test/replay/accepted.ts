/** Reads the accepted differences in `differences.txt`, and writes found differences in the same form. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { differences } from './compare.ts';
import type { Answers } from './player.ts';

export const SEPARATOR = ' › ';

/** Each paragraph is a reason in comment lines, followed by the differences that it explains. */
export const paragraphs = readFileSync(join(import.meta.dirname, 'differences.txt'), 'utf8')
  .trim()
  .split(/(?:\r?\n){2,}/)
  .map((paragraph) => paragraph.split(/\r?\n/));

export const accepted = paragraphs.flat().filter((line) => !line.startsWith('#'));

export function differenceLines(script: string, recorded: Answers, today: Answers): string[] {
  return Object.entries(recorded).flatMap(([step, answer]) =>
    differences(answer, today[step]).map((line) => [script, step, line].join(SEPARATOR)),
  );
}
