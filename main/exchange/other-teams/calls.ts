/** Calls about the other teams of this device. Phones get none of them. */
import * as v from 'valibot';
import { PASSPHRASE_CHARS_MAX, TEAM_NAME_BYTES_MAX } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { LocalTeam, Params, Result, TeamList } from '../../contract/index.ts';
import { defineCalls, type EngineHost } from '../../base/engine/call.ts';
import { WORDS_CHARS_MAX } from '../../base/formats/printed-words.ts';
import {
  optionalFlag,
  jobParams,
  key,
  list,
  noParams,
  optional,
  prefix,
  text,
  displayNameSchema,
  userBucket,
} from '../../base/formats/schemas.ts';
import { folderTitleSchema } from '../../data/folders/validation.ts';
import { withoutPhrases } from '../../data/jobs/calls.ts';
import { t } from '../../shared/messages/teams.ts';
import { inviteTextSchema } from '../../team/calls.ts';
import type { Copies } from './copies.ts';

/** The device's teams, as one of them sees them. */
export interface Teams {
  /** The data folder that the process was started on. */
  readonly launchDir: string;
  list(): Promise<TeamList>;
  add(params: Params<'addTeam'>): Promise<LocalTeam>;
  open(params: Params<'openTeam'>): Promise<LocalTeam>;
  remove(team: string): Promise<Result<'removeTeam'>>;
  takeReminders(team: string): Promise<Result<'takeReminders'>>;
  /** The data folders of the other teams that are not encrypted. */
  plainDirs(): Promise<readonly string[]>;
  hasEncryptedTeam(): Promise<boolean>;
  /** The copies out of this team. @throws ApiError `NO_TEAM`. */
  copies(): Promise<Copies>;
  /** The copies from other teams into this one. */
  incomingCopies(): Promise<ReturnType<Copies['list']>>;
}

export interface TeamsHost extends EngineHost {
  readonly teams: Teams;
}

const KEYS_MAX = 100_000;
const team = text(TEAM_NAME_BYTES_MAX);
/** Valibot's default messages quote the input. */
const passphrase = v.pipe(v.string('a text'), v.maxLength(PASSPHRASE_CHARS_MAX, 'too long'));
const words = v.pipe(v.string('a text'), v.maxLength(WORDS_CHARS_MAX, 'too long'));

function plainTeam({ closing, safety, ...rest }: LocalTeam): object {
  return {
    ...rest,
    closing: closing && { ...closing, phrases: undefined },
    safety: safety && { ...safety, phrases: undefined },
  };
}

