/** The lazily loaded text editor and its toolbar, for notes and for the body of a record. */
import { chunk } from '../../../ui/lazy-import.ts';

export const noteBar = chunk(() => import('./NoteBar.svelte'));
export const textEditor = chunk(async () => {
  const [{ TextEditor }, { notePage, carrying }, { othersTyping }, { noteTags }, { PassageMarks }] = await Promise.all([
    import('./codemirror.ts'),
    import('../../../content/notes/page.ts'),
    import('../remote/remote-typing.ts'),
    import('../../../content/tags/note-tags.ts'),
    import('../../../content/comments/passage-marks.ts'),
  ]);
  return { TextEditor, notePage, othersTyping, noteTags, carrying, PassageMarks };
});
