/** Reads the scripts in `scripts/`. README.md in this folder describes their syntax. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from './normalize.ts';

/** The commit of the recorded release, 0.11.0. */
export const RELEASE = '078ea04b';

export interface Step {
  /** The line, with a number if the script repeats it. */
  readonly name: string;
  readonly words: readonly string[];
  /** The words after `|`. */
  readonly modifiers: readonly string[];
}

export interface Script {
  readonly name: string;
  readonly steps: readonly Step[];
}

const FOLDER = join(import.meta.dirname, 'scripts');
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '\\': '\\', "'": "'" };

export function readScripts(): readonly Script[] {
  return readdirSync(FOLDER).map((file) => {
    const lines = readFileSync(join(FOLDER, file), 'utf8')
      .split(/\r?\n/)
      .filter((line) => line !== '' && !line.startsWith('#'));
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
    return { name: file.replace('.txt', ''), steps };
  });
}

function unquote(word: string): string {
  return word.startsWith("'")
    ? word.slice(1, -1).replaceAll(/\\(.)/g, (all, one: string) => ESCAPES[one] ?? all)
    : word;
}

export function readAnswers(script: string): Record<string, Json> {
  return JSON.parse(readFileSync(answersPath(script), 'utf8')) as Record<string, Json>;
}

export function answersPath(script: string): string {
  return join(import.meta.dirname, '../fixtures', `answers-${RELEASE}`, `${script}.json`);
}
