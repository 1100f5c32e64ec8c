<script lang="ts">
  /** Connects the undo stack to its keys, the desktop's Edit menu, the palette and the jobs that this window starts. */
  import { isTracked, undoCommandOf, type Direction } from '../../ui/keyboard/undo-command.ts';
  import { getApp } from '../app.svelte.ts';
  import { FINAL_CALLS } from './final-calls.ts';
  import { t } from './messages.ts';
  import { jobStartedBy } from './own-jobs.ts';

  type TextField = HTMLInputElement | HTMLTextAreaElement;

  /** A dialog or menu hides what an undo would change. The status panel lists it instead. */
  const COVERING =
    ':is([role="dialog"], [role="alertdialog"], [role="menu"]):not([data-state="closed"], .status-panel)';

  const app = getApp();
  /** The value of each field before the user first typed in it. */
  const untyped = new WeakMap<TextField, string>();
  const teamId = $derived(app.status?.team?.teamId);

  $effect(() => (teamId === undefined ? undefined : () => app.undo.clear()));

  $effect(() =>
    app.client.onAnswer((answer) => {
      const kind = FINAL_CALLS[answer.call];
      if (kind !== undefined) app.undo.pushFinal(kind);
      const job = jobStartedBy(answer);
      if (job === undefined) return;
      app.moves.jobs.own.add(job.id);
      if (job.needsStep) app.moves.pushJob(job.id);
    }),
  );

  $effect(() =>
    app.actions.offer([
      {
        id: 'undo-job',
        needs: 'editor',
        get label() {
          return t('undoStep', { label: app.undo.last?.label ?? '' });
        },
        detail: t('lastChange'),
        can: () => app.undo.last !== undefined && app.undo.last.isFinal !== true,
        run: () => void app.undo.undoLast(),
      },
    ]),
  );

  function isTextField(target: EventTarget | null): target is TextField {
    return (
      target instanceof HTMLTextAreaElement ||
      (target instanceof HTMLInputElement && !['checkbox', 'radio'].includes(target.type))
    );
  }

  /** A cell's editor always keeps the key, because it may have opened with a typed letter. */
  function hasOwnUndo(target: EventTarget | null, command: Direction): boolean {
    if (!isTextField(target) || isTracked(target)) return false;
    if (command === 'redo' && untyped.has(target)) return true;
    return target.closest('[role="gridcell"]') !== null || (untyped.get(target) ?? target.value) !== target.value;
  }

  function onUndo(event: KeyboardEvent | InputEvent): void {
    const command = undoCommandOf(event);
    if (command === undefined || event.defaultPrevented || hasOwnUndo(event.target, command)) return;
    if (teamId === undefined || app.isReader || document.querySelector(COVERING) !== null) return;
    event.preventDefault();
    // A held key must not run on from a text's history into moves and deletions.
    if ('repeat' in event && event.repeat) return;
    if (command === 'redo') return void app.undo.redoLast();
    // An open merge has its own history of choices.
    const inMerge = app.actions.available.find(({ id }) => id === 'merge-undo');
    if (inMerge === undefined) void app.undo.undoLast();
    else inMerge.run();
  }

  function onbeforeinput(event: InputEvent): void {
    const { target } = event;
    // `undoFromMenu` sends an untrusted event. A trusted one is the browser's own undo of some text.
    if (!event.isTrusted || (isTextField(target) && isTracked(target))) onUndo(event);
    else if (isTextField(target) && !untyped.has(target)) untyped.set(target, target.value);
    else if (undoCommandOf(event) !== undefined && target instanceof HTMLElement && target.isContentEditable)
      event.preventDefault();
  }
</script>

<svelte:window onkeydown={onUndo} {onbeforeinput} />
