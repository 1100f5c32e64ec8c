import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('noteClipboard', {
  pasting: 'Pasting…',
  picturesLoading: 'Some pictures are still loading. To paste them into another app, copy again in a moment.',
  picturesLinked: `{ $count ->
    [one] One picture stays on its web page, with a link in the note.
   *[other] { $count } pictures stay on their web page, with links in the note.
  }`,
  picturesMissing: `{ $count ->
    [one] One picture did not come along with the text.
   *[other] { $count } pictures did not come along with the text.
  }`,
  copyPictureAlone: `{ $count ->
    [one] To keep it here, copy the picture by itself.
   *[other] To keep one here, copy the picture by itself.
  }`,
});
