<script lang="ts">
  /** A read-only item that a teammate is adding and has not saved yet. */
  import PeopleHere from '../../../ui/people/PeopleHere.svelte';
  import { colorOf } from '../../../ui/people/hue.ts';
  import type { ChecklistItem } from '../../../content/forms/checklist.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Form } from './form.svelte.ts';

  interface Props {
    form: Form;
    item: ChecklistItem;
  }
  let { form, item }: Props = $props();
  const app = getApp();
  const people = $derived(app.othersAmong(form.marks.items.get(item.key)?.here ?? []));
</script>

<li style:--ink={people[0] === undefined ? undefined : colorOf(people[0])} data-testid="their-item">
  <span class="item-people"><PeopleHere names={people} /></span>
  <span class={['box', { done: item.done }]} aria-hidden="true"></span>
  <span class="text theirs">{visibleText(item.text)}</span>
</li>

<style>
  /** The same size as an item row, so that nothing shifts when the item is saved. */
  li {
    position: relative;
    display: flex;
    align-items: flex-start;
    gap: 0.625rem;
    padding: var(--space-2) var(--space-2) var(--space-2) 1.875rem;
  }
  .box {
    flex: none;
    width: 1.125rem;
    height: 1.125rem;
    margin-top: 0.0625rem;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-s);
  }
  .done {
    background: var(--line-strong);
  }
  .text {
    flex: 1;
    min-width: 0;
    line-height: 1.45;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
