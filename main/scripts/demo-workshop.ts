/** Sample tables with declared columns: the stock of a workshop, its suppliers, and its machines with their service dates. */
import type { ColumnSpec, SavedView } from '../contract/index.ts';
import type { SampleMember } from './sample-member.ts';
import { DAY_MS } from '../shared/time-of-day.ts';

const STOCK_COLUMNS: readonly ColumnSpec[] = [
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'minimum', label: 'Minimum', kind: 'number', summary: 'none' },
  { field: 'low', label: 'Reorder', kind: 'formula', formula: 'stock < minimum' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR', summary: 'none' },
  { field: 'value', label: 'Value', kind: 'formula', formula: 'stock * price' },
  { field: 'supplier', label: 'Supplier', kind: 'link', folder: 'suppliers' },
  { field: 'shelf', label: 'Shelf', kind: 'choice', choices: ['Abrasives', 'Blades', 'Fasteners', 'Fluids'] },
  { field: 'machine', label: 'For', kind: 'link', folder: 'machines' },
];
const STOCK_VIEWS: readonly SavedView[] = [
  { id: 'low', name: 'Below minimum', layout: 'table', filters: [{ field: 'low', kind: 'values', values: ['true'] }] },
  { id: 'shelves', name: 'By shelf', layout: 'table', groupBy: 'shelf' },
];
const STOCK: readonly (readonly [
  name: string,
  stock: number,
  minimum: number,
  price: number,
  shelf: string,
  machine?: string,
])[] = [
  ['Band saw blade, 12 mm', 3, 2, 18.9, 'Blades', 'Band saw'],
  ['Compressor oil, 1 l', 1, 2, 12.5, 'Fluids', 'Compressor'],
  ['Hex bolt M6 × 30', 240, 100, 0.09, 'Fasteners'],
  ['Planer knives, pair', 2, 1, 34, 'Blades', 'Planer'],
  ['Sanding belt P120', 4, 10, 2.35, 'Abrasives', 'Belt sander'],
  ['Sanding belt P80', 14, 10, 2.35, 'Abrasives', 'Belt sander'],
  ['Wood glue, 750 g', 6, 3, 9.95, 'Fluids'],
  ['Wood screw 4 × 40', 85, 200, 0.04, 'Fasteners'],
];

const SUPPLIER_COLUMNS: readonly ColumnSpec[] = [
  { field: 'days', label: 'Delivery days', kind: 'number', summary: 'none' },
  { field: 'parts', label: 'Parts', kind: 'formula', formula: 'COUNT(stock[supplier])' },
  { field: 'value', label: 'Value in stock', kind: 'formula', formula: 'SUM(stock[supplier].value)' },
  { field: 'body', label: 'Text', kind: 'text', role: 'body' },
];
const SUPPLIERS = {
  'Tool service': { days: 2, body: 'Sharpens blades on **Thursdays**.\n\n- [ ] Ask for the new price list\n' },
  'Hardware wholesaler': { days: 5, body: 'Order by Friday noon.\n' },
};

const MACHINE_COLUMNS: readonly ColumnSpec[] = [
  { field: 'status', label: 'Status', kind: 'choice', choices: ['In use', 'In service', 'Out of order'] },
  {
    field: 'service',
    label: 'Next service',
    kind: 'date',
    reminder: { person: 'person', daysBefore: 7, repeat: { every: 6, unit: 'month' } },
  },
  { field: 'person', label: 'Responsible', kind: 'person' },
];
const MACHINE_VIEWS: readonly SavedView[] = [
  { id: 'status', name: 'By status', layout: 'board', by: 'status' },
  { id: 'services', name: 'Services', layout: 'calendar', by: 'service' },
];
const MACHINES: readonly (readonly [name: string, status: string, daysToService: number])[] = [
  ['Band saw', 'In use', -2],
  ['Belt sander', 'In use', 3],
  ['Compressor', 'In service', 0],
  ['Planer', 'Out of order', 20],
];

/** The first member writes the tables, and each member takes something from the stock. */
export async function writeWorkshop(members: readonly [SampleMember, ...SampleMember[]]): Promise<void> {
  const [first] = members;
  const recordPath = (bucket: string, key: string): string => `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;

  await first.json('PUT', '/v1/buckets/machines/columns', { columns: MACHINE_COLUMNS });
  await first.json('PUT', '/v1/buckets/machines/views', { views: MACHINE_VIEWS });
  for (const [at, [name, status, days]] of MACHINES.entries()) {
    const service = new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
    await first.json('PUT', recordPath('machines', name), {
      status,
      service,
      person: members[at % members.length]?.person,
    });
  }

  await first.json('PUT', '/v1/buckets/suppliers/columns', { columns: SUPPLIER_COLUMNS });
  for (const [name, record] of Object.entries(SUPPLIERS))
    await first.json('PUT', recordPath('suppliers', name), record);

  const fetchRecordIds = async (bucket: string, keys: readonly string[]): Promise<readonly string[]> =>
    (await first.json<{ ids: readonly string[] }>('POST', `/v1/buckets/${bucket}/ids`, { keys })).ids;
  const machines = MACHINES.map(([name]) => name);
  const ids = await fetchRecordIds('machines', machines);
  const [toolService, wholesaler] = await fetchRecordIds('suppliers', Object.keys(SUPPLIERS));
  await first.json('PUT', '/v1/buckets/stock/columns', { columns: STOCK_COLUMNS });
  await first.json('PUT', '/v1/buckets/stock/views', { views: STOCK_VIEWS });
  for (const [name, stock, minimum, price, shelf, machine = ''] of STOCK)
    await first.json('PUT', recordPath('stock', name), {
      stock,
      minimum,
      price,
      shelf,
      supplier: machine === '' ? wholesaler : toolService,
      machine: ids[machines.indexOf(machine)],
    });
  for (const member of members)
    await member.json('PATCH', recordPath('stock', 'Sanding belt P80'), { add: { stock: -1 } });
}
