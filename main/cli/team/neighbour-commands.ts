/** The two sides of pairing: `near` joins a nearby team, and `admit` accepts a nearby device. */
import { createInterface } from 'node:readline/promises';
import { standardInput } from '../../base/device/standard-input.ts';
import { systemClock } from '../../base/runtime/clock.ts';
import type { NeighbourInfo, NeighboursInfo } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { show, formatTerminalTable } from '../output/table.ts';
import { personGiven } from './team-commands.ts';

/** How long to search for nearby teams. Discovery usually takes less than 3 s. */
const SEARCH_MS = 7_000;
const LOOK_EVERY_MS = 500;

/** Lists nearby teams that accept pairing, or joins one. Exits with 2 if none is found. */
export async function near(call: Invocation): Promise<ExitCode> {
  const wanted = call.words[0];
  const found = await search(call, wanted);
  if (wanted !== undefined) return ask(call, found, wanted);
  const rows = found.neighbours.map(({ team, person, id }) => [team, person, id]);
  call.print(found, () => formatTerminalTable(['team', 'person', 'id'], rows));
  return rows.length === 0 ? 2 : 0;
}

/** Accepts pairing requests until one device is admitted. Exits with 4 if pairing ends first. */
export async function admitCommand(call: Invocation): Promise<ExitCode> {
  let info = await call.api.openDoor({});
  call.warn(
    'this team is now visible to nearby devices without a team. On the new device, open the app or run "ringleaf near"',
  );
  const terminal = createInterface({ input: standardInput(), output: process.stderr });
  process.once('SIGINT', () => terminal.close());
  // Resolves on Ctrl-C or end of input.
  const gone = new Promise<string>((resolve) => terminal.once('close', () => resolve('')));
  let isOver = false;
  void gone.then(() => (isOver = true));
  try {
    while (!isOver && (info.openUntil !== null || info.asking !== null)) {
      const { asking } = info;
      if (asking !== null) {
        const who = asking.person === null ? asking.name : `${asking.person} on ${asking.name}`;
        const said = await Promise.race([
          terminal.question(
            `${show(who)} wants to join. Does their screen show these words?\n\n  ${asking.words.join(' ')}\n\n[y/N] `,
          ),
          gone,
        ]);
        const isWelcome = isYes(said);
        if (await answer(call, asking.memberId, isWelcome)) {
          call.print(asking, () => `let in ${show(who)}\n`);
          return 0;
        }
      }
      await systemClock.sleep(LOOK_EVERY_MS);
      info = await call.api.door({});
    }
    return 4;
  } finally {
    terminal.close();
    await call.api.closeDoor({});
  }
}

async function search(call: Invocation, wanted: string | undefined): Promise<NeighboursInfo> {
  const untilMs = systemClock.nowMs() + SEARCH_MS;
  for (;;) {
    const info = await call.api.neighbours({});
    if (!info.isLooking)
      throw new CliError(
        4,
        "this member was started with --no-mdns, so it can't find nearby teams. Join with an invite instead",
      );
    const isThere = info.neighbours.some((one) => wanted === undefined || isCalled(one, wanted));
    if (isThere || systemClock.nowMs() > untilMs) return info;
    await systemClock.sleep(LOOK_EVERY_MS);
  }
}

function isCalled({ id, team, person }: NeighbourInfo, wanted: string): boolean {
  return [id, team, person].includes(wanted);
}

async function ask(call: Invocation, { neighbours }: NeighboursInfo, wanted: string): Promise<ExitCode> {
  const [neighbour, ...others] = neighbours.filter((one) => isCalled(one, wanted));
  if (neighbour === undefined)
    throw new CliError(2, `couldn't find ${wanted} nearby. Run "ringleaf admit" on one of the team's devices`);
  if (others.length > 0)
    throw new CliError(
      1,
      `${others.length + 1} nearby devices match ${wanted}. Use an id instead, and check that the words match`,
    );
  const confirms = !call.has('yes');
  if (confirms && !(standardInput().isTTY && process.stderr.isTTY))
    throw new CliError(
      1,
      'any nearby device can use this name. Run the command in a terminal to compare the six words, or add --yes to join without confirming them',
    );
  const { asked } = await call.api.askNeighbour({ id: neighbour.id, ...personGiven(call), confirms });
  const words = `\n\n  ${asked?.words.join(' ') ?? ''}\n`;
  const stopAsking = (): Promise<unknown> => call.api.stopAsking({}).catch(() => undefined);
  process.once('SIGINT', () => void stopAsking().finally(() => process.exit(4)));
  if (!confirms) call.warn(`if the other screen doesn't show these words, press Ctrl-C:${words}`);
  else if (await saysYes(`Does the other screen show these words?${words}\n[y/N] `)) await call.api.confirmWords({});
  else {
    await stopAsking();
    throw new CliError(4, "didn't join. The words must match to rule out an intercepted connection");
  }
  for (;;) {
    const { team } = await call.api.status({});
    if (team !== null) return call.print(team, () => `joined ${show(team.name)}\n`);
    const failure = await fetchPairingFailure(call);
    if (failure !== undefined) throw new CliError(4, failure);
    await systemClock.sleep(LOOK_EVERY_MS);
  }
}

/** Ctrl-C and end of input count as no. */
export async function saysYes(question: string): Promise<boolean> {
  return (await askYesOrNo(question)) === true;
}

/** Returns `undefined` for any other answer, and if the input ends. */
export async function askYesOrNo(question: string): Promise<boolean | undefined> {
  const terminal = createInterface({ input: standardInput(), output: process.stderr });
  const gone = new Promise<string>((resolve) => terminal.once('close', () => resolve('')));
  const said = await Promise.race([terminal.question(question), gone]);
  terminal.close();
  return isYes(said) || (/^no?$/i.test(said.trim()) ? false : undefined);
}

const isYes = (said: string): boolean => /^y(es)?$/i.test(said.trim());

/** Returns `undefined` while pairing is in progress or has just succeeded. */
async function fetchPairingFailure(call: Invocation): Promise<string | undefined> {
  try {
    const { asked } = await call.api.neighbours({});
    return asked?.message ?? undefined;
  } catch (error) {
    if (error instanceof CliError && error.api?.code === 'ALREADY_IN_TEAM') return undefined;
    throw error;
  }
}

/** Returns whether the device was admitted. It may have disconnected in the meantime. */
async function answer(call: Invocation, member: string, isWelcome: boolean): Promise<boolean> {
  try {
    await call.api.answerDoor({ member, isWelcome, access: call.option('access') });
    return isWelcome;
  } catch (error) {
    if (!(error instanceof CliError) || error.exitCode !== 2) throw error;
    call.warn(error.message);
    return false;
  }
}
