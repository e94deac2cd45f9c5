import { h } from "preact";
import { useState } from "preact/hooks";
import { asApiError, request } from "../core/api.js";
import { t } from "../core/language.js";
import { showNode } from "../lessons/markup.js";
import { CommandLine } from "../ui/commands.js";
import { Notice } from "../ui/states.js";

/**
 * The hint that this tab has `asked` for takes the focus. So it scrolls into view and is read
 * aloud, and a second Enter doesn't reveal the next one.
 *
 * @param {{ task: Api.Challenge, readOnly: boolean, asked: number,
 *   onRevealed: (number: number) => void }} props
 */
export function Hints({ task: { hints, hintCount, solution }, readOnly, asked, onRevealed }) {
  const shown = hints.map((hint, at) =>
    h(
      "li",
      { class: "lesson hint", tabIndex: -1, ref: at + 1 === asked ? takeFocus : undefined },
      h("h3", null, t("challenge.hint", { number: at + 1 })),
      hint.map((node) => showNode(node)),
    ),
  );
  const next = readOnly
    ? t("challenge.readOnly")
    : h(Reveal, { number: hints.length + 1, count: hintCount, onRevealed });
  return h(
    "section",
    { class: "panel hints" },
    h("header", null, h("h2", null, t("challenge.hints"))),
    h("ol", null, shown),
    h(
      "footer",
      null,
      hints.length < hintCount
        ? next
        : [t("challenge.stuck"), h(CommandLine, { command: solution })],
    ),
  );
}

/** @param {HTMLElement | null} hint */
function takeFocus(hint) {
  hint?.focus({ preventScroll: true });
  hint?.scrollIntoView({ block: "nearest" });
}

/** @param {{ number: number, count: number, onRevealed: (number: number) => void }} props */
function Reveal({ number, count, onRevealed }) {
  const [problem, setProblem] = useState("");
  async function onClick() {
    setProblem("");
    try {
      await request("challenge/hint", { number }, {});
      onRevealed(number);
    } catch (error) {
      setProblem(asApiError(error).message || t("failed"));
    }
  }
  return [
    h("button", { class: "button", onClick }, t("challenge.reveal", { number, count })),
    problem && h("div", { role: "alert" }, h(Notice, { tone: "bad" }, problem)),
  ];
}
