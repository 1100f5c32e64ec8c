/** Removes titles, paths and secrets from log lines, for diagnostics and for the log of an encrypted device. */
import * as v from 'valibot';
import { isRecord } from '../../shared/objects.ts';
import { codeOf } from '../disk/local-file.ts';
import { parseJsonOrNull } from '../formats/parse.ts';
import type { Log } from '../runtime/scope.ts';

const FACTS_SHOWN: readonly string[] = [
  'level',
  'time',
  'pid',
  'peer',
  'member',
  'by',
  'joiner',
  'code',
  'exitCode',
  'scope',
];
/** Fixed log messages are short. A longer message probably includes other data. */
const MESSAGE_CHARS_MAX = 160;

/**
 * Keeps a log line's message and allowlisted fields. Errors keep their type, code and stack, but lose their message.
 */
export function redactedLine(line: string): unknown {
  const parsed = parseJsonOrNull(v.custom<Readonly<Record<string, unknown>>>(isRecord), line);
  if (parsed === null)
    return /^\s+at [\w.<>$ [\]]+ \(?(?:node:|file:)/.test(line)
      ? placeOf(line)
      : `[left out: ${line.length} characters]`;
  return { msg: typeof parsed['msg'] === 'string' ? redactedMessage(parsed['msg']) : '', ...redactedFacts(parsed) };
}

/** Redacts like `redactedLine` while `isRedacted` is true. Lines at `debug` stay whole, because somebody asked for them. */
export function redactedWhile(isRedacted: () => boolean, log: Log): Log {
  return (level, message, facts) =>
    level === 'debug' || !isRedacted()
      ? log(level, message, facts)
      : log(level, redactedMessage(message), redactedFacts({ ...facts }));
}

function redactedFacts(facts: Readonly<Record<string, unknown>>): object {
  const { err } = facts;
  const error = err instanceof Error ? { type: err.name, code: codeOf(err), stack: err.stack } : err;
  return {
    ...Object.fromEntries(FACTS_SHOWN.filter((name) => isPlain(facts[name])).map((name) => [name, facts[name]])),
    ...(isRecord(error) && { err: redactedError(error) }),
  };
}

function redactedError(error: Readonly<Record<string, unknown>>): unknown {
  const stack =
    typeof error['stack'] === 'string' ? error['stack'].split('\n').filter((line) => /^\s+at /.test(line)) : [];
  // The log of an encrypted device is already redacted.
  const frames = v.is(v.array(v.string()), error['at']) && error['stack'] === undefined ? error['at'] : stack;
  return { type: error['type'], code: error['code'], at: frames.slice(0, 20).map(placeOf) };
}

/** Strips the directory from a stack frame. */
function placeOf(line: string): string {
  return line.trim().replace(/(?:file:\/\/)?\/[^\s()]*\/([^/\s()]+)/g, '$1');
}

/** A second line of defence, in case a message contains a link, token or path. */
function redactedMessage(text: string): string {
  return text
    .slice(0, MESSAGE_CHARS_MAX)
    .replace(/ringleaf:\S*/gi, '[left out]')
    .replace(/[A-Za-z0-9_~-]{24,}/g, (word) =>
      /^(?:12D3|16Uiu)/.test(word) && word.length <= 56 ? word : '[left out]',
    )
    .replace(/"[^"]*"/g, '"[left out]"')
    .replace(/(?:\/[^\s/]+){2,}/g, '[path]');
}

function isPlain(value: unknown): boolean {
  return typeof value === 'number' || (typeof value === 'string' && /^[\w.:+-]{1,64}$/.test(value));
}
