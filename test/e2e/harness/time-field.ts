/** Formats a time for `fill()` on a `datetime-local` field, which accepts only the shortest form. */
export function timeFieldValue(ms: number): string {
  return new Date(ms).toLocaleString('sv-SE').replace(' ', 'T').replace(/:00$/, '');
}
