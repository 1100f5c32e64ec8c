/** Reports the options that no call takes to `onWarning`. */
import type { Batch, WarningOptions } from './types.ts';

/** One list serves all calls, because programs pass the same object to several. */
const OPTIONS = [
  'after',
  'allowPartial',
  'allowStale',
  'as',
  'base',
  'ca',
  'contentType',
  'context',
  'contexts',
  'dataDir',
  'dryRun',
  'fallback',
  'fastFailover',
  'fields',
  'ifAbsent',
  'ifMatch',
  'inConflict',
  'keepApart',
  'labels',
  'limit',
  'locate',
  'members',
  'onWarning',
  'overwrite',
  'ownCopy',
  'prefix',
  'r',
  'resolve',
  'retryForMs',
  'signal',
  'since',
  'sloppy',
  'sort',
  'storedAt',
  'timeoutMs',
  'token',
  'trustWriteTimes',
  'url',
  'view',
  'w',
  'where',
  'withOlder',
  'writeId',
];
const BATCH_LISTS = ['puts', 'deletes', 'gets'];
const BATCH_FIELDS = ['key', 'value', 'context', 'writeId', 'ifMatch', 'ifAbsent'];

/** Warns of unknown options. Returns the options, with the default handler unless they have their own. */
export function withWarnings<O extends object | undefined>(given: O, defaults: WarningOptions): O {
  const own = (given as WarningOptions | undefined)?.onWarning;
  const onWarning = own ?? defaults.onWarning;
  if (typeof onWarning !== 'function') return given;
  warnOfUnknown(given ?? {}, OPTIONS, onWarning);
  return own === undefined ? { ...given, onWarning } : given;
}

/**
 * `withWarnings` for lists, queries and watches. Their own handler does not get `UNKNOWN_OPTION`, because it may take
 * every warning for missing results, and throw.
 */
export function withListWarnings<O extends object | undefined>(given: O, defaults: WarningOptions): O {
  return typeof (given as WarningOptions | undefined)?.onWarning === 'function' ? given : withWarnings(given, defaults);
}

export function warnOfBatchFields(batch: Batch<unknown>, { onWarning }: WarningOptions): void {
  if (typeof onWarning !== 'function') return;
  warnOfUnknown(batch, BATCH_LISTS, onWarning);
  for (const item of [batch.puts, batch.deletes].flat())
    if (typeof item === 'object') warnOfUnknown(item, BATCH_FIELDS, onWarning);
}

function warnOfUnknown(given: object, known: readonly string[], warn: NonNullable<WarningOptions['onWarning']>): void {
  for (const [name, value] of Object.entries(given))
    if (value !== undefined && !known.includes(name))
      warn({ code: 'UNKNOWN_OPTION', message: `The unknown option "${name}" is ignored.` });
}
