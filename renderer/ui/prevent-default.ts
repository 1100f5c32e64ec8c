/** An event handler that cancels the browser's own action, such as loading a page on submit, and calls `run`. */
export function preventDefault(run: () => unknown): (event: Event) => void {
  return (event) => {
    event.preventDefault();
    run();
  };
}
