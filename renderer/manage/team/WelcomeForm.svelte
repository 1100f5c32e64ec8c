<script lang="ts">
  import Button from '../../ui/controls/Button.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { untrack } from 'svelte';
  import type { Welcome } from './welcome.svelte.ts';
  import InvitePictureField from './InvitePictureField.svelte';
  import InviteSaying from './InvitePreview.svelte';
  import PersonField from './PersonField.svelte';
  import { t } from './messages.ts';

  interface Props {
    welcome: Welcome;
    /** Whether to show the field for the user's name. */
    asksBelow?: boolean;
  }
  let { welcome, asksBelow = true }: Props = $props();

  const LINK_EXAMPLE = 'ringleaf://join/…';
  const joining = $derived(welcome.mode === 'join');

  $effect(() => {
    void welcome.invite;
    untrack(() => welcome.readInvite());
  });

  /** Focus the field only on first render, so that switching modes keeps the focus on the radio buttons. */
  let isBegun = false;
  function begin(field: HTMLInputElement): void {
    if (!isBegun) field.focus();
    isBegun = true;
  }
</script>

<form class="stack-l" onsubmit={preventDefault(() => welcome.submit())} aria-busy={welcome.submission.isBusy}>
  {#if joining}
    <Field
      label={t('inviteField')}
      bind:value={welcome.invite}
      placeholder={LINK_EXAMPLE}
      hint={t('inviteFieldHint')}
      error={welcome.error ?? welcome.reading.error}
      disabled={welcome.submission.isBusy}
      data-testid="invite-input"
    />
    <InvitePictureField onText={(text) => (welcome.invite = text)} disabled={welcome.submission.isBusy} />
    {#if asksBelow}<PersonField {welcome} />{/if}
    {#if welcome.reading.facts !== null}<InviteSaying facts={welcome.reading.facts} />{/if}
  {:else}
    <Field
      label={t('teamName')}
      bind:value={welcome.name}
      placeholder={t('teamNameExample')}
      error={welcome.error}
      disabled={welcome.submission.isBusy}
      data-testid="team-name"
      {@attach begin}
    />
    {#if asksBelow}<PersonField {welcome} />{/if}
  {/if}
  <Button
    variant="primary"
    type="submit"
    busy={welcome.isWorking}
    disabled={!welcome.ready}
    data-testid="welcome-submit"
  >
    {joining ? t('submitJoin') : t('submitCreate')}
  </Button>
  <p class="progress small-print" role="status" data-testid="welcome-progress">
    {#if welcome.isWorking}
      {joining ? t('reachingInviter') : t('creating')}
    {/if}
  </p>
</form>

<style>
  .progress {
    min-height: 1.25rem;
    font-variant-numeric: tabular-nums;
    text-align: center;
  }
</style>
