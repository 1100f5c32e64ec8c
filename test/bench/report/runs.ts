/** The benchmarks whose tables are in docs/benchmarks.md, at the sizes that the page shows. */

export interface Run {
  readonly name: string;
  /** `short` ones run by default. The figures of `counts` do not depend on the machine. */
  readonly kind: 'short' | 'long' | 'counts';
  /** The approximate duration on two idle cores. */
  readonly minutes: number;
  /** The npm script and its arguments. */
  readonly command: `${'bench' | 'sim'} ${string}`;
  readonly env?: Readonly<Record<string, string>>;
  /** The tables that it must print. By default one, with the run's name. */
  readonly tables?: readonly string[];
}

export const RUNS: readonly Run[] = [
  { name: 'peers', kind: 'long', minutes: 18, command: 'bench peers --scale 0.5' },
  { name: 'faults', kind: 'long', minutes: 18, command: 'bench faults' },
  { name: 'client-waits', kind: 'short', minutes: 1, command: 'bench client-waits' },
  { name: 'idle', kind: 'long', minutes: 5, command: 'bench idle' },
  { name: 'memory', kind: 'long', minutes: 2.5, command: 'bench memory' },
  { name: 'sustained', kind: 'long', minutes: 17, command: 'bench sustained', tables: ['sustained', 'uncached'] },
  { name: 'scale-out', kind: 'long', minutes: 25, command: 'bench scale-out' },
  {
    name: 'laptop',
    kind: 'long',
    minutes: 11,
    command: 'bench laptop',
    tables: ['laptop', 'laptop-launch', 'laptop-heap'],
  },
  { name: 'typing', kind: 'short', minutes: 1, command: 'bench typing', env: { RINGLEAF_BENCH_ROUNDS: '3' } },
  { name: 'query', kind: 'short', minutes: 0.5, command: 'bench query 20000' },
  { name: 'scale', kind: 'short', minutes: 1.5, command: 'bench scale 50000' },
  { name: 'saving', kind: 'short', minutes: 2, command: 'bench saving --seconds 30' },
  { name: 'overload', kind: 'short', minutes: 0.5, command: 'bench overload 6' },
  { name: 'siblings', kind: 'short', minutes: 0.5, command: 'bench figures siblings' },
  {
    name: 'slow-link',
    kind: 'long',
    minutes: 7.5,
    command: 'bench slow-link',
    tables: ['slow-link', 'slow-link-copies'],
  },
  { name: 'files', kind: 'long', minutes: 2, command: 'bench files --phases new,edit' },
  { name: 'screens', kind: 'long', minutes: 2, command: 'bench screens' },
  {
    name: 'encryption',
    kind: 'long',
    minutes: 1.5,
    command: 'bench encryption --keys 50000 --starts 3 --seconds 10 --scale 0.5',
  },
  { name: 'search', kind: 'long', minutes: 2, command: 'bench search 100000', tables: ['search', 'search-index'] },
  { name: 'search-ring', kind: 'long', minutes: 2, command: 'bench search-ring' },
  { name: 'ringchange', kind: 'long', minutes: 7, command: 'bench ringchange 8000 --quiet-s 15 --any-latency' },
  {
    name: 'largering',
    kind: 'long',
    minutes: 18,
    command: 'bench largering',
    tables: ['largering', 'largering-growth'],
  },
  { name: 'growth', kind: 'long', minutes: 100, command: 'bench growth', tables: ['growth', 'growth-member'] },
  { name: 'table', kind: 'long', minutes: 1, command: 'bench table' },
  { name: 'teams', kind: 'long', minutes: 1.5, command: 'bench teams' },
  { name: 'merges', kind: 'counts', minutes: 0.5, command: 'bench merges' },
  { name: 'real-merges', kind: 'counts', minutes: 5, command: 'bench real-merges' },
  { name: 'office', kind: 'counts', minutes: 25, command: 'bench office --idle-s 15 --whole 0' },
  { name: 'office-acts', kind: 'counts', minutes: 4, command: 'bench office --real 0 --simulated 0' },
  {
    name: 'gossip',
    kind: 'counts',
    minutes: 10,
    command: 'sim gossip',
    env: { NODE_OPTIONS: '--max-old-space-size=8192' },
  },
  { name: 'team', kind: 'counts', minutes: 0.5, command: 'sim team' },
  { name: 'placement', kind: 'counts', minutes: 2, command: 'sim placement 5 10 30 100 1000 10000' },
  { name: 'merkle', kind: 'counts', minutes: 0.5, command: 'sim merkle' },
  { name: 'coverage', kind: 'counts', minutes: 0.5, command: 'sim coverage 10000' },
];

export function tablesOf({ name, tables = [name] }: Run): readonly string[] {
  return tables;
}
