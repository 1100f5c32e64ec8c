/** The sample table that holds the tour's record. Its bucket sorts first, so a new window opens on it. */
import type { ColumnSpec } from '../contract/index.ts';
import type { SampleMember } from './sample-member.ts';

export const TOUR_RECORD = { bucket: 'bookings', key: 'Oak stairs' } as const;

const COLUMNS: readonly ColumnSpec[] = [
  { field: 'customer', label: 'Customer', kind: 'text' },
  { field: 'status', label: 'Status', kind: 'choice', choices: ['Quoted', 'Confirmed', 'Delivered'] },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'finish', label: 'Finish', kind: 'choice', choices: ['Lacquer', 'Oil', 'Paint', 'Wax'] },
];
const BOOKINGS = {
  'Garden bench': { customer: 'Parish hall', status: 'Delivered', price: 640, finish: 'Oil' },
  'Library shelves': { customer: 'Hill School', status: 'Confirmed', price: 2900, finish: 'Wax' },
  [TOUR_RECORD.key]: { customer: 'Mill House', status: 'Quoted', price: 4200, finish: 'Lacquer' },
  'Shop counter': { customer: 'Corner bakery', status: 'Confirmed', price: 3150, finish: 'Paint' },
  'Walnut table': { customer: 'Harbour café', status: 'Quoted', price: 1800, finish: 'Oil' },
};

export async function writeBookings(member: SampleMember): Promise<void> {
  const bucket = `/v1/buckets/${TOUR_RECORD.bucket}`;
  await member.json('PUT', `${bucket}/columns`, { columns: COLUMNS });
  for (const [key, record] of Object.entries(BOOKINGS))
    await member.json('PUT', `${bucket}/keys/${encodeURIComponent(key)}`, record);
}
