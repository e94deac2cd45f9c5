import { useLayoutEffect, useState } from "preact/hooks";

/**
 * In the search field, Down enters the list, and Enter opens its first result. A fast typist
 * presses them before the results have arrived, so they wait for those of the typed words.
 *
 * @param {{ current: HTMLElement | null }} list
 * @param {string | undefined} words
 * @param {import("../core/query.js").Result<unknown>} shown the answer that the list shows
 */
export function useSearchKeys(list, words, shown) {
  const [pressed, setPressed] = useState("");
  const upToDate = shown.asked?.q === words;
  useLayoutEffect(() => {
    if (!pressed || !upToDate) return;
    setPressed("");
    const first = list.current?.querySelector(".row");
    if (!(first instanceof HTMLElement)) return;
    first.focus();
    if (pressed === "Enter" && words) first.click();
  }, [pressed, upToDate]);
  return {
    /** @param {KeyboardEvent} event */
    onKeyDown(event) {
      // An input method for Chinese uses both keys to choose a character.
      if (event.isComposing) return;
      const moves = event.key === "ArrowDown" || event.key === "Enter";
      if (moves) event.preventDefault();
      setPressed(moves ? event.key : "");
    },
    onBlur: () => setPressed(""),
  };
}
