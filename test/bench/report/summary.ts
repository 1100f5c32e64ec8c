/** The small table of the README's figures. It repeats medians of three larger ones. */
import type { Cells } from '../results.ts';

const SYSTEMS = ['plain HTTP', 'CouchDB', 'etcd'];
const REQUESTS = Object.entries({ put: 'writes', get: 'reads' });

export function summaryOf(peers: readonly Cells[], scaleOut: readonly Cells[], faults: readonly Cells[]): Cells[] {
  const rowsOf = (table: readonly Cells[], request: string, system: string): readonly Cells[] =>
    table.filter(([title = '', through]) => title.startsWith(`${request}, 64 in flight`) && through === system);
  const three = REQUESTS.map(([request, name]) => [
    `3 devices: ${name} a second`,
    ...SYSTEMS.map((system) => medianOf(rowsOf(peers, request, system)[0]?.[2])),
  ]);
  const eight = REQUESTS.map(([request, name]) => [
    `8 devices: ${name} a second`,
    ...SYSTEMS.map((system) => rowsOf(scaleOut, request, system).find((row) => row[2] === '8')?.[3] ?? 'not measured'),
  ]);
  // A median of 0 could hide failed requests, so those cells keep their ranges.
  const [failed = '', ringleaf = '', couchdb = '', follower = '', leader] = rowOf(faults, /^frozen: failed/);
  const [memory = '', ...sizes] = rowOf(faults, /^memory at/);
  return [
    ['', 'Ringleaf', 'CouchDB', 'etcd'],
    ...three,
    ...eight,
    [`3 devices, one ${failed}`, ringleaf, couchdb, `${follower}, or ${medianOf(leader)} if it is the leader`],
    [`3 devices: ${memory}, each`, ...sizes.slice(0, SYSTEMS.length).map(medianOf)],
  ];
}

function rowOf(table: readonly Cells[], title: RegExp): Cells {
  return table.find(([first = '']) => title.test(first)) ?? [];
}

function medianOf(cell = ''): string {
  return cell.replace(/ \(.*/, '');
}
