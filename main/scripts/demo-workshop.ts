/** The tables of a sample joinery. Each is one of the window's ready tables, filled with rows. */
import type { ColumnSpec, TableSchema } from '../contract/index.ts';
import { FOLDER_SETTINGS } from '../data/folders/everywhere.ts';
import { bookingsTable, readyTable, stockTable, suppliersTable } from '../shared/ready-tables/schemas.ts';
import { DAY_MS } from '../shared/time-of-day.ts';
import type { SampleMember } from './sample-member.ts';

type Members = readonly [SampleMember, SampleMember, SampleMember];
/** Records by key. */
type Rows = Readonly<Record<string, object>>;

// The README's commands name these two records. The first bucket sorts first, so a new window opens on it.
export const TOUR_RECORD = { bucket: 'bookings', key: 'Oak stairs' } as const;
export const DISPUTED_ITEM = { bucket: 'inventory', key: 'desk-lamp' } as const;

const STOCK = DISPUTED_ITEM.bucket;
const CURRENCY = 'EUR';
/** The tour edits these fields. */
const JOB_COLUMNS: readonly ColumnSpec[] = [
  { field: 'status', label: 'Status', kind: 'choice', choices: ['Quoted', 'Confirmed', 'Delivered'] },
  { field: 'price', label: 'Price', kind: 'money', currency: CURRENCY },
  { field: 'customer', label: 'Customer', kind: 'text', hidden: true },
  { field: 'finish', label: 'Finish', kind: 'choice', choices: ['Lacquer', 'Oil', 'Paint', 'Wax'], hidden: true },
];
/** Gives the disputed item a title other than its key. */
const NAME_COLUMN: ColumnSpec = { field: 'Name', label: 'Name', kind: 'text', role: 'title' };

/** Writes the tables. Then each member takes something from the stock. */
export async function writeWorkshop(members: Members): Promise<void> {
  await writeBookings(members);
  await writeMachines(members);
  await writeTasks(members);
  await writeStock(members);
  for (const member of members)
    await member.json('PATCH', recordPath(STOCK, 'Sanding belt P80'), { add: { 'In stock': -1 } });
}

function writeBookings(members: Members): Promise<void> {
  const [anna, ben, cleo] = members;
  const jobs = [
    ['Garden bench', 'Bench 2', -8, -6, ben, 'Delivered', 640, 'Parish hall', 'Oil'],
    ['Library shelves', 'Bench 1', -2, 1, cleo, 'Confirmed', 2900, 'Hill School', 'Wax'],
    [TOUR_RECORD.key, 'Bench 1', 5, 9, anna, 'Quoted', 4200, 'Mill House', 'Lacquer'],
    ['Shop counter', 'Spray booth', 0, 1, ben, 'Confirmed', 3150, 'Corner bakery', 'Paint'],
    ['Walnut table', 'Bench 2', 2, 6, anna, 'Quoted', 1800, 'Harbour café', 'Oil'],
  ] as const;
  const rows = jobs.map(([Purpose, Resource, start, end, { person }, status, price, customer, finish]) => [
    Purpose,
    { Purpose, Resource, Start: dayIn(start), End: dayIn(end), 'Booked by': person, status, price, customer, finish },
  ]);
  const { columns, views } = bookingsTable(['Bench 1', 'Bench 2', 'Spray booth']);
  const schema = { columns: [...columns, ...JOB_COLUMNS], views };
  return writeTable(members, TOUR_RECORD.bucket, 'Bookings', schema, Object.fromEntries(rows));
}

function writeMachines(members: Members): Promise<void> {
  const [anna, ben, cleo] = members;
  const machine = (days: number, { person }: SampleMember, Location: string): object => ({
    'Next service': dayIn(days),
    'Interval in months': 12,
    'Last service': dayIn(days - 365),
    Responsible: person,
    Location,
  });
  return writeTable(members, 'machines', 'Machines', readyTable('service'), {
    'Band saw': machine(-2, anna, 'Machine room'),
    'Belt sander': machine(3, ben, 'Bench 2'),
    Compressor: machine(90, cleo, 'Spray booth'),
    Planer: machine(20, ben, 'Machine room'),
  });
}

