/** Reads the pages of a list. A terminal gets the first rows, and a pipe or file gets all of them. */
import { shellWord } from '../../base/formats/shell-word.ts';
import type { Invocation } from '../invocation.ts';
import { type Marks, requireWhole } from './gaps.ts';

/** The largest page of most lists. */
export const PAGE_ROWS_MAX = 1_000;

export interface Paging {
  readonly after: string | undefined;
  readonly limit: number | string | undefined;
}

interface Paged<Field, Page> {
  /** The field of a page that has its rows. */
  readonly field: Field;
  readonly read: (paging: Paging) => Promise<Page>;
  readonly pageRowsMax?: number;
  /** The rows that a terminal gets without `--limit`, even if deleted keys shorten the pages. Default: one page. */
  readonly terminalRows?: number;
}

/** Whether the command prints every row. */
export function printsAll(call: Invocation): boolean {
  return !call.has('limit') && !process.stdout.isTTY;
}

/** Returns the pages as one. @throws CliError (exit 4) if a page has a gap that the options do not accept. */
export async function readPages<
  Field extends string,
  Page extends Marks & { readonly next?: string } & Readonly<Record<Field, readonly unknown[]>>,
>(call: Invocation, { field, read, pageRowsMax = PAGE_ROWS_MAX, terminalRows = 0 }: Paged<Field, Page>): Promise<Page> {
  const isAll = printsAll(call);
  const wanted = isAll ? Infinity : call.json ? 0 : Number(call.option('limit') ?? terminalRows);
  let page = await read({ after: call.option('after'), limit: isAll ? pageRowsMax : call.option('limit') });
  const rows = [...page[field]];
  while (page.next !== undefined && rows.length < wanted) {
    const { next: after, ...earlier } = page;
    const later = await read({ after, limit: Math.min(pageRowsMax, wanted - rows.length) });
    rows.push(...later[field]);
    page = { ...earlier, ...later, ...joinMarks(earlier, later) };
  }
  await requireWhole(call, 'this list', page);
  return { ...page, [field]: rows };
}

/** Returns the marks that both pages have, combined. */
export function joinMarks(earlier: Marks, later: Marks): Marks {
  const union = <T>(a: readonly T[], b: readonly T[]): T[] => [...new Set([...a, ...b])];
  const warnings = [...(earlier.warnings ?? []), ...(later.warnings ?? [])];
  const firstOf = (code: string) =>
    warnings.find((one) => one.code === code && one.omits) ?? warnings.find((one) => one.code === code);
  return {
    ...(Array.isArray(earlier.partial) &&
      Array.isArray(later.partial) && { partial: union<unknown>(earlier.partial, later.partial) }),
    ...(earlier.away && later.away && { away: union(earlier.away, later.away) }),
    ...(earlier.complete === false && { complete: false }),
    ...(warnings.length > 0 && { warnings: warnings.filter((one) => one === firstOf(one.code)) }),
  };
}

/** Prints a list, and how to continue it. Only a terminal gets that line on standard output. */
export function printPage<Page extends { readonly next?: string }>(
  call: Invocation,
  page: Page,
  toText: (page: Page) => string,
): 0 {
  call.print(page, toText);
  if (page.next === undefined || call.json) return 0;
  const more = `more: --after=${shellWord(page.next)}`;
  if (process.stdout.isTTY) call.out(`${more}\n`);
  else call.warn(more);
  return 0;
}
