/** Turns responses and output into JSON values that are the same in every run. */
import { createHash } from 'node:crypto';
import { strFromU8, unzipSync } from 'fflate';

export type Json = string | number | boolean | null | Json[] | { [name: string]: Json };

/** Fields whose values depend on chance, the machine or the moment, and messages, which may change. Only their types are kept. */
const RANDOM_FIELDS: ReadonlySet<string> = new Set(
  [
    'heartbeat lastHeardMs incarnation roundTripMs clockOffsetMs words release',
    'partition position stamp writeId inviteId actor message',
  ].flatMap((line) => line.split(' ')),
);
/** This field describes the machine's disk, and appears only once a background check has ended. */
const OMITTED_FIELD = 'encryption';
const DAY_MS = 86_400_000;
const TIME = /(\d{4}-\d{2}-\d{2})(?:[T ]\d{2}:\d{2}(?::\d{2}(?:\.\d+)?)?)?/g;
const RANDOM_TEXTS: readonly (readonly [RegExp, (found: string) => string])[] = [
  // Scripts use only dates that are years away.
  [TIME, (time) => (Math.abs(Date.parse(time.slice(0, 10)) - Date.now()) < 40 * DAY_MS ? zeros(time) : time)],
  [/(?<=127\.0\.0\.1:|\/tcp\/)\d{4,5}/g, () => '<port>'],
  [/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, () => '<uuid>'],
  [/(?<![\w-])(?:[\w-]{11}(?::|%3A)\d+)(?![\w:])/g, () => '<dot>'],
  [/(?<![\w.])(?:(?=\d*[a-f])[\da-f]{16,}|\d{16})\b/g, (hex) => `<${hex.length} hex digits>`],
  [/(?<![\w-])(?=[\w-]*[a-z])(?=[\w-]*[A-Z])[\w-]{22,}/g, () => '<base64url>'],
  [/\b[A-Z]{16}\b/g, () => '<id>'],
];

const zeros = (text: string): string => text.replaceAll(/\d/g, '0');

export interface Randomness {
  /** Placeholders for texts that are known to be random, such as member ids and paths. Later ones apply first. */
  readonly known: ReadonlyMap<string, string>;
  /** Further fields whose values are random in this step. `numbers` stands for all numbers, also those in texts. */
  readonly fields: readonly string[];
}

export function normalize(value: Json, random: Randomness): Json {
  if (typeof value === 'string') return normalizeText(value, random);
  if (typeof value === 'number' && random.fields.includes('numbers')) return '<number>';
  if (Array.isArray(value)) return value.map((item) => normalize(item, random));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name]) => name !== OMITTED_FIELD)
      .map(([name, item]) => [
        normalizeText(name, { ...random, fields: [] }),
        random.fields.includes(name) ? '<any>' : RANDOM_FIELDS.has(name) ? typeOf(item) : normalize(item, random),
      ]),
  );
}

function typeOf(value: Json): Json {
  return value === null ? null : `<${Array.isArray(value) ? 'array' : typeof value}>`;
}

function normalizeText(text: string, { known, fields }: Randomness): string {
  let result = text;
  for (const [random, placeholder] of [...known].reverse()) result = result.replaceAll(random, placeholder);
  for (const [pattern, replace] of RANDOM_TEXTS) result = result.replace(pattern, replace);
  return fields.includes('numbers') ? result.replaceAll(/\d+(?:[.,]\d+)*(?: (?:bytes|[kKMGT]?i?B)\b)?/g, '0') : result;
}

/** Parses JSON, JSON Lines and zips, and splits other text into lines. Long or binary content becomes its digest. */
export function decode(bytes: Uint8Array, isJson: boolean): Json {
  if (bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3)
    return Object.fromEntries(
      Object.entries(unzipSync(bytes)).map(([name, file]) => [name, decode(file, name.endsWith('.json'))]),
    );
  const text = Buffer.from(bytes).toString();
  const parsed = isJson ? (jsonIn(text) ?? jsonIn(`[${text.trimEnd().split('\n').join()}]`)) : undefined;
  if (parsed !== undefined && text !== '') return parsed;
  if (bytes.length > 65_536 || !Buffer.from(text).equals(bytes))
    return `${bytes.length} bytes, SHA-256 ${createHash('sha256').update(bytes).digest('hex').slice(0, 12)}`;
  return text.includes('\n') ? text.split('\n') : text;
}

