/** Resolves `--team` to the data folder of that team. */
import type { TeamList } from '../contract/index.ts';
import { chosenTeamDir, placeOf, readTeamList } from '../base/device/team-list.ts';
import { CliError } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at, memberClient } from './member-client.ts';

/** @throws CliError. */
export async function inTeam(call: Invocation, team: string): Promise<Invocation> {
  const dataDir = await dataDirOfTeam(call.dataDir, team);
  return { ...call, dataDir, client: memberClient(dataDir) };
}

async function dataDirOfTeam(dataDir: string, team: string): Promise<string> {
  try {
    const listed = readTeamList(placeOf(dataDir).firstDir);
    if (listed.length > 0) return chosenTeamDir(dataDir, team, listed);
    // A device with one team has no list, so only its member knows the name.
    const { teams } = (await memberClient(dataDir).json({ path: at('teams') })) as TeamList;
    return chosenTeamDir(dataDir, team, teams);
  } catch (error) {
    throw error instanceof CliError ? error : new CliError(1, error instanceof Error ? error.message : String(error));
  }
}
