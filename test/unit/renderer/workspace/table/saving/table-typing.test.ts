/** Two tables of one folder show each other's typing. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ApiEvent, Params, TypingWindow } from '../../../../../../main/contract/index.ts';
import type { TypingPorts } from '../../../../../../renderer/content/text/typing-channel.svelte.ts';
import { withField } from '../../../../../../main/shared/fields/record.ts';
import { toTableRow, type TableRow } from '../../../../../../main/shared/table/rows.ts';

const { TableTyping } = await import('../../../../../../renderer/workspace/table/saving/table-typing.svelte.ts');

const LONG_MS = 5_000;

/** A fake member that broadcasts typing synchronously. */
class Room {
  readonly #windows = new Map<string, TypingWindow>();
  readonly #handlers = new Set<(event: ApiEvent) => void>();

  portsOf(member: string): TypingPorts {
    const sayTyping = ({ key, window, unsaved, bucket }: Params<'sayTyping'>): Promise<readonly TypingWindow[]> => {
      const id = `${key} ${window}`;
      if (unsaved === null) this.#windows.delete(id);
      else this.#windows.set(id, { key, member, window, unsaved });
      for (const handler of this.#handlers) handler({ type: 'typing', bucket, key, member, window, unsaved });
      return Promise.resolve([...this.#windows.values()].filter((one) => one.window !== window));
    };
    const onEvent = (handler: (event: ApiEvent) => void) => {
      this.#handlers.add(handler);
      return () => this.#handlers.delete(handler);
    };
    return {
      client: { sayTyping },
      onEvent,
      onReconnect: () => () => undefined,
      status: { memberId: member },
    } as unknown as TypingPorts;
  }
}

const recordOf = (text: string): TableRow =>
  toTableRow({ key: 'room', text, context: '', siblings: 1 }) ?? assert.fail();
const typed = (row: TableRow, column: string, written: string) => ({
  row,
  column,
  text: withField(row.text ?? '', column, written),
});

async function setUp(context: TestContext) {
  context.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  const room = new Room();
  const [anna, ben] = [new TableTyping(room.portsOf('anna'), 'desk'), new TableTyping(room.portsOf('ben'), 'desk')];
  for (let turn = 0; turn < 4; turn += 1) await Promise.resolve();
  return { anna, ben };
}

test('a table shows a cell that somebody else types in', async (context) => {
  const { anna, ben } = await setUp(context);
  const row = recordOf('{"name":"North","seats":4}');
  ben.update(typed(row, 'seats', '40'));
  context.mock.timers.tick(100);
  const mark = anna.marksIn(row).fields.get('seats');
  assert.deepEqual([mark?.field?.written, mark?.here], ['40', ['ben']]);
  assert.equal(ben.marksIn(row).fields.size, 0, 'local typing must not be marked');
  ben.leave(() => row.text);
  assert.equal(anna.marksIn(row).fields.size, 0, 'an unchanged cell must not be marked');
  anna.close();
  ben.close();
});

test('a committed cell shows its value until its save arrives', async (context) => {
  const { anna, ben } = await setUp(context);
  const row = recordOf('{"name":"North","seats":4}');
  const first = typed(row, 'seats', '40');
  ben.update(first);
  ben.leave(() => first.text);
  const mark = anna.marksIn(row).fields.get('seats');
  assert.deepEqual([mark?.field?.written, mark?.here], ['40', []]);
  // Ben edits the next cell of the row before Anna has read his save.
  const saved = recordOf(first.text);
  ben.update(typed(saved, 'name', '"South"'));
  context.mock.timers.tick(100);
  const fields = [...anna.marksIn(row).fields].map(([name, { field }]) => [name, field?.written]);
  assert.deepEqual(fields, [
    ['name', '"South"'],
    ['seats', '40'],
  ]);
  assert.deepEqual([...anna.marksIn(saved).fields.keys()], ['name']);
  ben.leave(() => saved.text);
  context.mock.timers.tick(LONG_MS);
  assert.equal(anna.marksIn(row).fields.size, 0);
  anna.close();
  ben.close();
});
