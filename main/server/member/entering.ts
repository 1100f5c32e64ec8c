/** Creates or joins a team. */
import { LEVEL } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Params } from '../../contract/index.ts';
import type { NewTeam } from '../../team/calls.ts';
import type { TeamCredentials, Identity, Parts } from '../../base/engine/engine.ts';
import type { Log } from '../../base/runtime/scope.ts';
import { assertCanListen } from '../../base/device/listen-ports.ts';
import { assertFormerTeam } from '../../base/device/new-identity.ts';
import type { StartOptions } from '../../base/device/options.ts';
import type { LocalState } from './local-state.ts';
import type { TeamLifecycle } from './team-lifecycle.ts';
import { t } from '../../shared/messages/errors.ts';

export interface EnteringInit {
  readonly parts: Parts;
  readonly options: Pick<StartOptions, 'listen' | 'mdns'>;
  readonly localState: LocalState;
  readonly lifecycle: TeamLifecycle;
  readonly log: Log;
  /** Stores the name of the device's user; `null` clears it. */
  readonly namePerson: (person: string | null) => Promise<void>;
}

const JOIN_TIMEOUT_MS = 20_000;

export class Entering {
  readonly #init: EnteringInit;
  /** Prevents concurrent attempts. */
  #isUnderWay = false;

  constructor(init: EnteringInit) {
    this.#init = init;
  }

  create({ person, ...choices }: NewTeam): Promise<TeamCredentials> {
    const { parts } = this.#init;
    return this.#enter(person, (identity) => {
      assertFormerTeam(this.#former, undefined);
      return parts.foundTeam({ identity, ...choices });
    });
  }

  join({ invite, person }: Params<'join'>): Promise<TeamCredentials> {
    return this.#enter(person, (identity) => {
      // Check this before the invite is consumed. A malformed invite is rejected later.
      const reading = this.#init.parts.readInvite(invite);
      assertFormerTeam(this.#former, reading.ok ? reading.teamId : this.#former?.id);
      return this.#askInviter(identity, invite);
    });
  }

  /** @param person The user's name. It is stored only if entering succeeds. */
  async #enter(
    person: string | null | undefined,
    makeCredentials: (identity: Identity) => Promise<TeamCredentials> | TeamCredentials,
  ): Promise<TeamCredentials> {
    const { parts, options, localState, lifecycle, log, namePerson } = this.#init;
    const wasRemoved = lifecycle.membership()?.status === 'removed';
    const isIn = (lifecycle.session !== undefined && !wasRemoved) || lifecycle.renewing !== undefined;
    if (isIn || this.#isUnderWay || lifecycle.isLeaving)
      throw new ApiError('ALREADY_IN_TEAM', t.phrase('alreadyInTeam'));
    this.#isUnderWay = true;
    try {
      // Check the ports before the invite is consumed: joining is useless if peers cannot connect.
      await assertCanListen(options.listen);
      const identity = wasRemoved ? await parts.newIdentity() : localState.identity;
      const credentials = await makeCredentials(identity);
      // Verify before storing: with unreadable credentials the device could not start again.
      if (parts.readCredentials(credentials.bytes, identity) === undefined)
        throw new Error('the charter does not let this device in');
      // Replace the identity only after admission, so that a refusal loses nothing.
      if (wasRemoved) {
        await lifecycle.end();
        await localState.replaceIdentity(identity);
      }
      await localState.take(credentials);
      // The device has already entered the team, so a failure to store the name is only logged.
      if (person !== undefined)
        await namePerson(person).catch((error: unknown) => log('warn', 'The person was not kept.', { err: error }));
      await lifecycle.start(credentials);
      lifecycle.emitTeam();
      await lifecycle.session?.network.online;
      return credentials;
    } finally {
      this.#isUnderWay = false;
    }
  }

  /**
   * The team whose records are in the store. It is irrelevant for a removed member, whose store is archived on
   * rejoining.
   */
  get #former(): LocalState['former'] {
    return this.#init.lifecycle.session === undefined ? this.#init.localState.former : undefined;
  }

  /** @throws ApiError `INVITE_INVALID`, `INVITE_REFUSED`, `INVITER_UNREACHABLE`. */
  async #askInviter(identity: Identity, invite: string): Promise<TeamCredentials> {
    const { parts, options, log } = this.#init;
    const payload = Uint8Array.of(LEVEL);
    const answer = await parts.joinTeam({
      identity,
      invite,
      payload,
      timeoutMs: JOIN_TIMEOUT_MS,
      mdns: options.mdns,
      log,
    });
    try {
      return parts.acceptAdmission(invite, answer, identity);
    } catch (error) {
      log('warn', 'The answer of the inviter is not sound.', { err: error });
      throw new ApiError('INVITE_REFUSED', t.phrase('invalidAdmission'));
    }
  }
}
