/** The calls that read and change the manual order of a table's rows. */
import * as v from 'valibot';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import { GROUP_KEYS } from '../../base/engine/groups.ts';
import { bucket, dataBucket, key, list, optional, optionalFlag, text } from '../../base/formats/schemas.ts';
import type { PlacePage } from '../../contract/index.ts';
import { PLACE } from '../../shared/table/places.ts';
import { readRows } from '../records/record-rows.ts';
import type { RowsHost } from '../records/row-cache.ts';
import { RowAppender } from './appender.ts';
import { withOrigins } from '../places/origins.ts';
import { moveRow, readPage, readPages, stampSchema } from '../places/pages.ts';

/** Enough for about 80,000 moves into one gap. */
const PLACE_CHARS_MAX = 16_384;
/** A result ends with the page that crosses this number of places: about 400 KB. */
const RESULT_PLACES = 10_000;

export const ROW_ORDER_CALLS = defineCalls<EngineHost & RowsHost>()({
  rowPlaces: {
    needs: 'reader',
    params: v.strictObject({ bucket, after: optional(key), only: optional(list(key, GROUP_KEYS)) }),
    phone: true,
    async handle(host, { bucket: table, after, only }) {
      const engine = engineOf(host);
      if (only !== undefined) {
        const named = await Promise.all(only.map((id) => readPage(engine, table, id)));
        return { pages: named.filter((page) => page !== undefined) };
      }
      const pages: PlacePage[] = [];
      let count = 0;
      for await (const group of readPages(engine, table, after))
        for (const page of group) {
          pages.push(page);
          count += page.places.length;
          if (count >= RESULT_PLACES) return { pages, next: page.id };
        }
      return { pages };
    },
  },
  moveRow: {
    needs: 'editor',
    params: v.strictObject({
      bucket: dataBucket,
      origin: v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/, 'not an origin')),
      place: v.pipe(text(PLACE_CHARS_MAX), v.regex(PLACE, 'not a place')),
      seenStamp: stampSchema,
    }),
    phone: true,
    handle: (host, params) => moveRow(engineOf(host), params),
  },
  appendRows: {
    needs: 'editor',
    params: v.strictObject({ bucket: dataBucket, keys: list(key, GROUP_KEYS), backfill: optionalFlag }),
    phone: true,
    async handle(host, { bucket: table, keys, backfill }) {
      const engine = engineOf(host);
      const rows = await withOrigins(engine, table, await readRows(engine, table, keys));
      const appender = new RowAppender(
        { engine, rows: host.session.rows },
        table,
        backfill === true ? 'always' : 'once',
      );
      for (const [index, row] of rows.entries()) appender.add({ ...row, index });
      return {
        pages: await appender.save(),
        rows: rows.flatMap(({ key: name, origin }) => (origin === undefined ? [] : { key: name, origin })),
      };
    },
  },
});