/** @throws ApiError `NOT_FOUND` without a team, as for any unknown id. */
function copiesToSearch(host: TeamsHost): Promise<Copies> {
  if (host.engine() === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknownCopy'));
  return host.teams.copies();
}

function action(name: string, summary: string) {
  const path = `/v1/team-copies/:id/${name}` as const;
  return { method: 'POST', path, summary, errors: ['NOT_FOUND'], query: {}, body: withoutPhrases } as const;
}

/** These calls also work in a window whose own team is not running. */
export const TEAM_LIST_CALLS = defineCalls<TeamsHost>()({
  teams: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/teams',
      summary: 'List the teams of this device',
      body: ({ teams, isSafe, error }) => ({
        teams: teams.map(plainTeam),
        isSafe,
        error: error && withoutPhrases(error),
      }),
    },
    handle: (host) => host.teams.list(),
  },
  addTeam: {
    needs: 'reader',
    params: v.pipe(
      v.strictObject({
        name: optional(displayNameSchema(TEAM_NAME_BYTES_MAX)),
        invite: optional(inviteTextSchema),
        encrypt: optionalFlag,
      }),
      v.check((given) => given.name === undefined || given.invite === undefined, 'either name or invite'),
      v.check(
        ({ name, invite, encrypt }) => encrypt === undefined || (name ?? invite) !== undefined,
        'name or invite with encrypt',
      ),
    ),
    http: {
      method: 'POST',
      path: '/v1/teams',
      summary: 'Create or join a further team',
      errors: [
        'ALREADY_IN_TEAM',
        'NEEDS_UPDATE',
        'INVITE_INVALID',
        'INVITE_REFUSED',
        'INVITER_UNREACHABLE',
        'CANNOT_LISTEN',
        'TEAM_UNAVAILABLE',
      ],
      body: plainTeam,
    },
    handle: (host, params) => host.teams.add(params),
  },
  openTeam: {
    needs: 'reader',
    params: v.strictObject({ team, passphrase: optional(passphrase), words: optional(words) }),
    http: {
      method: 'POST',
      path: '/v1/teams/:team/open',
      summary: 'Start a team that is locked or has failed',
      errors: ['NOT_FOUND'],
      body: plainTeam,
    },
    handle: (host, params) => host.teams.open(params),
  },
  takeTeamReminders: {
    needs: 'reader',
    params: v.strictObject({ team }),
    handle: (host, params) => host.teams.takeReminders(params.team),
  },
  removeTeam: {
    needs: 'reader',
    params: v.strictObject({ team }),
    http: {
      method: 'DELETE',
      path: '/v1/teams/:team',
      summary: 'Take a team off the list, and keep its data folder',
      errors: ['NOT_FOUND', 'ALREADY_IN_TEAM'],
    },
    handle: (host, params) => host.teams.remove(params.team),
  },
});

export const TEAM_COPY_CALLS = defineCalls<TeamsHost>()({
  startTeamCopy: {
    needs: 'reader',
    params: v.pipe(
      v.strictObject({
        team,
        bucket: userBucket,
        keys: optional(list(key, KEYS_MAX)),
        folders: optional(list(prefix, KEYS_MAX)),
        toBucket: optional(userBucket),
        toTitle: optional(folderTitleSchema),
        move: optionalFlag,
        erase: optionalFlag,
        dryRun: optionalFlag,
      }),
      v.check(({ keys = [], folders = [] }) => keys.length + folders.length > 0, 'at least one of keys or folders'),
      v.check((given) => given.toBucket === undefined || given.toTitle === undefined, 'either toBucket or toTitle'),
      v.check((given) => given.move === true || given.erase !== true, 'erase only with move'),
    ),
    http: {
      method: 'POST',
      path: '/v1/team-copies',
      summary: 'Start copying or moving keys to another team of this device',
      errors: ['NOT_FOUND', 'FORBIDDEN', 'TEAM_UNAVAILABLE'],
      body: withoutPhrases,
    },
    handle: async (host, params) => (await host.teams.copies()).start(params),
  },
  teamCopies: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/team-copies', summary: 'List the copies to other teams', body: withoutPhrases },
    handle: async (host) => ({ copies: host.engine() === undefined ? [] : (await host.teams.copies()).list() }),
  },
  awaitTeamCopy: {
    needs: 'reader',
    params: jobParams,
    http: {
      method: 'GET',
      path: '/v1/team-copies/:id',
      summary: 'Wait briefly for a copy, and read its progress',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    handle: async (host, { id }) => (await copiesToSearch(host)).progress(id),
  },
  runTeamCopy: {
    needs: 'reader',
    params: jobParams,
    http: action('run', 'Write a previewed copy'),
    handle: async (host, { id }) => (await copiesToSearch(host)).run(id),
  },
  stopTeamCopy: {
    needs: 'reader',
    params: jobParams,
    http: action('stop', 'Stop a copy'),
    handle: async (host, { id }) => (await copiesToSearch(host)).stop(id),
  },
  undoTeamCopy: {
    needs: 'reader',
    params: jobParams,
    http: action('undo', 'Start undoing a copy or a move'),
    handle: async (host, { id }) => (await copiesToSearch(host)).undo(id),
  },
});
