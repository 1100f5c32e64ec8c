/**
 * The simulator's command line:
 *
 *     npm run sim -- play dynamo-figure-3        plays a scenario and prints its trace
 *     npm run sim -- seed 123 [--trace]          replays one run
 *     npm run sim -- sweep --first 1 --count 500 runs seeds in two processes
 *     npm run sim -- shrink 123                  shrinks a failing run to a scenario
 *     npm run sim -- mutants                     checks that each mutant is caught
 *     npm run sim -- product --count 500         runs seeds of whole members against a model
 *     npm run sim -- histories --acts 3          plays all short histories of one record
 *     npm run sim -- rings --events 2            plays all short histories of the ring
 *     npm run sim -- moves --first 1 --count 500 runs seeds in which users move notes
 *     npm run sim -- counts --first 1 --count 50 runs seeds in which users change counts
 *     npm run sim -- office --count 100          runs seeds in which the whole team never meets
 *     npm run sim:long -- --hours 8              keeps running new seeds
 *     npm run sim -- merkle                      cost of an exchange at 1,000 to 1,000,000 keys
 *     npm run sim -- gossip                      rounds and bytes in teams of 10 to 10,000
 *     npm run sim -- coverage                    cost of a list page at 1,000 to 100,000 keys
 *     npm run sim -- team                        cost of a save, an idle minute and a catch-up in teams of 3 to 50
 *     npm run sim -- placement                   evenness of copies, and how many a join moves
 *
 * Each command is a file in `commands/` that exports `main`.
 */
interface Command {
  readonly main: (args: readonly string[]) => Promise<number> | number;
}

const COMMANDS: Readonly<Record<string, () => Promise<Command>>> = {
  play: () => import('./commands/play.ts'),
  seed: () => import('./commands/seed.ts'),
  sweep: () => import('./commands/sweep.ts'),
  shrink: () => import('./commands/shrink.ts'),
  mutants: () => import('./commands/mutants.ts'),
  product: () => import('./commands/product.ts'),
  histories: () => import('./commands/histories.ts'),
  rings: () => import('./commands/rings.ts'),
  moves: () => import('./commands/moves.ts'),
  counts: () => import('./commands/counts.ts'),
  office: () => import('./commands/office.ts'),
  long: () => import('./commands/long.ts'),
  merkle: () => import('./commands/merkle.ts'),
  gossip: () => import('./commands/gossip.ts'),
  coverage: () => import('./commands/coverage.ts'),
  placement: () => import('./commands/placement.ts'),
  team: () => import('./commands/team.ts'),
};

const [name = '', ...args] = process.argv.slice(2);
const command = COMMANDS[name];
if (command === undefined) {
  console.error(`usage: npm run sim -- ${Object.keys(COMMANDS).join(' | ')}`);
  process.exitCode = 1;
} else {
  process.exitCode = await (await command()).main(args);
}
