/** Prints the cost of everyday acts by team size, and its growth from the first size to the last. */
import { figure, printTable } from '../results.ts';
import { type Cost, measureActs } from './acts.ts';

export async function printActs(sizes: readonly number[]): Promise<void> {
  const rows = new Map<string, readonly Cost[]>();
  for (const size of sizes) {
    console.log(`\n# ${size} whole members\nact | messages by kind`);
    let end = (): unknown => undefined;
    const costs = await measureActs({ after: (hook) => (end = hook as typeof end) }, size).finally(() => end());
    for (const [title, cost] of costs) {
      console.log(`${title} | ${JSON.stringify(cost.kinds)}`);
      rows.set(title, [...(rows.get(title) ?? []), cost]);
    }
  }
  printTable('office-acts', [
    ['act', ...['messages', 'kB'].flatMap((unit) => [...sizes.map((size) => `${unit} among ${size}`), 'ratio'])],
    ...[...rows].map(([title, costs]) => [
      title,
      ...withGrowth(costs.map(({ messages }) => messages)),
      ...withGrowth(costs.map(({ bytes }) => bytes / 1_000)),
    ]),
  ]);
}

function withGrowth(values: readonly number[]): string[] {
  return [...values.map((value) => figure(value, value < 10 ? 1 : 0)), figure(values.at(-1)! / values[0]!, 1)];
}
