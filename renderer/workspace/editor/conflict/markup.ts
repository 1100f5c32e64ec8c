/** The interface between a conflict and the editors that draw it. */
import type { Extension } from '@codemirror/state';
import type { Attachment } from 'svelte/attachments';
import type { ChecklistItem } from '../../../content/forms/checklist.ts';

/** The state that a `ConflictMark` draws. */
export interface MarkParts {
  /** The id of the decision. */
  readonly id: string;
  /** Lines to draw, and the lines that they replace. */
  readonly lines?: { readonly text: string; readonly against: string; readonly isMarkdown: boolean };
  /** The button stands in another part of the same mark. */
  readonly hidesButton?: boolean;
}

/** Lets the text editor and the checklist show a conflict without importing the merge code. */
export interface ConflictMarkup {
  readonly extension: Extension;
  /** The ids of the marks by the key of the item above them; `null` is the top of the list. */
  marksBelow(items: readonly ChecklistItem[]): ReadonlyMap<string | null, readonly string[]>;
  draw(parts: MarkParts): Attachment;
}
