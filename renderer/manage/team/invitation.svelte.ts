/** Creates an invite link, learns who used it, and lists this device's other unused links. */
import type { Access, InviteInfo, NewInvite } from '../../../main/contract/index.ts';
import { SerialQueue } from '../../../main/shared/serial-queue.ts';
import { isCode, displayMessageOf, type Client } from '../../client/client.ts';
import { t } from './messages.ts';

const INVITE_EXPIRES_IN_S = 24 * 3_600;

export class Invitation {
  readonly #client: Client;
  readonly #calls = new SerialQueue();
  #all = $state.raw<readonly InviteInfo[]>([]);
  #creation = $state.raw<Promise<void> | null>(null);
  /** The link on the screen. Once dismissed it is never shown again, because somebody may have received it. */
  made = $state.raw<NewInvite | null>(null);
  error = $state<string | null>(null);
  copied = $state(false);

  constructor(client: Client) {
    this.#client = client;
  }

  /** The device that joined with the displayed link. `null` while the link is unused. */
  get used(): InviteInfo['used'] {
    return this.#all.find(({ inviteId }) => inviteId === this.made?.inviteId)?.used ?? null;
  }

  /** The unused invites, except for the one on the screen. */
  get others(): readonly InviteInfo[] {
    return this.#all.filter(({ inviteId, used }) => used === null && inviteId !== this.made?.inviteId);
  }

  get isCreating(): boolean {
    return this.#creation !== null;
  }

  /** Calls that overlap create one link. */
  create(access: Access): Promise<void> {
    this.#creation ??= this.#change(async () => {
      this.made = await this.#client.invite({ expiresInS: INVITE_EXPIRES_IN_S, access });
      this.copied = false;
    }).finally(() => (this.#creation = null));
    return this.#creation;
  }

  /** Takes the link off the screen. It stays valid. */
  dismiss(): Promise<void> {
    this.made = null;
    return this.refresh();
  }

  /** Revokes the link on the screen, or the one that is being created. */
  async revokeShown(): Promise<void> {
    await this.#creation;
    const { made } = this;
    this.made = null;
    if (made !== null) await this.revoke(made.inviteId);
  }

  /** The invite leaves the list at once, and returns if the call fails. */
  async revoke(inviteId: string): Promise<void> {
    this.#all = this.#all.filter((invite) => invite.inviteId !== inviteId);
    await this.#change(async () => {
      await this.#client.withdrawInvite({ inviteId }).catch((error: unknown) => {
        // An invite that has expired, or was revoked elsewhere, is gone already.
        if (!isCode(error, 'NOT_FOUND')) throw error;
      });
    });
    await this.refresh();
  }

  /** Call at first, and when the member list changes. */
  refresh(): Promise<void> {
    return this.#calls.run(async () => {
      try {
        this.#all = await this.#client.invites({});
      } catch (error) {
        this.error ??= displayMessageOf(error);
      }
    });
  }

  async copy(): Promise<void> {
    if (this.made === null) return;
    try {
      await navigator.clipboard.writeText(this.made.invite);
      this.copied = true;
    } catch {
      this.error = t('noClipboard');
    }
  }

  #change(work: () => Promise<void>): Promise<void> {
    return this.#calls.run(async () => {
      this.error = null;
      await work().catch((error: unknown) => (this.error = displayMessageOf(error)));
    });
  }
}
