import { parseArgs } from 'node:util';
import { printTeamCosts } from '../reports/team-cost.ts';

const MEMBERS = [3, 20, 50];

export function main(args: readonly string[]): number {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { changes: { type: 'string', default: '10000' } },
  });
  printTeamCosts(positionals.length > 0 ? positionals.map(Number) : MEMBERS, Number(values.changes));
  return 0;
}
