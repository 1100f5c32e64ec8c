<script lang="ts">
  import { Check, Copy, Link, UserCheck } from '@lucide/svelte';
  import { onDestroy, tick } from 'svelte';
  import type { Access } from '../../../main/contract/index.ts';
  import { writerOfMember, writerShort } from '../../client/writer.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import AccessChoice from '../../status/access/AccessChoice.svelte';
  import { Grant } from '../../status/access/grant.svelte.ts';
  import { Invitation } from './invitation.svelte.ts';
  import InvitationItem from './InvitationItem.svelte';
  import { getPairingHost } from './pairing-host.svelte.ts';
  import PairingPanel from './PairingPanel.svelte';
  import Later from '../../ui/Lazy.svelte';
  import OriginalName from './OriginalName.svelte';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const pairingHost = getPairingHost();
  const invitation = new Invitation(app.client);
  const grant = new Grant(app);
  const isNearby = $derived(pairingHost.isActive);
  let linkRow = $state<HTMLElement>();
  void invitation.refresh();
  onDestroy(() => pairingHost.change.clearError());
  onDestroy(app.onEvent(({ type }) => void (type === 'members' && invitation.refresh())));

  /** The id of the nearby device that was last approved here. */
  let guest = $state<string>();
  const joinerId = $derived(isNearby ? guest : (invitation.used?.by ?? guest));
  const joiner = $derived(app.members.find(({ memberId }) => memberId === joinerId));
  const step = $derived.by(() => {
    if (isNearby) return joiner === undefined || pairingHost.info.asking !== null ? 'nearby' : 'joined';
    return joiner === undefined && invitation.used === null ? 'link' : 'joined';
  });
  const qrCode = () => import('../../ui/qr/QrCode.svelte');

  function inviteAnother(): void {
    guest = undefined;
    void invitation.dismiss();
  }

  /** A link keeps the permissions that it was created with. */
  function chooseAccess(access: Access): void {
    grant.access = access;
    void invitation.revokeShown();
  }

  /** Moves the focus to Copy or Create link, if the change has removed or disabled the button that had it. */
  async function keepFocus(change: Promise<void>): Promise<void> {
    const focused = document.activeElement;
    await change;
    await tick();
    if (focused?.isConnected !== true || document.activeElement === document.body)
      linkRow?.querySelector<HTMLElement>('button:last-of-type')?.focus();
  }
</script>

<Dialog
  open
  title={t('inviteTitle', { team: app.teamTitle || t('theTeam') })}
  {step}
  testid="invite-dialog"
  onClose={() => app.overlays.close()}
