import type { KeyName } from '../../../main/contract/index.ts';

/** The key in the editor, with its unsaved text. */
export interface OpenKey extends KeyName {
  readonly text: string;
  readonly contentType: string;
  readonly binary: boolean;
}
