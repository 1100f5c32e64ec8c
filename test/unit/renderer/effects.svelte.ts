/** Runs a function as a Svelte effect and returns a function that stops it. */
export function watch(read: () => void): () => void {
  return $effect.root(() => {
    $effect(read);
  });
}
