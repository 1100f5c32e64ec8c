/** Reads the scripts in `scripts/`. README.md in this folder describes their syntax. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from './normalize.ts';

/** The recorded releases, oldest first. */
export const RELEASES: readonly string[] = [
  '8983cfe2',
  'b48c349a',
  'd6e6b334',
  'b5f3b76e',
  'fcc70895',
  'b900e349',
  '3da84f3d',
  'ef85be6e',
];

export interface Step {
  /** The line, with a number if the script repeats it. */
  readonly name: string;
  readonly words: readonly string[];
  /** The words after `|`. */
  readonly modifiers: readonly string[];
}

export interface Script {
  readonly name: string;
  /** The releases whose answers are recorded. */
  readonly releases: readonly string[];
  readonly steps: readonly Step[];
}

const FOLDER = join(import.meta.dirname, 'scripts');
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '\\': '\\', "'": "'" };

export function readScripts(): readonly Script[] {
  return readdirSync(FOLDER).map((file) => {
    const [since = '', ...lines] = readFileSync(join(FOLDER, file), 'utf8')
      .split(/\r?\n/)
      .filter((line) => line !== '' && !line.startsWith('#'));
    const [, oldest = '', excepted] = /^since (\w+)(?: except (\w+))?$/.exec(since) ?? [];
    const first = RELEASES.indexOf(oldest);
    if (first < 0) throw new Error(`${file} does not begin with "since" and a release`);
    const counts = new Map<string, number>();
    const steps = lines.map((line) => {
      const all: string[] = line.match(/'(?:\\.|[^'\\])*'|\S+/g) ?? [];
      const cut = all.includes('|') ? all.indexOf('|') : all.length;
      const name = all.slice(0, cut).join(' ');
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      const words = all.map(unquote);
      return {
        name: count > 1 ? `${name} (${count})` : name,
        words: words.slice(0, cut),
        modifiers: words.slice(cut + 1),
      };
    });
    return { name: file.replace('.txt', ''), releases: RELEASES.slice(first).filter((one) => one !== excepted), steps };
  });
}

function unquote(word: string): string {
  return word.startsWith("'")
    ? word.slice(1, -1).replaceAll(/\\(.)/g, (all, one: string) => ESCAPES[one] ?? all)
    : word;
}

export function readAnswers(release: string, script: string): Record<string, Json> {
  return JSON.parse(readFileSync(answersPath(release, script), 'utf8')) as Record<string, Json>;
}

export function answersPath(release: string, script: string): string {
  return join(import.meta.dirname, '../fixtures', `answers-${release}`, `${script}.json`);
}
