/** The rows that people write, and what a device shows of them. */
import type { Api } from '../../../main/contract/index.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { textsOf } from '../product/view.ts';

export const BUCKET = 'shop';
/** The `id` of the record that a history is about. */
export const RECORD = 'x';
/** The value of a token's field after the last save of its edit. */
export const FINAL = 'done';

export interface Row {
  readonly id: string;
  readonly stock: number;
  readonly ringleaf_body?: string;
  /** Act 3 adds the field `w3`, its token, so no two edits clash. */
  readonly [token: string]: unknown;
}

export interface ShownKey {
  readonly key: string;
  readonly context: string;
  /** The siblings that are no deletions. */
  readonly rows: readonly Row[];
  readonly hasDeletion: boolean;
}

export type Screen = readonly ShownKey[];

/** Reads the device's own copies, so that looking repairs nothing. */
export async function screenOf(api: Api, prefix: string): Promise<Screen> {
  const { keys } = await api.keys({ bucket: BUCKET, prefix, here: true });
  return Promise.all(
    keys.map(async ({ key }) => {
      const { siblings, context } = await readKey(api, { bucket: BUCKET, key }, { here: true });
      const rows = textsOf(siblings)
        .sort()
        .map((text) => JSON.parse(text) as Row);
      return { key, context, rows, hasDeletion: rows.length < siblings.length };
    }),
  );
}

export function entriesOf(screen: Screen, id: string): ShownKey[] {
  return screen.filter(({ rows }) => rows.some((row) => row.id === id));
}

export function rowsOf(screen: Screen, id: string): Row[] {
  return screen.flatMap(({ rows }) => rows.filter((row) => row.id === id));
}

/** Oldest first. */
export function tokensOf(row: Row): string[] {
  const tokens = Object.keys(row).filter((field) => /^w\d+$/.test(field));
  return tokens.sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)));
}

export function describe(screen: Screen): string {
  const entries = screen.map(({ key, rows, hasDeletion }) =>
    [key, ...rows.map((row) => JSON.stringify(row)), ...(hasDeletion ? ['deletion'] : [])].join(' '),
  );
  return entries.join('; ').replaceAll('"', '') || 'nothing';
}
