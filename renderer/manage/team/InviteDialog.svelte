<script lang="ts">
  import { Check, Copy, UserCheck } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import AccessChoice from '../../status/access/AccessChoice.svelte';
  import { Grant } from '../../status/access/grant.svelte.ts';
  import { Invitation } from './invitation.svelte.ts';
  import { getPairingHost } from './pairing-host.svelte.ts';
  import PairingPanel from './PairingPanel.svelte';
  import Later from '../../ui/Lazy.svelte';
  import Message from '../../ui/Message.svelte';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const pairingHost = getPairingHost();
  const invitation = new Invitation(app.client);
  const grant = new Grant(app);
  const access = $derived(grant.isPossible ? grant.access : null);
  const isNearby = $derived(pairingHost.isActive);
  /** A link that was shown may have been sent, so it stays valid during pairing. */
  let needsLink = $state(false);
  $effect(() => {
    if (!isNearby) needsLink = true;
  });
  $effect(() => void (needsLink && invitation.replace(access)));
  onDestroy(() => pairingHost.change.clearError());
  onDestroy(app.onEvent(({ type }) => void (type === 'members' && invitation.refresh())));

  const joiner = $derived(app.members.find(({ memberId }) => memberId === invitation.used?.by) ?? null);
  const qrCode = () => import('../../ui/qr/QrCode.svelte');
</script>

<Dialog
  open
  title={t('inviteTitle', { team: app.status?.team?.name ?? t('theTeam') })}
  step={isNearby ? 'nearby' : invitation.used === null ? 'link' : 'used'}
  testid="invite-dialog"
  onClose={() => app.overlays.close()}
>
  {#if isNearby}
    <PairingPanel access={grant.access} />
  {:else if invitation.used !== null}
    <p class="came inline-s" id="invite-used" data-testid="invite-used">
      <UserCheck size={16} aria-hidden="true" /><span>
        <Message parts={t.rich('inviteUsedBy', { name: joiner?.name ?? t('yourTeammate') })} />
      </span>
    </p>
    {#if joiner !== null}
      <div>
        <p class="fine-print">{t('deviceWords')}</p>
        <MemberWords words={joiner.words} testid="comer-words" />
      </div>
    {/if}
    <div class="again">
      <Button
        aria-describedby="invite-used"
        data-testid="invite-another"
        data-autofocus
        onclick={() => void invitation.replace(access)}
      >
        {t('inviteAnother')}
      </Button>
    </div>
  {:else}
    <p class="intro">{t('inviteText')}</p>
    <AccessChoice bind:value={grant.access} />
    {#if invitation.made !== null}
      <div class="link">
        <input
          readonly
          value={invitation.made.invite}
          aria-label={t('inviteLink')}
          data-testid="invite-link"
          onfocus={(event) => event.currentTarget.select()}
        />
        <Button variant="primary" data-testid="copy-invite" onclick={() => void invitation.copy()}>
          {#if invitation.copied}<Check aria-hidden="true" />{t('copied')}{:else}<Copy aria-hidden="true" />{t(
              'copy',
            )}{/if}
        </Button>
      </div>
      <div class="picture">
        <div class="code">
          <Later load={qrCode}>
            {#snippet children(QrCode)}<QrCode
                text={invitation.made?.invite ?? ''}
                label={t('inviteQrCode')}
              />{/snippet}
          </Later>
        </div>
        <div class="stack-s">
          <p class="small-print">
            {t('inviteByPicture')}
          </p>
          <p class="small-print">{t('nearbyHint')}</p>
          <Button data-testid="invite-nearby" busy={pairingHost.change.isBusy} onclick={() => void pairingHost.open()}>
            {t('addNearby')}
          </Button>
          <ErrorText error={pairingHost.change.error} small testid="let-in-error" />
        </div>
      </div>
      {#if app.self !== null}
        <section class="stack-s" aria-labelledby="own-words">
          <h3 class="form-label" id="own-words">{t('ownWords')}</h3>
          <MemberWords words={app.self.words} large testid="own-words" />
        </section>
      {/if}
      <div role="status">
        <p class="small-print" data-testid="invite-expiry">
          <TimeMessage parts={t.rich('inviteExpiry')} at={invitation.made.expiresAt} />
          {t('inviteReplaced')}
        </p>
        {#if app.status !== null && (app.status.level?.current ?? 0) > 0}
          <p class="small-print" data-testid="invite-release">
            {t('inviteNeedsRelease', { release: app.status.version })}
          </p>
        {/if}
      </div>
    {:else if invitation.error === null && grant.isPossible}
      <p class="small-print"><Spinner /> {t('creatingInvite')}</p>
    {/if}
    <ErrorText error={invitation.error} />
  {/if}
</Dialog>

<style>
  .intro {
    margin-top: calc(-1 * var(--space-2));
    color: var(--text-muted);
  }
  .picture :global(.button) {
    height: auto;
    min-height: var(--control-height);
    white-space: normal;
  }
  .link {
    display: flex;
    gap: var(--space-2);
  }
  input {
    flex: 1;
    min-width: 0;
    padding: 0 var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
    font-family: var(--font-mono);
    font-size: var(--size-s);
  }
  .picture {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 14rem;
    gap: var(--space-4);
    align-items: center;
  }
  /* Keeps “Add a nearby device” on the left, because its confirmation appears on the right. */
  .code {
    order: 1;
    aspect-ratio: 1;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
  }
  .came {
    color: var(--ok);
  }
  .again {
    display: flex;
    justify-content: flex-end;
  }
  @media (max-width: 37.4375rem) {
    .picture {
      grid-template-columns: minmax(0, 1fr);
    }
    .code {
      order: 0;
      justify-self: center;
      width: min(14rem, 100%);
    }
  }
</style>
