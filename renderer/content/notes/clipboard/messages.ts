import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('noteClipboard', {
  pasting: 'Pasting…',
  picturesLoading: 'Some images are still loading. To paste them into another app, copy again in a moment.',
  picturesLinked: `{ $count ->
    [one] 1 web image was pasted as a link.
   *[other] { $count } web images were pasted as links.
  }`,
  picturesMissing: `{ $count ->
    [one] Couldn’t paste 1 image.
   *[other] Couldn’t paste { $count } images.
  }`,
  copyPictureAlone: `{ $count ->
    [one] To add the image, copy and paste it separately.
   *[other] To add the images, copy and paste them one at a time.
  }`,
});
