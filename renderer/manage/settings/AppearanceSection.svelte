<script lang="ts">
  import { Monitor, Moon, Sun } from '@lucide/svelte';
  import ChoiceCard from '../../ui/controls/ChoiceCard.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { getLanguage } from '../../ui/language.svelte.ts';
  import { LANGUAGE_NAMES, type LanguageTag } from '../../../main/shared/i18n/languages.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const language = getLanguage();
  const languages = $derived([
    { value: 'system', words: t('systemLanguage'), detail: t('systemLanguageHint') } as const,
    ...(Object.keys(LANGUAGE_NAMES) as LanguageTag[]).map((value) => ({
      value,
      words: LANGUAGE_NAMES[value],
      detail: value === 'en' ? undefined : t('modelTranslated'),
    })),
  ]);
  const themes = $derived([
    { value: 'system', icon: Monitor, words: t('systemTheme'), detail: t('systemThemeHint') },
    { value: 'light', icon: Sun, words: t('lightTheme'), detail: undefined },
    { value: 'dark', icon: Moon, words: t('darkTheme'), detail: undefined },
  ] as const);
</script>

<fieldset>
  <legend><h2>{t('theme')}</h2></legend>
  <div class="choices">
    {#each themes as { value, icon: Icon, words, detail } (value)}
      <ChoiceCard
        name="theme"
        {value}
        checked={app.theme.choice === value}
        {words}
        {detail}
        testid="theme-{value}"
        onChoose={() => app.theme.set(value)}
      >
        {#snippet icon()}<Icon size={18} aria-hidden="true" />{/snippet}
      </ChoiceCard>
    {/each}
  </div>
</fieldset>

<fieldset>
  <legend><h2>{t('language')}</h2></legend>
  <div class="choices">
    {#each languages as { value, words, detail } (value)}
      <ChoiceCard
        name="language"
        {value}
        checked={language.choice === value}
        {words}
        {detail}
        testid="language-{value}"
        onChoose={() => void language.set(value)}
      />
    {/each}
  </div>
</fieldset>

<style>
  legend {
    padding: 0 0 var(--space-3);
  }
  .choices {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr));
    gap: var(--space-3);
  }
</style>
