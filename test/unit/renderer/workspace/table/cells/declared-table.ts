/** Opens an editable table with declared columns, over a fake member that counts each write id once. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import type { ColumnSpec, Params, PatchResult } from '../../../../../../main/contract/index.ts';
import { withField } from '../../../../../../main/shared/fields/record.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { NO_JOBS, tablePorts } from '../table-ports.ts';
import { undoableEditing } from '../saving/undo-last.ts';

const { RecordTable } = await import('../../../../../../renderer/workspace/table/record-table.svelte.ts');
const { CellSelection } = await import('../../../../../../renderer/workspace/table/saving/cell-selection.svelte.ts');

export async function declaredTable(
  specs: readonly Omit<ColumnSpec, 'label'>[],
  records: Readonly<Record<string, object>>,
) {
  const texts = new Map(Object.entries(records).map(([key, record]) => [key, JSON.stringify(record)]));
  const stored = (key: string) => JSON.parse(texts.get(key) ?? '{}') as Record<string, unknown>;
  const set = (key: string, field: string, to: string | undefined): void =>
    void texts.set(key, withField(texts.get(key) ?? '{}', field, to));
  const writeIds = new Set<string | undefined>();
  const member = {
    /** Thrown before a patch is applied. */
    refusal: undefined as Error | undefined,
    /** The context on which each typed value was based. A patch answers with the record's text as its context. */
    contexts: [] as string[],
    /** Awaited after a patch is applied. */
    answer: (): Promise<void> => Promise.resolve(),
  };
  const patch = async ({ key, fields, add = [], writeId, seen }: Params<'patch'>): Promise<PatchResult> => {
    if (member.refusal !== undefined) throw member.refusal;
    if (seen !== undefined) member.contexts.push(seen.context);
    for (const { field, to } of fields) set(key, field, to ?? undefined);
    for (const { field, amount } of writeIds.has(writeId) ? [] : add)
      set(key, field, String(Number(stored(key)[field] ?? 0) + Number(amount)));
    writeIds.add(writeId);
    const text = texts.get(key) ?? null;
    await member.answer();
    return { applied: [...fields, ...add].map(({ field }) => field), text, context: text ?? '' };
  };
  const rows = ({ only = [...texts.keys()] }: Params<'rows'>) =>
    Promise.resolve({
      rows: only.map((key) => ({ key, text: texts.get(key) ?? '', context: '', siblings: 1 })),
      others: 0,
    });
  const columns = specs.map((spec) => ({ ...spec, label: spec.field }));
  const table = new RecordTable(tablePorts(rows, { columns }), 'b');
  await soon(async () => assert.deepEqual([table.loading, table.schema.isLoaded], [false, true]));
  const mark = new CellSelection(table);
  const notices: string[] = [];
  const newEditing = () =>
    undoableEditing(table, mark, { patch, jobs: NO_JOBS, onNotice: ({ text }) => notices.push(text) });
  const editing = newEditing();
  const settled = (one = editing): Promise<void> => soon(async () => assert.ok(one.isSettled));
  mark.set(0, 1);
  return { table, mark, editing, newEditing, member, notices, stored, set, settled };
}