function jsonIn(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}

const setOf = (names: readonly string[]): Json => Object.fromEntries(names.toSorted().map((name) => [name, true]));

interface Operation {
  readonly parameters?: readonly { readonly name?: string; readonly $ref?: string }[];
  readonly responses: object;
}

interface Tool {
  readonly name: string;
  readonly inputSchema: { readonly properties: object; readonly required?: string[] };
  readonly annotations: Json;
}

/** Reduce a long answer to the names that programs rely on. Objects hold the names, so that new ones are additions. */
export const SUMMARIES: Readonly<Record<string, (bytes: Uint8Array) => Json>> = {
  // An option counts only if it appears above the examples.
  options: (bytes) =>
    setOf(
      strFromU8(bytes)
        .replace(/^EXAMPLES$.*/ms, '')
        .match(/--[a-z][a-z-]*/g) ?? [],
    ),
  commands: (bytes) => setOf(strFromU8(bytes).match(/(?<=^ {2})[a-z][a-z-]*(?= {2,}[A-Z])/gm) ?? []),
  fields: (bytes) => setOf([JSON.parse(strFromU8(bytes)) as object].flat().flatMap(Object.keys)),
  rows: (bytes) => setOf(strFromU8(bytes).match(/^\S.*?(?= {2})/gm) ?? []),
  metrics: (bytes) => setOf(strFromU8(bytes).match(/(?<=^# TYPE )ringleaf.*/gm) ?? []),
  routes: (bytes) => {
    const { paths } = JSON.parse(strFromU8(bytes)) as { paths: Record<string, Record<string, Operation>> };
    return Object.fromEntries(
      Object.entries(paths).flatMap(([path, methods]) =>
        Object.entries(methods).map(([method, { parameters = [], responses }]) => [
          `${method} ${path}`,
          setOf([...parameters.map(({ name, $ref = '' }) => name ?? $ref), ...Object.keys(responses)]),
        ]),
      ),
    );
  },
  tools: (bytes) =>
    Object.fromEntries(
      (JSON.parse(strFromU8(bytes)) as { result: { tools: Tool[] } }).result.tools.map(
        ({ name, inputSchema: { properties, required = [] }, annotations }) => [
          name,
          { inputs: setOf(Object.keys(properties)), required, annotations },
        ],
      ),
    ),
  cells: (bytes) => {
    const files = unzipSync(bytes);
    const xml = (name: string): string => strFromU8(files[`xl/${name}.xml`] ?? new Uint8Array());
    const plain = (markup: string): string => markup.replaceAll(/<[^>]*>/g, '');
    const strings = (xml('sharedStrings').match(/<si>.*?<\/si>/gs) ?? []).map(plain);
    return [...xml('worksheets/sheet1').matchAll(/<c ([^>]*[^/])>(.*?)<\/c>/gs)].map(
      ([, attributes = '', cell = '']) => {
        const [place, type = 'n'] = ['r', 't'].map((name) => new RegExp(`\\b${name}="(\\w+)"`).exec(attributes)?.[1]);
        const value = type === 's' ? strings[Number(plain(cell))] : plain(cell);
        return `${place} ${{ n: 'number', b: 'boolean' }[type] ?? 'text'} ${value}`;
      },
    );
  },
  values: (bytes) =>
    (strFromU8(bytes).match(/.+/g) ?? [])
      .map((line) => JSON.parse(line) as { key?: string; siblings?: { value: string | null }[] })
      .flatMap(({ key, siblings = [] }) => siblings.map(({ value }) => `${key}: ${value?.replaceAll(/\n */g, ' ')}`)),
  nothing: () => null,
};
