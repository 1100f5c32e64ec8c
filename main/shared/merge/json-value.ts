/**
 * JSON values: lossless parsing, comparison by value, and property access that treats `__proto__` as an ordinary key.
 */
import { hasRepeatedNames, parseSource, type SourceNode, type SourceObject } from './json-source.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: Json;
}

/** Bounds the recursion. Deeper values are merged as text. */
const DEPTH_MAX = 100;

/**
 * Parses JSON that survives a round trip. Returns `undefined` for invalid JSON, numbers that a double cannot represent,
 * repeated keys and extreme depth; such values are merged as text, so nothing is silently lost.
 *
 * `JSON.parse` is avoided because of a bug in V8 13.6: it confuses an escaped name with a name that starts with a
 * backslash, if an earlier text had that name at the same position. One record could then change how another is read.
 */
export function parseLossless(text: string): Json | undefined {
  const parsed = parseSource(text);
  return 'root' in parsed ? jsonValueOfNode(parsed.root, text) : undefined;
}

/** The value of a node; `undefined` if any part of it would not survive a round trip. */
export function jsonValueOfNode(node: SourceNode, text: string): Json | undefined {
  return valueOf(node, text, DEPTH_MAX);
}

function valueOf(node: SourceNode, text: string, depthLeft: number): Json | undefined {
  switch (node.kind) {
    case 'object':
      return depthLeft === 0 || hasRepeatedNames(node) ? undefined : wholeObject(node, text, depthLeft - 1);
    case 'array': {
      const items = depthLeft === 0 ? [undefined] : node.parts.map((part) => valueOf(part, text, depthLeft - 1));
      return items.every((item) => item !== undefined) ? items : undefined;
    }
    case 'string':
      return node.text;
    case 'number':
      return digits(text.slice(node.from, node.to)) === digits(String(node.value)) ? node.value : undefined;
    case 'boolean':
      return node.flag;
    case 'null':
      return null;
  }
}

function wholeObject({ parts }: SourceObject, text: string, depthLeft: number): JsonObject | undefined {
  const entries: (readonly [string, Json])[] = [];
  for (const { name, value } of parts) {
    const read = valueOf(value, text, depthLeft);
    if (read === undefined) return undefined;
    entries.push([name, read]);
  }
  return jsonObjectFromEntries(entries);
}

/** Serializes with sorted keys and no whitespace, so that equal values give equal strings. */
export function canonical(value: Json): string {
  if (isObject(value)) {
    const members = Object.keys(value).sort();
    return `{${members.map((key) => `${JSON.stringify(key)}:${canonical(value[key] ?? null)}`).join(',')}}`;
  }
  if (isArray(value)) return `[${value.map(canonical).join(',')}]`;
  return JSON.stringify(value);
}

export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

/** Reads an own property, ignoring the prototype chain. */
export function member(value: JsonObject, key: string): Json | undefined {
  return Object.hasOwn(value, key) ? value[key] : undefined;
}

/** `Object.fromEntries` defines own properties, so no key reaches a prototype. */
export function jsonObjectFromEntries(entries: readonly (readonly [string, Json])[]): JsonObject {
  return Object.fromEntries(entries);
}

/** Normalizes a number to its significant digits and exponent, so that `1.50e2` equals `150`. */
function digits(written: string): string {
  const [mantissa = '', exponent = '0'] = written.toLowerCase().replace('-', '').split('e');
  const [whole = '', fraction = ''] = mantissa.split('.');
  const all = `${whole}${fraction}`.replace(/^0+/, '');
  const kept = all.replace(/0+$/, '');
  if (kept === '') return '0';
  return `${kept}e${Number(exponent) - fraction.length + all.length - kept.length}`;
}
