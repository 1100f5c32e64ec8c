<script lang="ts">
  import { Link, Users } from '@lucide/svelte';
  import { onDestroy, type Snippet } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { shownTeam } from '../../client/preconnect.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { Neighbours } from './neighbours.svelte.ts';
  import { Welcome } from './welcome.svelte.ts';
  import Later from '../../ui/Lazy.svelte';
  import AskedNeighbour from './AskedNeighbour.svelte';
  import EncryptionStep from './EncryptionStep.svelte';
  import NeighbourTeams from './NeighbourTeams.svelte';
  import { personPlace, type PersonPlace } from './person-place.ts';
  import WelcomeForm from './WelcomeForm.svelte';
  import WelcomePage from './WelcomePage.svelte';
  import Message from '../../ui/Message.svelte';
  import { t } from './messages.ts';

  let { banners }: { banners: Snippet } = $props();
  const app = getApp();
  const doctor = () => import('../../status/diagnostics/DoctorDrawer.svelte');
  const welcome = new Welcome(app);
  const neighbours = new Neighbours(app, welcome.encryption);
  // Another team's window names the team that the user has chosen to create.
  if (shownTeam() !== '') {
    welcome.name = new URLSearchParams(window.location.hash.split('?')[1]).get('name') ?? '';
    void welcome.submit();
  }
  $effect(() => {
    // A new team has no existing names to choose from.
    app.people.isNewcomer = !(welcome.mode === 'create' && welcome.submission.isBusy);
  });
  onDestroy(() => neighbours.query.close());
  const asked = $derived(neighbours.info.asked);

  /** Once a nearby team appears, the name field is shown above it. It also stays below if the user is typing there. */
  let asksAbove = $state(false);
  let place = $state.raw<PersonPlace>({ asksBelow: true, isNext: false });
  let isTouched = false;
  const touch = (): void => void (isTouched = true);
  $effect(() => {
    if (asksAbove || neighbours.info.neighbours.length === 0) return;
    const field =
      document.activeElement instanceof HTMLInputElement && document.activeElement.matches(':read-write')
        ? document.activeElement
        : null;
    asksAbove = true;
    place = personPlace(field, isTouched);
  });

  const ways = $derived([
    { mode: 'create', icon: Users, title: t('createMode'), text: t('createModeText') },
    { mode: 'join', icon: Link, title: t('joinMode'), text: t('joinModeText') },
  ] as const);
</script>

<svelte:window onpointerdowncapture={touch} onkeydowncapture={touch} />

<WelcomePage
  {banners}
  title={asked === null ? t('welcome') : t('joinNamedTeam', { team: asked.team })}
  testid="welcome"
  width="30rem"
  compact={asked !== null || (welcome.mode === 'join' && welcome.reading.facts !== null)}
>
  {#snippet intro()}
    <p>
      {t('tagline')}
    </p>
  {/snippet}
  {#if asked !== null}
    <AskedNeighbour {neighbours} {asked} {welcome} />
  {:else}
    {#if neighbours.info.isLooking}<NeighbourTeams {neighbours} {welcome} {asksAbove} isNext={place.isNext} />{/if}
    <fieldset>
      <legend class="visually-hidden">{t('howToBegin')}</legend>
      {#each ways as way (way.mode)}
        <label class={{ chosen: welcome.mode === way.mode }}>
          <input
            type="radio"
            name="way"
            value={way.mode}
            checked={welcome.mode === way.mode}
            onchange={() => welcome.choose(way.mode)}
            disabled={welcome.submission.isBusy}
            data-testid={`welcome-${way.mode}`}
          />
          <way.icon size={18} aria-hidden="true" />
          <span><strong>{way.title}</strong><span class="text">{way.text}</span></span>
        </label>
      {/each}
    </fieldset>
    <WelcomeForm {welcome} asksBelow={place.asksBelow} />
  {/if}
  <p class="device">
    <Message parts={t.rich('deviceName', { name: app.status?.name ?? '' })} />
    <Button variant="ghost" data-testid="welcome-doctor" onclick={() => app.overlays.show('doctor')}>
      {t('connectionHelp')}
    </Button>
  </p>
</WelcomePage>
<EncryptionStep choice={welcome.encryption} />
{#if app.overlays.open === 'doctor'}
  <Later load={doctor}>
    {#snippet children(DoctorDrawer)}<DoctorDrawer />{/snippet}
  </Later>
{/if}

<style>
  .text,
  .device {
    color: var(--text-muted);
  }
  fieldset {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--space-3);
  }
  label {
    display: flex;
    gap: var(--space-3);
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    cursor: pointer;
  }
  label:hover {
    background: var(--surface-hover);
  }
  label:focus-within {
    box-shadow: var(--focus-ring);
  }
  .chosen {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  label :global(svg) {
    flex: none;
    margin-top: 0.125rem;
    color: var(--accent);
  }
  label input {
    position: absolute;
    opacity: 0;
  }
  .text {
    display: block;
    font-size: var(--size-s);
    line-height: 1.4;
  }
  .device {
    font-size: var(--size-s);
    text-align: center;
  }
</style>
