<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { languageOf } from '../../../../main/shared/content-type.ts';
  import type { Attach } from '../../../content/notes/attaching.ts';
  import { passageLinkOf } from '../../../content/comments/passage-link.svelte.ts';
  import type { PassageMarks } from '../../../content/comments/passage-marks.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { attachOrQueue } from '../../../content/files/attach.ts';
  import { followLink, notesFor } from '../../../content/notes/links.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import type { Entry } from '../entry/entry.svelte.ts';
  import { putLate } from '../../../content/notes/late-link.ts';
  import type { LiveTyping } from '../remote/live-typing.svelte.ts';
  import type { NoteView } from '../../../content/notes/note-view.svelte.ts';
  import type { Pictures } from '../../../content/files/picture-store.ts';
  import { storedOffset, shownOffset } from '../../../content/text/line-endings.ts';
  import { leavePage } from '../leave-page.ts';
  import { textEditor } from './text-chunks.ts';
  import type { TextEditor, TextEditorState, UndoResult } from './codemirror.ts';
  import type { RemoteTyping } from '../remote/remote-typing.ts';
  import { getUploads } from '../../../content/files/uploads.svelte.ts';
  import { getTypedAhead } from './typed-ahead.ts';
  import type { BodyText } from '../page/body-text.svelte.ts';
  import TitleField from '../title/TitleField.svelte';
  import { t } from '../messages.ts';
  import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';

  interface Props {
    entry: Entry;
    live: LiveTyping;
    /** Edits a record's body instead of the entry's whole text. */
    body?: BodyText;
    /** Receives the text that was typed before the editor loaded. */
    takesTyping?: boolean;
    note: NoteView;
    pictures: Pictures;
    focus: boolean;
    /** The offset of a JSON syntax error. */
    faultAt?: number | null;
    onTyped?: () => void;
    onReady?: (editor: TextEditor) => void;
  }
  let {
    entry,
    live,
    body,
    takesTyping = true,
    note,
    pictures,
    focus,
    faultAt = null,
    onTyped,
    onReady,
  }: Props = $props();

  const app = getApp();
  const typedAhead = getTypedAhead();
  const uploads = getUploads();
  const { edited, shared, client } = untrack(() => ({
    edited: body ?? entry,
    shared: body ?? live,
    client: body?.client ?? app.client,
  }));
  onDestroy(() => (live.cursor = null));
  /** A function, because an upload can end after the text has closed. */
  const home = () => ({ bucket: entry.bucket, key: entry.key });
  let editor = $state.raw<TextEditor | null>(null);

  /** Scrolls to the match when the key was opened from a search result. */
  $effect(() => {
    const { searchTarget: sought } = app.overlays;
    if (editor === null || sought?.name.bucket !== entry.bucket || sought.name.key !== entry.key) return;
    app.overlays.searchTarget = null;
    void tick().then(() => editor?.reveal(sought.words));
  });

  /** Scrolls to the heading or block when the key was opened from a link. */
  $effect(() => {
    const { linkTarget: target } = app.overlays;
    if (editor === null || target?.bucket !== entry.bucket || target.key !== entry.key) return;
    app.overlays.linkTarget = null;
    void tick().then(() => {
      if (editor?.revealSection(target.fragment) === false)
        notify('info', t('sectionMissing', { name: visible(target.fragment) }));
    });
  });

  /** Ctrl+F searches the open text, wherever the focus is. Beside a table, a body is searched only from its page. */
  function onkeydown(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey || shortcutKey(event) !== 'f') return;
    if (event.defaultPrevented || editor === null || app.layers.wasCovered(event)) return;
    if (body !== undefined && document.activeElement?.closest('[data-testid="editor"]') === null) return;
    event.preventDefault();
    editor.find();
  }

  $effect(() =>
    app.actions.offer([
      {
        id: 'find-in-text',
        label: t(app.isReader ? 'findInText' : 'findAndReplace'),
        detail: t('commandGroup'),
        can: () => editor !== null,
        run: () => editor?.find(),
      },
    ]),
  );

  function turned(at: number | undefined): UndoResult | undefined {
    return at === undefined ? undefined : { text: edited.text, at };
  }

  const notLinked = (): string => t('attachmentNotLinked', { key: visibleTitle(entry.key) });
  const attach: Attach = {
    upload: (file) => attachOrQueue({ client: app.client, uploads, notify }, home(), file),
    putLate: (left, markdown) =>
      void app.pendingUploads.track(putLate(client, home(), left, markdown)).then(
        (isThere) => (isThere ? app.undo.pushFinal('attachment') : notify('info', notLinked())),
        (error: unknown) => notify('error', `${notLinked()} ${displayMessageOf(error)}`),
      ),
  };

  /** Mounts CodeMirror, which manages its own DOM and is loaded lazily. */
  const codemirror: Attachment<HTMLElement> = (parent) => {
    let page = $state.raw<TextEditorState['page']>(null);
    let gone = false;
    let others = $state.raw<RemoteTyping | null>(null);
    const link = untrack(() => passageLinkOf(entry));
    let passages = $state.raw<PassageMarks | null>(null);
    const begin = ({
      TextEditor: Editor,
      notePage,
      othersTyping,
      noteTags,
      carrying,
      PassageMarks: Marks,
    }: Awaited<ReturnType<typeof textEditor>>): void => {
      if (gone) return;
      const carried = carrying({
        client: app.client,
        home,
        teamId: () => app.status?.team?.teamId,
        attach,
        uploads: app.pendingUploads,
      });
      page = notePage({
        onFormats: (formats) => (note.formats = formats),
        onFollow: (target) => void followLink(app, target, entry),
        picture: (target, words) => pictures.element(target, words),
        pictures,
        isForeign: carried.isForeign,
        note: entry,
        people: () => app.people.names,
        notesFor: (typed) => notesFor(app, typed, entry),
        attach,
        tell: (words) => notify('info', words),
      });
      const onTag = (tag: string): void => app.router.go({ screen: 'tags', tag });
      const allTags = async () => ({ ...(await app.client.tags({})), buckets: app.buckets });
      page = [page, noteTags({ allTags, onTag })];
      others = othersTyping((at) => (shared.cursor = at === null ? null : storedOffset(edited.text, at)));
      passages = new Marks(link);
      editor = new Editor({
        parent,
        id: () => JSON.stringify([entry.bucket, entry.key, edited !== entry]),
        isBody: edited !== entry,
        label: t('textOf', { key: visibleTitle(entry.key) }),
        onEdit: (changes, typing) => {
          onTyped?.();
          edited.edit(changes, 'source', typing);
        },
        onUndo: () => turned(edited.undo()),
        onRedo: () => turned(edited.redo()),
        onSave: () => void entry.save(),
        remoteTyping: others.extension,
        passages: passages.extension,
        markdown: carried.extension,
        onLeave: () => leavePage(app, entry),
      });
      onReady?.(editor);
      const ahead = takesTyping ? typedAhead.take(entry) : null;
      if (focus || ahead !== null) editor.focus();
      if (ahead !== null) void tick().then(() => editor?.type(ahead));
    };
    const code = textEditor();
    if (code instanceof Promise) void code.then(begin);
    else untrack(() => begin(code));
    $effect(() => {
      const language = languageOf(edited.contentType);
      const shownPage = language === 'markdown' && (note.isPage || body !== undefined) ? page : null;
      editor?.show(
        { text: edited.text, language, readOnly: edited.readOnly, isViewer: app.isReader, page: shownPage },
        shared.remoteEdit,
      );
    });
    $effect(() => passages?.show(link.quotes));
    $effect(() => passages?.activate(link.activeId));
    $effect(() => editor?.markError(faultAt));
    $effect(() => {
      if (body === undefined && entry.conflictMarkup !== null) editor?.markConflict(entry.conflictMarkup.extension);
    });
    $effect(() =>
      others?.show(
        shared.marks.map((mark) => ({
          ...mark,
          from: shownOffset(edited.text, mark.from),
          to: shownOffset(edited.text, mark.to),
          name: writerShort(app.writerOf(mark.member)),
        })),
      ),
    );
    return () => {
      gone = true;
      editor?.destroy();
      editor = null;
    };
  };
</script>

<svelte:window {onkeydown} />

<div class={['text', { whole: body === undefined }]} {@attach codemirror}>
  {#if body === undefined}
    <div class="heading" {@attach (heading) => editor?.setHeading(heading)}>
      {#if languageOf(entry.contentType) === 'markdown'}
        <div class="note-heading"><TitleField {entry} /></div>
      {/if}
    </div>
  {/if}
</div>

<style>
  .whole {
    flex: 1;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  .text :global(.cm-content:focus-visible) {
    box-shadow: none;
  }
  /* The heading spans the line numbers and the text. CodeMirror declares its flex layout as important. */
  .whole :global(.cm-editor > .cm-scroller) {
    display: grid !important;
    grid-template: max-content minmax(max-content, 1fr) / auto minmax(0, 1fr);
    padding-top: 0;
  }
  .whole :global(.cm-content) {
    grid-column: 2;
  }
  .heading {
    grid-column: 1 / -1;
    min-height: var(--space-3);
  }
  /* A text that cannot be edited has no cursor to show the focus. */
  .whole:has(:global(.cm-content[contenteditable='false']:focus-visible)) {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
</style>
