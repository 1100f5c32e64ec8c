/** The palette's commands for views. */
import { visible } from '../../../../main/shared/visible.ts';
import type { Action } from '../../../context/actions.svelte.ts';
import { LAYOUTS } from './layouts.ts';
import { t } from './messages.ts';
import type { TableViews } from './table-views.svelte.ts';

export function viewActions(views: TableViews): readonly Action[] {
  const action = (id: string, label: string, can: () => boolean, run: () => unknown): Action => ({
    id: `view:${id}`,
    label,
    detail: t('view'),
    can,
    run: () => void run(),
  });
  const writing = (...args: Parameters<typeof action>): Action => ({ ...action(...args), needs: 'editor' });
  const isOpen = (): boolean => views.open !== undefined;
  const showAction = (id: string | null, name: string): Action =>
    action(
      `show:${id}`,
      t('openView', { name }),
      () => (views.open?.id ?? null) !== id,
      () => views.show(id),
    );
  return [
    showAction(null, t('all')),
    ...views.all.map(({ id, name }) => showAction(id, visible(name))),
    ...LAYOUTS.map((layout) =>
      action(
        layout,
        t('showAs', { layout }),
        () => views.layout !== layout,
        () => views.setLayout(layout),
      ),
    ),
    writing(
      'new',
      t('saveAsView'),
      () => true,
      () => (views.naming = 'new'),
    ),
    writing(
      'save',
      t('saveView'),
      () => isOpen() && views.isChanged,
      () => views.save(),
    ),
    action(
      'reset',
      t('resetView'),
      () => views.isChanged,
      () => views.reset(),
    ),
    writing(
      'colours',
      t('colourRows'),
      () => true,
      () => (views.areColoursOpen = true),
    ),
    writing('rename', t('renameView'), isOpen, () => (views.naming = 'rename')),
    writing('duplicate', t('duplicateView'), isOpen, () => views.duplicate()),
    writing('delete', t('deleteView'), isOpen, () => views.remove()),
    action(
      'options',
      t('optionsCommand'),
      () => true,
      () => (views.areOptionsOpen = true),
    ),
  ];
}
