/** Connects a window to the team that it names. The window outlives the starts and stops of that team's member. */
import { ApiError } from '../../contract/api-error.ts';
import type { CallName, Result } from '../../contract/index.ts';
import type { Phone } from '../../base/engine/call.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { checkParams } from '../../base/formats/schemas.ts';
import { TEAM_LIST_CALLS, type Teams } from '../../exchange/other-teams/calls.ts';
import { CALLS, type CallHost } from './calls.ts';
import type { Dispatch } from './dispatch.ts';
import type { SessionDispatch } from './socket/frames.ts';

/** The members of this process, by their id in the list of teams. */
export interface TeamDispatches {
  /** Waits for a team that is starting. @throws ApiError `TEAM_UNAVAILABLE`. */
  awaitDispatch(id: string): Promise<Dispatch>;
  running(): readonly Dispatch[];
  teamsFor(id: string): Teams;
  /** Subscribes to changes of the list and of the teams' states. Returns a function that unsubscribes. */
  onChange(handler: () => void): () => void;
}

/** The teams that the windows of one listener can choose. `id` is the listener's own. */
export interface WindowTeams {
  readonly id: string;
  readonly all: TeamDispatches;
}

export function teamSession(teams: TeamDispatches, id: string): SessionDispatch {
  return {
    async call<C extends CallName>(
      name: C,
      params: unknown,
      ...caller: [Phone?, Grant?, AbortSignal?]
    ): Promise<Result<C>> {
      if (!Object.hasOwn(TEAM_LIST_CALLS, name)) {
        const dispatch = await teams.awaitDispatch(id);
        dispatch.keepIndex();
        return dispatch.call(name, params, ...caller);
      }
      const call: (typeof CALLS)[C] = CALLS[name];
      // These calls use only `teams`.
      return call.handle({ teams: teams.teamsFor(id) } as CallHost, checkParams(call.params, params));
    },
    onEvent(handler) {
      let isOpen = true;
      let source: Dispatch | undefined;
      let stop: (() => void) | undefined;
      const follow = async (): Promise<boolean> => {
        const now = await teams.awaitDispatch(id).catch((error: unknown) => {
          if (error instanceof ApiError) return undefined;
          throw error;
        });
        if (!isOpen || now === source) return false;
        stop?.();
        source = now;
        stop = now?.onEvent(handler);
        return true;
      };
      void follow();
      const stopChanges = teams.onChange(() => {
        handler({ type: 'teams' });
        void follow().then((isNew) => isNew && handler({ type: 'team' }));
      });
      return () => {
        isOpen = false;
        stopChanges();
        stop?.();
      };
    },
  };
}
