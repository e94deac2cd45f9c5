import { h } from "preact";
import { useState } from "preact/hooks";
import { language, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { showNode } from "../lessons/markup.js";
import { CommandLine } from "../ui/commands.js";
import { whenLoaded } from "../ui/states.js";
import { Goals } from "./goals.js";
import { Hints } from "./hints.js";

/** The terminal and other tabs reveal hints too. */
const POLL_MILLIS = 2000;

/** @param {ViewProps} props */
export function ChallengeView({ info: { readOnly } }) {
  const lang = language();
  const [asked, onRevealed] = useState(0);
  const result = useQuery("challenge", { lang }, { version: asked, everyMillis: POLL_MILLIS });
  return whenLoaded(result, (task) =>
    h(
      "div",
      { class: "view challenge" },
      h(
        "div",
        { class: "scroll", tabIndex: 0 },
        h(
          "div",
          { class: "panel" },
          h(
            "article",
            { class: "lesson task" },
            h("h1", null, task.title),
            task.story.map((node) => showNode(node)),
          ),
        ),
        h(Hints, { task, readOnly, asked, onRevealed }),
      ),
      h(
        "div",
        { class: "scroll" },
        h(Goals, { lang }),
        h(
          "div",
          { class: "panel connect" },
          t("challenge.connect"),
          h(CommandLine, { command: task.connect }),
        ),
      ),
    ),
  );
}
