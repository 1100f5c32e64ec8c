/** The small table of the README's figures. It repeats medians of two larger ones. */
import type { Cells } from '../results.ts';

const LINES = ['put, 64 in flight', 'get, 64 in flight', 'put, 1 in flight', 'get, 1 in flight', 'put, batches of 64'];

export function summaryOf(peers: readonly Cells[], faults: readonly Cells[]): Cells[] {
  const rates = LINES.map((line) => [
    `${line} (keys a second)`,
    ...['plain HTTP', 'CouchDB', 'etcd'].map((through) =>
      medianOf(peers.find((row) => row[0] === line && row[1] === through)?.[2]),
    ),
  ]);
  const failures = faults
    .filter(([title = '']) => /^(?:frozen|restarting|memory)/.test(title))
    .map(([title = '', ...cells]) => {
      // A median of 0 could hide failed requests.
      const [ringleaf = '', couchdb = '', follower = '', leader] = title.includes('failed')
        ? cells
        : cells.map(medianOf);
      return title.startsWith('frozen')
        ? [`one member ${title}`, ringleaf, couchdb, `${follower}; its leader: ${leader}`]
        : [title, ringleaf, couchdb, follower];
    });
  return [['three members', 'Ringleaf', 'CouchDB', 'etcd'], ...rates, ...failures];
}

function medianOf(cell = ''): string {
  return cell.replace(/ \(.*/, '');
}
