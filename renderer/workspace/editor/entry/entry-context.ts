import type { KeyName, ReadResult } from '../../../../main/contract/index.ts';
import type { App } from '../../../context/app.svelte.ts';
import type { KeyText } from './key-text.svelte.ts';

/**
 * The state that `Entry` shares with its parts. Parts hold each other as `Readonly`, so only methods can change their
 * state.
 */
export interface EntryContext {
  readonly app: App;
  readonly text: Readonly<KeyText>;
  /** Changes when someone else renames the key. */
  readonly name: () => KeyName;
  readonly isClosed: () => boolean;
  /** Reads the key again and applies what others have saved. */
  readonly refresh: () => Promise<void>;
  /** Merges a newer version into the text. @returns false if the two conflict. */
  readonly merge: (read: ReadResult) => boolean;
}
