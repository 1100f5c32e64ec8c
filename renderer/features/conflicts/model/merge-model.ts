/** The shared merge model, with author details and with field names that are safe to display. */
import type { ReadResult } from '../../../../main/contract/index.ts';
import { modelOf, type MergeModel as Model } from '../../../../main/shared/merge/merge-model.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { mergeInput, type Column } from './siblings.ts';

export type MergeModel = Model<Column>;

export function mergeModel(read: Pick<ReadResult, 'siblings' | 'base'>): MergeModel {
  return modelOf(mergeInput(read), visible);
}
