<script lang="ts">
  /** The field for a new comment, a reply or an edit, with its list of people to mention. */
  import { AtSign } from '@lucide/svelte';
  import { tick } from 'svelte';
  import type { RecordComment } from '../../../../main/contract/index.ts';
  import { COMMENT_CHARS_MAX } from '../../../../main/shared/comment-limits.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { mentionsIn, offerMentions } from '../../../../main/shared/people/mentions.ts';
  import { t } from '../../../content/comments/messages.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { modifierKey } from '../../../ui/keyboard/modifier-key.ts';

  interface Props {
    text: string;
    /** The comment that is being edited. */
    base?: RecordComment;
    isReply?: boolean;
    onInput: (text: string) => void;
    onSend: (mentions: readonly string[]) => Promise<void>;
    onCancel: () => void;
  }
  let { text, base, isReply = false, onInput, onSend, onCancel }: Props = $props();

  const OPTIONS_MAX = 6;
  const app = getApp();
  const id = $props.id();
  let form = $state<HTMLFormElement>();
  let field = $state<HTMLTextAreaElement>();
  /** The cursor's offset after typing. 0 closes the list. */
  let typedTo = $state(0);
  let active = $state(0);

  const names = $derived(app.people.names.toSorted((a, b) => Number(app.people.isMe(a)) - Number(app.people.isMe(b))));
  const offer = $derived(offerMentions(text.slice(0, typedTo), names));
  const options = $derived(offer?.names.slice(0, OPTIONS_MAX) ?? []);
  const mentions = $derived.by(() => {
    const before = base?.mentions ?? [];
    // A program can mention people whom the text does not name. An edit keeps them.
    const named = mentionsIn(base?.text ?? '', before);
    return [...new Set([...mentionsIn(text, [...before, ...names]), ...before.filter((one) => !named.includes(one))])];
  });
  const count = $derived(text.trim().length);
  const isTooLong = $derived(count > COMMENT_CHARS_MAX);
  const canSend = $derived(count > 0 && !isTooLong && !app.isReader);
  const send = action(() => onSend(mentions));
  const isLocked = $derived(send.isBusy || app.isReader);

  export function focus(): void {
    field?.focus();
    form?.scrollIntoView({ block: 'nearest' });
  }

  function oninput({ currentTarget }: { readonly currentTarget: HTMLTextAreaElement }): void {
    typedTo = currentTarget.selectionEnd;
    active = 0;
    onInput(currentTarget.value);
    void tick().then(() => form?.scrollIntoView({ block: 'nearest' }));
  }

  /** Unlike setting the value, `execCommand` keeps the field's undo history. */
  function insert(typed: string): void {
    field?.focus();
    document.execCommand('insertText', false, typed);
  }

  function pick(name: string | undefined): void {
    if (offer === null || name === undefined) return;
    field?.setSelectionRange(offer.from, typedTo);
    insert(`@${name} `);
    typedTo = 0;
  }

  function submit(event: Event): void {
    event.preventDefault();
    typedTo = 0;
    if (canSend) void send.run();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.isComposing) return;
    const { key } = event;
    if (key === 'Enter' && (event.ctrlKey || event.metaKey)) return submit(event);
    if (offer === null) {
      // Esc never discards typed text.
      if (key !== 'Escape' || text !== (base?.text ?? '')) return;
      onCancel();
    } else if (key === 'ArrowDown') active = (active + 1) % options.length;
    else if (key === 'ArrowUp') active = (active + options.length - 1) % options.length;
    else if (key === 'Enter' || key === 'Tab') pick(options[active]);
    else if (key === 'Escape') typedTo = 0;
    else return;
    event.preventDefault();
  }

  function closeIfMoved(): void {
    if (field?.selectionEnd !== typedTo) typedTo = 0;
  }
</script>

<form bind:this={form} class="one-column" onsubmit={submit}>
  <textarea
    bind:this={field}
    class="text-box"
    dir="auto"
    value={text}
    readonly={isLocked}
    placeholder={t(isReply ? 'replyPlaceholder' : 'placeholder')}
    aria-label={t(isReply ? 'yourReply' : 'yourComment')}
    aria-invalid={isTooLong}
    aria-autocomplete="list"
    aria-controls={offer === null ? undefined : id}
    aria-activedescendant={offer === null ? undefined : `${id}-${active}`}
    data-testid="comment-input"
    {oninput}
    {onkeydown}
    onkeyup={closeIfMoved}
    onclick={closeIfMoved}
  ></textarea>
  {#if offer !== null}
    <ul {id} class="outlined" role="listbox" aria-label={t('mention')}>
      {#each options as name, at (name)}
        <!-- The field handles the keys. -->
        <!-- svelte-ignore a11y_click_events_have_key_events -->
        <li
          id="{id}-{at}"
          role="option"
          class={['option-row', { highlighted: at === active }]}
          aria-selected={at === active}
          onmousedown={(event) => event.preventDefault()}
          onclick={() => pick(name)}
        >
          <Avatar {name} size="small" /><span class="truncate">{visible(name)}</span>
        </li>
      {/each}
    </ul>
  {/if}
  <ErrorText
    small
    error={
      isTooLong ? t('tooLong', { max: COMMENT_CHARS_MAX, count }) : send.error && t('notSent', { reason: send.error })
    }
  />
  <div class="tools inline-s">
    {#if names.length > 0}
      <IconButton
        label={t('mention')}
        disabled={isLocked}
        onclick={() => insert(/\S$/.test(text.slice(0, field?.selectionStart)) ? ' @' : '@')}
      >
        <AtSign />
      </IconButton>
    {/if}
    <p class="fine-print truncate" aria-live="polite">
      {#if mentions.length > 0}
        {t('notifies', { names: mentions.map((name) => visible(app.people.resolve(name))).join(', ') })}
      {/if}
    </p>
    <Button variant="ghost" disabled={send.isBusy} onclick={onCancel}>{t('cancel')}</Button>
    <Button
      type="submit"
      variant="primary"
      title={t('sendHint', { mod: modifierKey() })}
      disabled={!canSend}
      busy={send.isBusy}
      data-testid="comment-send"
    >
      {t(base === undefined ? 'send' : 'save')}
    </Button>
  </div>
</form>

<style>
  form {
    gap: var(--space-2);
    padding: var(--space-1) 0 var(--space-2);
  }
  textarea {
    width: 100%;
    height: auto;
    min-height: 3.75rem;
    max-height: 25vh;
    padding: var(--space-2) var(--space-3);
    field-sizing: content;
    resize: none;
  }
  ul {
    max-width: 18rem;
    padding: var(--space-1);
    box-shadow: var(--shadow-s);
  }
  li {
    min-height: var(--control-height);
  }
  .tools {
    flex-wrap: wrap;
  }
  p {
    flex: 1;
  }
</style>