function writeTasks(members: Members): Promise<void> {
  const [anna, ben, cleo] = members;
  const task = (Status: string, { person }: SampleMember, days: number): object => ({
    Status,
    Responsible: person,
    Due: dayIn(days),
  });
  return writeTable(members, 'tasks', 'Tasks', readyTable('tasks'), {
    'Invoice the garden bench': task('Done', cleo, -3),
    'Measure the stairwell': task('To do', anna, 2),
    'Order oak boards': task('To do', cleo, 3),
    'Paint the shop counter': task('In progress', ben, 1),
  });
}

async function writeStock(members: Members): Promise<void> {
  const suppliers = {
    'Tool service': { Contact: 'Dan Demo', Phone: '202-555-0142', Email: 'tools@example.com' },
    Ironmonger: { Contact: 'Eva Demo', Phone: '202-555-0178', Email: 'orders@example.org' },
  };
  await writeTable(members, 'suppliers', 'Suppliers', suppliersTable(STOCK), suppliers);
  const { ids } = await members[0].json<{ ids: readonly [string, string] }>('POST', '/v1/buckets/suppliers/ids', {
    keys: Object.keys(suppliers),
  });
  const [toolService, ironmonger] = ids;
  const item = (Name: string, count: number, Minimum: number, Price: number, Supplier: string) => ({
    Name,
    'In stock': count,
    Minimum,
    Price,
    Supplier,
  });
  const items = [
    item('Band saw blade', 3, 2, 18.9, toolService),
    { ...item('Hardwax oil, 1 l', 4, 2, 32.5, ironmonger), Expires: dayIn(-10) },
    item('Hex bolt M6 × 30', 240, 100, 0.09, ironmonger),
    item('Planer knives', 2, 1, 34, toolService),
    item('Sanding belt P120', 4, 10, 2.35, toolService),
    item('Sanding belt P80', 14, 10, 2.35, toolService),
    { ...item('Wood glue, 750 g', 6, 3, 9.95, ironmonger), Expires: dayIn(200) },
    item('Wood screw 4 × 40', 85, 200, 0.04, ironmonger),
  ];
  const { columns, views } = stockTable({ currency: CURRENCY, suppliers: 'suppliers' });
  const schema = { columns: [NAME_COLUMN, ...columns], views };
  await writeTable(members, STOCK, 'Stock', schema, {
    ...Object.fromEntries(items.map((row) => [row.Name, row])),
    [DISPUTED_ITEM.key]: item('Desk lamp', 12, 4, 24, ironmonger),
  });
}

/** People write the rows that name them, because a row from somebody else would be an assignment in their Inbox. */
async function writeTable(
  members: Members,
  bucket: string,
  title: string,
  { columns, views }: TableSchema,
  rows: Rows,
): Promise<void> {
  const [first] = members;
  // Every member writes rows at once, so none can wait for gossip to bring the settings.
  for (const member of members) await member.json('PUT', `/v1/buckets/${bucket}`, FOLDER_SETTINGS);
  await first.json('PUT', `/v1/buckets/${bucket}/columns`, { columns });
  await first.json('PUT', `/v1/buckets/${bucket}/views`, { views });
  for (const [key, row] of Object.entries(rows)) {
    const author = members.find(({ person }) => Object.values(row).includes(person)) ?? first;
    await author.json('PUT', recordPath(bucket, key), row);
  }
  await first.json('PUT', `/v1/buckets/${bucket}/title`, { title });
}

function recordPath(bucket: string, key: string): string {
  return `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;
}

function dayIn(days: number): string {
  return new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
}
