/**
 * The list of this device's teams. Further teams lie beside the first data folder, so that copying or deleting that
 * folder does not include them. Commands load this module, so it imports only from Node.
 *
 *     Ringleaf/                    the first team
 *     Ringleaf-teams/teams.json    the list
 *     Ringleaf-teams/3fa9c2d1/     a further team
 */
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

export interface ListedTeam {
  readonly id: string;
  /** The last known name, for a team that is not running. */
  readonly name: string | null;
  /** The last known title, if the team was renamed. */
  readonly title?: string | undefined;
}

export const FIRST_TEAM = 'first';
const VERSION = 1;
const SUFFIX = '-teams';
const FURTHER_ID = /^[\da-f]{8}$/;

export function isTeamId(id: unknown): id is string {
  return id === FIRST_TEAM || (typeof id === 'string' && FURTHER_ID.test(id));
}

/** Finds the first data folder and the team's id from the absolute path of any team's data folder. */
export function parseTeamDir(dataDir: string): { readonly firstDir: string; readonly id: string } {
  const parent = dirname(dataDir);
  const id = basename(dataDir);
  return FURTHER_ID.test(id) && parent.endsWith(SUFFIX) && basename(parent) !== SUFFIX
    ? { firstDir: parent.slice(0, -SUFFIX.length), id }
    : { firstDir: dataDir, id: FIRST_TEAM };
}

export function teamsDirOf(firstDir: string): string {
  return firstDir + SUFFIX;
}

export function teamDirOf(firstDir: string, id: string): string {
  return id === FIRST_TEAM ? firstDir : join(teamsDirOf(firstDir), id);
}

/** The folders that hold the data of all teams. They need not exist. */
export function allDataDirs(dataDir: string): readonly string[] {
  const { firstDir } = parseTeamDir(dataDir);
  return [firstDir, teamsDirOf(firstDir)];
}

export function teamListPath(firstDir: string): string {
  return join(teamsDirOf(firstDir), 'teams.json');
}

export function encodeTeamList(teams: readonly ListedTeam[]): string {
  return `${JSON.stringify({ version: VERSION, teams: teams.map(({ id, name, title }) => ({ id, name, title })) })}\n`;
}

/** Releases 0.8 to 0.10 kept the titles in this file. It counts until the list is next saved. */
export function oldTitlesPath(firstDir: string): string {
  return join(teamsDirOf(firstDir), 'titles.json');
}

/** Returns an empty list if no further team was ever added. @throws if the file is unreadable. */
export function readTeamList(firstDir: string): readonly ListedTeam[] {
  const path = teamListPath(firstDir);
  try {
    const { version, teams } = JSON.parse(readFileSync(path, 'utf8')) as { version?: unknown; teams?: unknown };
    if (version !== VERSION) throw new Error(`its version is not ${VERSION}`);
    if (!Array.isArray(teams) || !teams.every(isListed)) throw new Error('an entry is damaged');
    const titles = readOldTitles(firstDir);
    return teams.map(({ id, name, title = titles[id] }) => ({ id, name, ...(typeof title === 'string' && { title }) }));
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return [];
    throw new Error(`Couldn't read ${path}: ${message}`, { cause: error });
  }
}

/** An unreadable file counts as empty, because each team restores its title when it starts. */
function readOldTitles(firstDir: string): Readonly<Record<string, unknown>> {
  try {
    const { titles } = JSON.parse(readFileSync(oldTitlesPath(firstDir), 'utf8')) as Record<string, unknown>;
    return Object(titles) as Record<string, unknown>;
  } catch {
    return {};
  }
}

/** Finds teams by id, or else by name, or else by title, ignoring case. A rename therefore redirects no script. */
export function teamsNamed<Team extends ListedTeam>(teams: readonly Team[], wanted: string): readonly Team[] {
  const isWanted = (text?: string | null): boolean => typeof text === 'string' && folded(text) === folded(wanted);
  const matches = [
    teams.filter(({ id }) => id === wanted),
    teams.filter(({ name }) => isWanted(name)),
    teams.filter(({ title }) => isWanted(title)),
  ];
  return matches.find((found) => found.length > 0) ?? [];
}

/** Resolves `--team` to a data folder. @throws unless exactly one listed team matches. */
export function chosenTeamDir(
  dataDir: string,
  wanted: string,
  teams = readTeamList(parseTeamDir(dataDir).firstDir),
): string {
  const { firstDir } = parseTeamDir(dataDir);
  if (wanted === FIRST_TEAM) return firstDir;
  const [found, ...others] = teamsNamed(teams, wanted);
  if (found !== undefined && others.length === 0) return teamDirOf(firstDir, found.id);
  const known = teams.map(({ id, name }) => `"${name ?? ''}" (${id})`).join(', ');
  if (found !== undefined) throw new Error(`--team: more than one team is named "${wanted}"; use an ID: ${known}`);
  throw new Error(`--team: there is no team "${wanted}"; this device has ${known || 'no other teams'}`);
}

function folded(name: string): string {
  return name.normalize().trim().toLowerCase();
}

function isListed(entry: unknown): entry is Omit<ListedTeam, 'title'> & { readonly title?: unknown } {
  const { id, name } = Object(entry) as { id?: unknown; name?: unknown };
  return isTeamId(id) && (name === null || typeof name === 'string');
}
