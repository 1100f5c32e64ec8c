/** Lets a row's title stand for its key, and shows titles on a terminal. The member knows the titles. */
import type { ApiErrorBody, KeyName } from '../../contract/index.ts';
import { shownTitle, withoutSuffix, withSlashes } from '../../shared/meaning/rows.ts';
import { hasCode } from '../../shared/reads.ts';
import { keyId } from '../../shared/same-key.ts';
import { CliError } from '../exit-codes.ts';
import { at, type MemberClient } from './member-client.ts';
import type { MemberApi } from './api.ts';

interface Connection {
  readonly api: MemberApi;
  readonly client: MemberClient;
}

/** So many of the longest keys fit into a request. */
const KEYS_AT_ONCE = 24;

/** Runs a request. If its key has never had a value, repeats it for the only row with that title. */
export async function byKeyOrTitle<T>(
  member: Connection,
  name: KeyName,
  run: (name: KeyName) => Promise<T>,
): Promise<T> {
  try {
    return await run(name);
  } catch (error) {
    const mayBeMissing = hasCode(error, 'NOT_FOUND') || hasCode(error, 'PRECONDITION_FAILED');
    if (!mayBeMissing || !(await isUnused(member, name))) throw error;
    const { bucket, key: title } = name;
    const { rows, complete } = await member.api.rowTitles({ bucket, title });
    if (rows[0] === undefined) throw error;
    if (rows.length === 1 && complete) return run({ bucket, key: rows[0].key });
    const keys = [
      ...rows.slice(0, KEYS_AT_ONCE).map(({ key }) => `"${key}"`),
      ...(complete ? [] : ['an unreadable row']),
    ];
    throw new CliError(1, `"${title}" can mean ${keys.join(' or ')}. Use a key.`);
  }
}

/** The key of a deleted or moved row must not lead to another row. */
function isUnused({ client }: Connection, { bucket, key }: KeyName): Promise<boolean> {
  const request = {
    path: at('buckets', bucket, 'keys', key),
    query: { r: 'one' },
    headers: { accept: 'application/json' },
  };
  return client.json(request).then(
    () => false,
    (error: unknown) => {
      if (!(error instanceof CliError) || error.api?.code !== 'NOT_FOUND') return false;
      const { context = '', movedTo } = JSON.parse(error.api.body) as ApiErrorBody;
      return context === '' && movedTo === undefined;
    },
  );
}

/** Whether a person reads the output. */
export function isForPeople({ json }: { readonly json: boolean }): boolean {
  return !json && process.stdout.isTTY;
}

/** Returns the text for each of these keys. People get the title of a key that has a hidden suffix or a stored slash. */
export async function keyTexts(
  call: Connection & { readonly json: boolean; warn(text: string): void },
  names: readonly KeyName[],
): Promise<(name: KeyName) => string> {
  const encoded = isForPeople(call) ? names.filter(({ key }) => withSlashes(withoutSuffix(key)) !== key) : [];
  const titles = new Map(encoded.map((name) => [keyId(name), shownTitle(name.key)]));
  for (const bucket of new Set(encoded.map((name) => name.bucket))) {
    const keys = [...new Set(encoded.filter((name) => name.bucket === bucket).map(({ key }) => key))];
    while (keys.length > 0) {
      // If the rows cannot be read, the titles in their keys will do.
      const found = await call.api.rowTitles({ bucket, keys: keys.splice(0, KEYS_AT_ONCE) }).catch(() => undefined);
      for (const { key, title } of found?.rows ?? []) titles.set(keyId({ bucket, key }), title);
    }
  }
  if (titles.size > 0) call.warn('some keys are shown as titles; use --json to see the keys');
  return (name) => titles.get(keyId(name)) ?? name.key;
}
