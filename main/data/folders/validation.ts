import * as v from 'valibot';
import { BUCKET_BYTES_MAX } from '../../../p2p/bounds.ts';
import { isInternalBucket } from '../../../p2p/index.ts';
import { isTitle, titleError } from '../../base/formats/names.ts';

/** A title is also a valid bucket name, because a new folder is named after it. */
export const folderTitleSchema = v.pipe(
  v.string(),
  v.normalize('NFC'),
  v.check((title) => title.trim() !== '' && isTitle(title, BUCKET_BYTES_MAX), titleError(BUCKET_BYTES_MAX)),
  v.check((title) => !isInternalBucket(title), 'this title is reserved for Ringleaf itself'),
);
