/** Runs again whenever what it reads is another, as an effect of a view does. @returns what ends it. */
export function watch(read: () => void): () => void {
  return $effect.root(() => {
    $effect(read);
  });
}
