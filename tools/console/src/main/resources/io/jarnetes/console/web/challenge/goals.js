import { h } from "preact";
import { t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { showNode } from "../lessons/markup.js";
import { CommandLine } from "../ui/commands.js";
import { Badge } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Notice } from "../ui/states.js";

const POLL_MILLIS = 700;

const LOOKS = /** @type {const} */ ({
  met: { tone: "good", icon: "check" },
  unmet: { tone: "warn", icon: "cross" },
  unknown: { tone: "plain", icon: "clock" },
});

/** @param {{ lang: string }} props */
export function Goals({ lang }) {
  const { data, error } = useQuery("challenge/goals", { lang }, { everyMillis: POLL_MILLIS });
  const goals = data?.goals ?? [];
  // After an error the last answer stays, but it may no longer be true.
  const known = !error && goals.length > 0;
  const explanation = known && data?.explanation;
  const met = goals.filter((goal) => goal.met).length;
  return h(
    "section",
    { class: "panel goals" },
    h(
      "header",
      { class: "line" },
      h("h2", { class: "grow" }, t("challenge.goals")),
      h(
        "span",
        { class: "muted", role: "status" },
        known && t("challenge.progress", { met, count: goals.length }),
      ),
    ),
    explanation && h(Solved, { next: data?.next }),
    error?.message && h(Notice, { tone: "bad" }, t("findings.unknown"), " ", error.message),
    !error && !known && h(Notice, null, t(data ? "challenge.preparing" : "checking")),
    h(
      "ul",
      null,
      goals.map((goal) => h(Goal, { ...goal, known })),
    ),
    explanation &&
      h(
        "article",
        { class: "lesson explanation" },
        h("h3", null, t("challenge.compare")),
        explanation.map((node) => showNode(node)),
      ),
  );
}

/** @param {Api.Goal & { known: boolean }} props */
function Goal({ text, met, reason, known }) {
  const state = !known ? "unknown" : met ? "met" : "unmet";
  return h(
    "li",
    { class: `goal ${state}` },
    h(Badge, LOOKS[state], t(`challenge.${state}`)),
    h("div", null, text, state === "unmet" && h("p", { class: "muted" }, reason)),
  );
}

/** @param {{ next?: string }} props */
function Solved({ next }) {
  return h(
    "div",
    { class: "solved" },
    h("h3", { class: "line" }, h(Icon, { name: "challenge" }), t("challenge.solved")),
    next && [t("challenge.next"), h(CommandLine, { command: next })],
  );
}
