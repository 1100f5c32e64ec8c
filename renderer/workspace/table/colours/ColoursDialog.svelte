<script lang="ts">
  /** Edits the colour rules of the open view. One rule is expanded at a time. */
  import { ArrowUp, ChevronDown, ChevronRight, Plus, Trash2 } from '@lucide/svelte';
  import { tick, untrack } from 'svelte';
  import { ROW_COLOURS } from '../../../../main/shared/table/colour-rules.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import type { RecordTable } from '../record-table.svelte.ts';
  import type { TableViews } from '../views/table-views.svelte.ts';
  import { t } from './messages.ts';
  import { draftOf, firstCondition, ruleColumns, ruleOf, type RuleDraft } from './rule-draft.ts';
  import RuleFields from './RuleFields.svelte';
  import RuleMark from './RuleMark.svelte';

  interface Props {
    table: RecordTable;
    views: TableViews;
    onClose: () => void;
  }
  let { table, views, onClose }: Props = $props();

  const uid = $props.id();
  const { view, rules: saved } = untrack(() => table.colours);
  const drafts = $state(
    untrack(() => (saved.length === 0 ? [newDraft([])] : saved.map((rule) => draftOf(table, rule)))),
  );
  let expanded = $state(saved.length === 0 ? 0 : -1);
  let error = $state<string | null>(null);
  let form = $state<HTMLElement>();
  const rules = $derived($state.snapshot(drafts).flatMap((draft) => ruleOf(draft) ?? []));

  $effect(() => void table.colours.prepare(rules).catch((cause: unknown) => (error = displayMessageOf(cause))));
  /** A teammate may delete the view, or the user may navigate to another. */
  $effect(() => {
    if (table.colours.view !== view) onClose();
  });

  function newDraft(others: readonly RuleDraft[]): RuleDraft {
    const colour = ROW_COLOURS.find((one) => others.every((other) => other.colour !== one)) ?? 'grey';
    return { name: '', colour, ...firstCondition(table, ruleColumns(table)[0]) };
  }

  /** Reads only the condition, so that typing a label does not test all rows again. */
  function matches({ field, formula, filter }: RuleDraft): number {
    const rule = ruleOf({ name: '', colour: 'grey', field, formula, filter });
    return rule === undefined ? 0 : table.shown.filter(table.colours.testOf(rule)).length;
  }

  function focus(selector: string): void {
    void tick().then(() => form?.querySelector<HTMLElement>(selector)?.focus());
  }

  function expand(at: number): void {
    expanded = at;
    focus('input');
  }

  function moveUp(at: number): void {
    drafts.splice(at - 1, 0, ...drafts.splice(at, 1));
    expanded = -1;
    focus(`li:nth-child(${at}) [aria-expanded]`);
  }

  function remove(at: number): void {
    drafts.splice(at, 1);
    [expanded, error] = [-1, null];
    focus('[data-add]');
  }

  function change(draft: RuleDraft, changes: Partial<RuleDraft>): void {
    Object.assign(draft, changes);
    error = null;
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    const invalid = drafts.find((draft) => draft.name.trim() === '' || ruleOf(draft) === undefined);
    if (invalid !== undefined) {
      error = t(invalid.name.trim() === '' ? 'nameMissing' : 'conditionMissing');
      return expand(drafts.indexOf(invalid));
    }
    if (JSON.stringify(rules) !== JSON.stringify(saved)) void views.saveColours(rules);
    onClose();
  }
</script>

<ConfirmDialog
  title={t('title')}
  description={t('hint')}
  label={t('save')}
  form={uid}
  {error}
  {onClose}
  returnsFocus={false}
  testid="colours-dialog"
  confirmTestid="colours-save"
>
  <form id={uid} class="stack-s" bind:this={form} {onsubmit}>
    <ol class="stack-s">
      {#each drafts as draft, at (draft)}
        {const name = $derived(visible(draft.name.trim()) || t('newRule'))}
        {const count = $derived(matches(draft))}
        {const Chevron = $derived(at === expanded ? ChevronDown : ChevronRight)}
        <li data-testid="colour-rule">
          <div class="head">
            <button
              type="button"
              class="quiet-button inline-s"
              aria-expanded={at === expanded}
              data-autofocus={expanded < 0 || undefined}
              onclick={() => (expanded = at === expanded ? -1 : at)}
            >
              <Chevron size={14} aria-hidden="true" />
              <RuleMark rule={{ name, colour: draft.colour }} />
              <span class="small-print truncate">{t('matches', { count })}</span>
            </button>
            {#if at > 0}
              <IconButton label={t('moveUp', { name })} onclick={() => moveUp(at)}>
                <ArrowUp />
              </IconButton>
            {/if}
            <IconButton label={t('remove', { name })} onclick={() => remove(at)}><Trash2 /></IconButton>
          </div>
          {#if at === expanded}<RuleFields {table} {draft} onChange={(changes) => change(draft, changes)} />{/if}
        </li>
      {/each}
    </ol>
    <div>
      <Button variant="ghost" data-add data-testid="rule-add" onclick={() => expand(drafts.push(newDraft(drafts)) - 1)}>
        <Plus />{t('add')}
      </Button>
    </div>
  </form>
</ConfirmDialog>

<style>
  form,
  ol {
    grid-template-columns: minmax(0, 1fr);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
  }
  .head {
    display: flex;
    padding: var(--space-1);
  }
  .head button {
    flex: 1;
    min-width: 0;
    padding: 0 var(--space-2);
  }
</style>
