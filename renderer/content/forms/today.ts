/**
 * The local date in ISO 8601, such as `2026-11-20`.
 * @param later The number of days to add.
 */
export function today(later = 0): string {
  const now = new Date();
  const day = new Date(now.getFullYear(), now.getMonth(), now.getDate() + later);
  const two = (count: number): string => String(count).padStart(2, '0');
  return `${day.getFullYear()}-${two(day.getMonth() + 1)}-${two(day.getDate())}`;
}
