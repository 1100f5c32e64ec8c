/**
 * The columns and views of the ready tables, in the current language. The window and the demo create their tables from
 * them. As in a column that people add, the field is the label.
 */
import type { ColourRule, ColumnSpec, SavedView, TableSchema } from '../../contract/index.ts';
import { quoteText } from '../formula/tokens.ts';
import { bracketName } from '../formula/bracket-name.ts';
import { ALL_VIEW } from '../table/colour-rules.ts';
import { comparisonFormula, pastFormula, soonFormula } from '../table/colour-formulas.ts';
import { t } from './messages.ts';

export interface StockOptions {
  readonly currency: string;
  /** The bucket that the column Supplier links to. */
  readonly suppliers: string;
}

/** The tables that need no options. */
export function readyTable(choice: 'table' | 'tasks' | 'service' | 'contacts'): TableSchema {
  return { table: emptyTable, tasks: tasksTable, service: serviceTable, contacts: contactsTable }[choice]();
}

export function stockTable({ currency, suppliers }: StockOptions): TableSchema {
  const count = bracketName(t('inStock'));
  const colours: ColourRule[] = [
    { name: t('expired'), colour: 'red', formula: pastFormula(t('expires')) },
    { name: t('low'), colour: 'amber', formula: comparisonFormula(t('inStock'), '<', t('minimum')) },
  ];
  return {
    columns: [
      column(t('inStock'), 'count'),
      column(t('minimum'), 'number', { summary: 'none' }),
      column(t('price'), 'money', { currency, summary: 'none' }),
      column(t('value'), 'formula', { formula: `${bracketName(t('price'))} * ${count}` }),
      column(t('supplier'), 'link', { folder: suppliers }),
      column(t('expires'), 'date'),
      column(t('reorder'), 'formula', { hidden: true, formula: `${count} < ${bracketName(t('minimum'))}` }),
    ],
    views: [
      {
        id: 'below-minimum',
        name: t('belowMinimum'),
        layout: 'table',
        filters: [{ field: t('reorder'), kind: 'values', values: ['true'] }],
        colours,
      },
      allView(colours),
    ],
  };
}

/** @param stock The bucket of the `stockTable` that links to this table. */
export function suppliersTable(stock: string): TableSchema {
  const items = bracketName(stock) + bracketName(t('supplier'));
  return {
    columns: [
      ...[t('contactPerson'), t('phone'), t('email')].map((label) => column(label, 'text')),
      column(t('items'), 'formula', { formula: `COUNT(${items})` }),
      column(t('stockValue'), 'formula', { formula: `SUM(${items}.${bracketName(t('value'))})` }),
    ],
    views: [],
  };
}

/** A declared column makes a folder a table on every device. */
function emptyTable(): TableSchema {
  return { columns: [column(t('remarks'), 'text')], views: [] };
}

function tasksTable(): TableSchema {
  const isOpen = `${bracketName(t('status'))} <> ${quoteText(t('done'))}`;
  const colours: ColourRule[] = [
    { name: t('overdue'), colour: 'red', formula: `AND(${pastFormula(t('due'))}, ${isOpen})` },
  ];
  return {
    columns: [
      column(t('status'), 'choice', { choices: [t('toDo'), t('doing'), t('done')], default: { value: t('toDo') } }),
      column(t('responsible'), 'person', { default: { dynamic: 'me' } }),
      column(t('due'), 'date', {
        reminder: { person: t('responsible'), when: { field: t('status'), values: [t('done')], not: true } },
        onDone: [{ field: t('status'), value: t('done') }],
      }),
    ],
    views: [
      { id: 'board', name: t('board'), layout: 'board', by: t('status'), rowOrder: 'manual', colours },
      allView(colours),
    ],
  };
}

function serviceTable(): TableSchema {
  const colours: ColourRule[] = [
    { name: t('overdue'), colour: 'red', formula: pastFormula(t('nextService')) },
    { name: t('dueSoon'), colour: 'amber', formula: soonFormula(t('nextService'), 7) },
  ];
  return {
    columns: [
      column(t('nextService'), 'date', {
        reminder: {
          person: t('responsible'),
          daysBefore: 7,
          repeat: { every: 12, unit: 'month', field: t('interval') },
          fromDone: true,
        },
        onDone: [{ field: t('lastService'), dynamic: 'today' }],
      }),
      column(t('interval'), 'number', { default: { value: 12 }, summary: 'none' }),
      column(t('lastService'), 'date'),
      column(t('responsible'), 'person'),
      column(t('location'), 'text'),
    ],
    views: [
      { id: 'calendar', name: t('calendar'), layout: 'calendar', by: t('nextService'), colours },
      allView(colours),
    ],
  };
}

/** @param resources The rooms, machines or other things that people book. */
export function bookingsTable(resources: readonly string[]): TableSchema {
  return {
    columns: [
      column(t('purpose'), 'text', { role: 'title' }),
      column(t('resource'), 'choice', { choices: resources }),
      column(t('start'), 'date'),
      column(t('end'), 'date'),
      column(t('bookedBy'), 'person', { default: { dynamic: 'me' } }),
    ],
    views: [
      {
        id: 'calendar',
        name: t('calendar'),
        layout: 'calendar',
        by: t('start'),
        until: t('end'),
        resource: t('resource'),
        period: 'week',
      },
    ],
  };
}

function contactsTable(): TableSchema {
  const labels = [t('company'), t('phone'), t('email'), t('address')];
  return { columns: labels.map((label) => column(label, 'text')), views: [] };
}

function allView(colours: readonly ColourRule[]): SavedView {
  return { id: ALL_VIEW, name: t('all'), layout: 'table', colours };
}

function column(label: string, kind: ColumnSpec['kind'], options: Partial<ColumnSpec> = {}): ColumnSpec {
  return { field: label, label, kind, ...options };
}
