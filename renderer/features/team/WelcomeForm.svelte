<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import Field from '../../ui/Field.svelte';
  import { untrack } from 'svelte';
  import type { Welcome } from './team.svelte.ts';
  import InvitePictureField from './InvitePictureField.svelte';
  import InviteSaying from './InviteSaying.svelte';
  import PersonField from './PersonField.svelte';

  interface Props {
    welcome: Welcome;
    /** The name of the person is asked for here. */
    asksBelow?: boolean;
  }
  let { welcome, asksBelow = true }: Props = $props();

  const joining = $derived(welcome.mode === 'join');

  $effect(() => {
    void welcome.invite;
    untrack(() => welcome.readInvite());
  });

  /** One begins by writing. Whoever chooses between the two ways later stays at them. */
  let isBegun = false;
  function begin(field: HTMLInputElement): void {
    if (!isBegun) field.focus();
    isBegun = true;
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    void welcome.submit();
  }
</script>

<form {onsubmit} aria-busy={welcome.busy}>
  {#if joining}
    <Field
      label="Invitation link or code"
      bind:value={welcome.invite}
      placeholder="ringleaf://join/…"
      hint="A teammate makes one under Team, Invite."
      error={welcome.error ?? welcome.reading.error}
      disabled={welcome.busy}
      data-testid="invite-input"
    />
    <InvitePictureField onText={(text) => (welcome.invite = text)} disabled={welcome.busy} />
    {#if asksBelow}<PersonField {welcome} />{/if}
    {#if welcome.reading.facts !== null}<InviteSaying facts={welcome.reading.facts} />{/if}
  {:else}
    <Field
      label="Name of the team"
      bind:value={welcome.name}
      placeholder="Orchard"
      error={welcome.error}
      disabled={welcome.busy}
      data-testid="team-name"
      {@attach begin}
    />
    {#if asksBelow}<PersonField {welcome} />{/if}
  {/if}
  <Button variant="primary" type="submit" busy={welcome.busy} disabled={!welcome.ready} data-testid="welcome-submit">
    {joining ? 'Join the team' : 'Start the team'}
  </Button>
  <p class="progress" role="status" data-testid="welcome-progress">
    {#if welcome.busy}
      {joining ? 'Reaching the inviting device…' : 'Making the team…'}
    {/if}
  </p>
</form>

<style>
  form {
    display: grid;
    gap: var(--space-4);
  }
  .progress {
    min-height: 1.25rem;
    color: var(--text-muted);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
    text-align: center;
  }
</style>
