/**
 * Converts the drafts that earlier releases left in the window's storage. A draft is converted when it is read, because
 * an encrypted one is readable only once its team's key has arrived. The caller validates the result.
 */

type Fields = Readonly<Record<string, unknown>>;

const EMPTY_MERGE_FIELDS = { unplaced: [], taken: [], labels: [], versions: [], original: '', passages: [] };

/** The first text drafts lack `savedType`. With the draft's own type as the base, a type that others chose wins. */
export function migrateTextDraft(json: unknown): unknown {
  return isFields(json) ? { savedType: json['contentType'], ...json } : json;
}

/** Version 1 has no `version`, and version 2 lacks only some kinds of choice. Both become version 3. */
export function migrateMergeDraft(json: unknown): unknown {
  if (!isFields(json) || (json['version'] !== undefined && json['version'] !== 2)) return json;
  const { choices, past } = json;
  return {
    ...EMPTY_MERGE_FIELDS,
    ...json,
    version: 3,
    choices: migrateChoices(choices),
    past: Array.isArray(past) ? past.map(migrateChoices) : past,
  };
}

/** Version 1 could remove a field's value. An empty value is typed instead. */
function migrateChoices(entries: unknown): unknown {
  if (!Array.isArray(entries)) return entries;
  return entries.map((entry: unknown) => {
    const [id, choice] = Array.isArray(entry) ? (entry as readonly unknown[]) : [];
    return isFields(choice) && choice['take'] === 'absent' ? [id, { take: 'edit', text: '' }] : entry;
  });
}

function isFields(json: unknown): json is Fields {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}
