/** Creates an invitation, and learns who used it. */
import type { Access, InviteInfo, NewInvite } from '../../../main/contract/index.ts';
import { SerialQueue } from '../../../main/shared/serial-queue.ts';
import { isCode, displayMessageOf, type Client } from '../../client/client.ts';
import { t } from './messages.ts';

const INVITE_EXPIRES_IN_S = 24 * 3_600;

export class Invitation {
  readonly #client: Client;
  readonly #replacements = new SerialQueue();
  made = $state.raw<NewInvite | null>(null);
  /** Who used the invitation, or `null` while it is open. */
  used = $state.raw<InviteInfo['used']>(null);
  error = $state<string | null>(null);
  copied = $state(false);

  constructor(client: Client) {
    this.#client = client;
  }

  /** Withdraws the link if it is unused, and creates one with this access. `null` creates none. */
  replace(access: Access | null): Promise<void> {
    return this.#replacements.run(async () => {
      const { made, used } = this;
      this.made = null;
      this.used = null;
      this.error = null;
      try {
        if (made !== null && used === null) await this.#client.withdrawInvite({ inviteId: made.inviteId });
      } catch (error) {
        // An invitation that was used or has expired is gone already.
        if (!isCode(error, 'NOT_FOUND')) return void (this.error = displayMessageOf(error));
      }
      if (access !== null) await this.create(access);
    });
  }

  async create(access?: Access): Promise<void> {
    this.error = null;
    this.copied = false;
    this.used = null;
    this.made = null;
    try {
      this.made = await this.#client.invite({
        expiresInS: INVITE_EXPIRES_IN_S,
        ...(access !== undefined && { access }),
      });
    } catch (error) {
      this.error = displayMessageOf(error);
    }
  }

  /** Checks whether the invitation was used. Call when the member list changes. */
  async refresh(): Promise<void> {
    const { made } = this;
    if (made === null) return;
    const all = await this.#client.invites({}).catch((): readonly InviteInfo[] => []);
    if (this.made === made) this.used = all.find(({ inviteId }) => inviteId === made.inviteId)?.used ?? null;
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
}
