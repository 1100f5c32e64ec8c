/** Finds the differences between a recorded answer and today's. New fields are no differences. */
import type { Json } from './normalize.ts';

type Answers = Readonly<Record<string, Json>>;

/** Returns the differences of all steps. A step that only one side has is a difference too. */
export function scriptDifferences(recorded: Answers, today: Answers): string[] {
  return Object.keys({ ...recorded, ...today }).flatMap((step) => {
    const answer = recorded[step];
    const lines = answer === undefined ? ['not recorded: run "npm run record"'] : differences(answer, today[step]);
    return lines.map((line) => `${step} › ${line}`);
  });
}

/** Returns one line for each difference, as `path: recorded → today`. */
export function differences(recorded: Json, today: Json | undefined, path = ''): string[] {
  if (Array.isArray(recorded) && Array.isArray(today)) return listDifferences(recorded, today, path);
  if (isObject(recorded) && isObject(today))
    return Object.entries(recorded).flatMap(([name, value]) =>
      differences(value, today[name], path === '' ? name : `${path}.${name}`),
    );
  return recorded === today ? [] : [difference(path, recorded, today)];
}

function difference(path: string, recorded: Json, today: Json | undefined): string {
  return `${path}: ${JSON.stringify(recorded)} → ${today === undefined ? 'missing' : JSON.stringify(today)}`;
}

function isObject(value: Json | undefined): value is Record<string, Json> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function listDifferences(recorded: Json[], today: Json[], path: string): string[] {
  if (recorded.length === today.length)
    return recorded.flatMap((item, at) => differences(item, today[at], `${path}.${at}`));
  const shorter = Math.min(recorded.length, today.length);
  const isSame = (at: number): boolean => differences(recorded.at(at) ?? null, today.at(at)).length === 0;
  let [start, end] = [0, 0];
  while (start < shorter && isSame(start)) start += 1;
  while (start + end < shorter && isSame(-end - 1)) end += 1;
  const middle = (list: Json[]): Json[] => list.slice(start, list.length - end);
  return [difference(`${path}.${start}`, middle(recorded), middle(today))];
}
