/** Reads and changes a table's manual order with the calls that the window makes. */
import type { Api, PlacePage } from '../../main/contract/index.ts';
import { comparePlaces, joinPages, placeBeside, type Side, UNPLACED } from '../../main/shared/table/places.ts';

export type OrderApi = Pick<Api, 'rows' | 'rowPlaces' | 'moveRow' | 'appendRows'>;

/** Rows without a place come last, by key. */
export async function readOrder(api: OrderApi, bucket: string) {
  const pages: PlacePage[] = [];
  for (let after: string | undefined = ''; after !== undefined;) {
    const read = await api.rowPlaces({ bucket, ...(after !== '' && { after }) });
    pages.push(...read.pages);
    after = read.next;
  }
  const places = joinPages(pages);
  const rows = (await api.rows({ bucket, origins: true, limit: 1_000 })).rows
    .map((row) => ({ ...row, place: UNPLACED, stamp: 0, ...places.get(row.origin ?? '') }))
    .sort((a, b) => comparePlaces(a.place, b.place));
  return { pages, places, rows, keys: rows.map(({ key }) => key) };
}

/** Returns the row's new place, or `undefined` if one of the two rows cannot get a place. */
export async function dragRow(api: OrderApi, bucket: string, key: string, side: Side, neighbour: string) {
  const read = async () => {
    const { rows, places } = await readOrder(api, bucket);
    const [row, other] = [key, neighbour].map((name) => rows.find((one) => one.key === name && one.place !== UNPLACED));
    return row?.origin === undefined || other === undefined ? undefined : { row, origin: row.origin, other, places };
  };
  const found = (await read()) ?? (await api.appendRows({ bucket, keys: [], backfill: true }).then(read));
  if (found === undefined) return undefined;
  const { row, origin, other, places } = found;
  const others = Array.from(places.values(), (one) => one.place);
  const place = placeBeside(origin, side, other.place, others);
  await api.moveRow({ bucket, origin, place, seenStamp: row.stamp });
  return place;
}
