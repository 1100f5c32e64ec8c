/** Confirms and performs leaving the team or removing a member or a person. */
import type { MemberInfo } from '../../../main/contract/index.ts';
import { action } from '../../client/action.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import { isCode } from '../../client/client.ts';
import { selectionOf, type DeviceGroup } from './people/groups.ts';
import { t } from './messages.ts';

/** How long the dialog waits. Leaving then continues in the background. */
const LEAVE_WAITS_MS = 4_000;

export type Departing =
  | { readonly kind: 'leave' }
  | { readonly kind: 'remove'; readonly member: MemberInfo }
  | { readonly kind: 'person'; readonly name: string; readonly group: DeviceGroup };

export interface DeparturePorts extends Pick<App, 'members' | 'nameOf' | 'refresh'> {
  readonly client: Pick<App['client'], 'leave' | 'removeMember' | 'removeMembers'>;
}

/** Shows a success message. */
type Announce = (words: string) => void;

export class Departure {
  readonly #app: DeparturePorts;
  readonly #announce: Announce;
  asked = $state.raw<Departing | null>(null);
  readonly confirmation = action(async (force: boolean = false) => {
    if (this.asked === null) return;
    if (this.asked.kind === 'leave') await this.#leave();
    else if (this.asked.kind === 'remove') await this.#remove(this.asked.member, force);
    else await this.#removePerson(this.asked.name, this.asked.group, force);
    this.asked = null;
    await this.#app.refresh();
  });
  /** True if no other member would remain. False until the member list has loaded. */
  readonly alone = $derived.by(
    () =>
      this.#app.members.length > 0 &&
      !this.#app.members.some(({ self, status }) => !self && (status === 'up' || status === 'joining')),
  );

  constructor(app: DeparturePorts, announce: Announce) {
    this.#app = app;
    this.#announce = announce;
  }

  ask(departing: Departing): void {
    this.confirmation.clearError();
    this.asked = departing;
  }

  cancel(): void {
    if (!this.confirmation.isBusy) this.asked = null;
  }

  async #leave(): Promise<void> {
    const { client } = this.#app;
    const { alone } = this;
    // The window's member list may be stale, so force only after the member confirms that it is the last one.
    const { status, setAside, waitingFor } = await client
      .leave({ timeoutMs: LEAVE_WAITS_MS })
      .catch((error: unknown) => {
        if (!alone || !isCode(error, 'BAD_REQUEST')) throw error;
        return client.leave({ force: true, timeoutMs: LEAVE_WAITS_MS });
      });
    const names = waitingFor.map((id) => this.#app.nameOf(id)).join(', ');
    if (status === 'left') this.#announce(setAside === null ? t('leftTeam') : t('leftTeamInto', { path: setAside }));
    else this.#announce(names === '' ? t('leaving') : t('leavingTo', { names }));
  }

  /** Removes the devices that the dialog showed. A retry passes over those that are gone. */
  async #removePerson(name: string, group: DeviceGroup, force: boolean): Promise<void> {
    await this.#app.client.removeMembers({ ...selectionOf(group), force });
    const isPending = group.phones.some(
      ({ isLocal, memberId }) => !isLocal && !group.members.some((member) => member.memberId === memberId),
    );
    this.#announce(isPending ? t('personRemovalPending', { name }) : t('personRemoved', { name }));
  }

  async #remove({ memberId, name }: MemberInfo, force: boolean): Promise<void> {
    await this.#app.client.removeMember({ member: memberId, force });
    this.#announce(t('memberRemoved', { name }));
  }
}