>
  {#if step === 'nearby'}
    <PairingPanel access={grant.access} onAdmitted={(memberId) => (guest = memberId)} />
  {:else if step === 'joined'}
    <div class="joined">
      <span class="mark"><UserCheck size={24} aria-hidden="true" /></span>
      <p id="invite-used" data-testid="invite-used">
        {t('guestJoined', { name: joiner === undefined ? t('yourTeammate') : writerShort(writerOfMember(joiner)) })}
      </p>
    </div>
    <div class="button-row">
      <Button data-testid="invite-another" onclick={inviteAnother}>{t('inviteAnother')}</Button>
      <Button variant="primary" aria-describedby="invite-used" data-autofocus onclick={() => app.overlays.close()}>
        {t('done')}
      </Button>
    </div>
  {:else}
    {const made = $derived(invitation.made)}
    <div class="stack-s">
      <!-- The row keeps its place without a link, so that changing permissions does not move that control. -->
      <div class="link" bind:this={linkRow}>
        {#if made !== null}
          <input
            readonly
            value={made.invite}
            aria-label={t('inviteLink')}
            data-testid="invite-link"
            onfocus={(event) => event.currentTarget.select()}
          />
          <!-- Copy takes the place of Create link, so that a double click revokes nothing. -->
          <Button data-testid="revoke-invite" onclick={() => void keepFocus(invitation.revokeShown())}>
            {t('withdraw')}
          </Button>
          <Button variant="primary" data-testid="copy-invite" onclick={() => void invitation.copy()}>
            {#if invitation.copied}
              <Check aria-hidden="true" />{t('copied')}
            {:else}
              <Copy aria-hidden="true" />{t('copy')}
            {/if}
          </Button>
        {:else}
          <p class="small-print inline-s">{t('noLink')}</p>
          <Button
            variant="primary"
            busy={invitation.isCreating}
            disabled={!grant.isPossible}
            data-autofocus
            data-testid="create-invite"
            onclick={() => void keepFocus(invitation.create(grant.access))}
          >
            <Link aria-hidden="true" />{t('createLink')}
          </Button>
        {/if}
      </div>
      <ErrorText error={invitation.error} />
      <p class="online">{t('stayOnline')}</p>
      <p class="small-print">{t('inviteText')}</p>
    </div>
    <AccessChoice bind:value={() => grant.access, chooseAccess} />
    {#if grant.isPossible}
      <div class={['ways', { coded: made !== null }]}>
        {#if made !== null && app.self !== null}
          <section class="stack-s" aria-labelledby="own-words">
            <h3 class="form-label" id="own-words">{t('ownWords')}</h3>
            <MemberWords words={app.self.words} large testid="own-words" />
            <OriginalName />
          </section>
        {/if}
        {#if made !== null}
          <div class="picture stack-s">
            <div class="code">
              <Later load={qrCode}>
                {#snippet children(QrCode)}
                  <QrCode text={invitation.made?.invite ?? ''} label={t('inviteQrCode')} />
                {/snippet}
              </Later>
            </div>
            <p class="fine-print">{t('inviteByPicture')}</p>
          </div>
        {/if}
        <div class="nearby stack-s">
          <p class="small-print">{t('nearbyHint')}</p>
          <div>
            <Button
              data-testid="invite-nearby"
              busy={pairingHost.change.isBusy}
              onclick={() => void pairingHost.open()}
            >
              {t('addNearby')}
            </Button>
          </div>
          <ErrorText error={pairingHost.change.error} small testid="let-in-error" />
        </div>
      </div>
    {/if}
    {#if made !== null}
      <p class="fine-print" role="status" data-testid="invite-expiry">
        <TimeMessage parts={t.rich('inviteExpiry')} at={made.expiresAt} />
        {t('inviteRevokedByChange')}
        {#if app.status !== null}
          <span data-testid="invite-release">{t('inviteNeedsRelease', { release: app.status.version })}</span>
        {/if}
      </p>
    {/if}
    {#if invitation.others.length > 0}
      <section class="unused stack-s" aria-labelledby="unused-links">
        <h3 class="form-label" id="unused-links">{t('unusedLinks')}</h3>
        <ul class="stack-s">
          {#each invitation.others as invite (invite.inviteId)}
            <InvitationItem
              {invite}
              busy={false}
              onWithdraw={() => void keepFocus(invitation.revoke(invite.inviteId))}
            />
          {/each}
        </ul>
      </section>
    {/if}
  {/if}
</Dialog>

<style>
  :global(.dialog):has(.link) {
    width: min(44rem, calc(100vw - 2rem));
  }
  .link {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    min-width: 0;
  }
  input,
  .link p {
    flex: 1 1 16rem;
    min-width: 0;
    min-height: var(--control-height);
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
  }
  input {
    border: 1px solid var(--line-strong);
    font-family: var(--font-mono);
    font-size: var(--size-s);
    text-overflow: ellipsis;
  }
  .online {
    font-weight: var(--weight-medium);
  }
  .ways {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4) var(--space-5);
    align-items: start;
  }
  .ways,
  .unused {
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }
  .picture {
    justify-self: center;
    width: min(14rem, 100%);
    text-align: center;
  }
  .code {
    aspect-ratio: 1;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
  }
  .nearby :global(.button) {
    height: auto;
    min-height: var(--control-height);
    white-space: normal;
  }
  .joined {
    display: grid;
    gap: var(--space-3);
    justify-items: center;
    padding-block: var(--space-4);
    font-size: var(--size-l);
    font-weight: var(--weight-medium);
    overflow-wrap: anywhere;
    text-align: center;
  }
  .mark {
    display: grid;
    padding: var(--space-3);
    border-radius: 50%;
    background: var(--ok-soft);
    color: var(--ok);
  }
  .button-row {
    justify-content: flex-end;
  }
  @media (min-width: 46rem) and (height > 40rem) {
    :global(.dialog):has(.link) {
      max-height: calc(84vh - 1rem);
    }
  }
  @media (min-width: 46rem) {
    .coded {
      grid-template: auto 1fr / minmax(0, 1fr) 14rem;
    }
    /* Keeps “Add a nearby device” on the left, because its confirmation appears on the right. */
    .picture {
      grid-area: 1 / 2 / 3;
    }
  }
</style>
