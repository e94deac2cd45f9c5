import { h } from "preact";
import { t } from "../core/language.js";
import { amend } from "../core/route.js";
import { Icon } from "../ui/icon.js";

/** @param {{ state: Api.State, rev?: number }} props without `rev` it follows the newest */
export function Slider({ state: { oldest, revision, compacted }, rev }) {
  const value = rev ?? revision;
  /** @param {number} to */
  const move = (to) => amend({ rev: to >= revision ? null : Math.max(oldest, to) });
  /** @param {Event} event */
  const onInput = (event) => move(/** @type {HTMLInputElement} */ (event.target).valueAsNumber);
  return h(
    "div",
    { class: "panel toolbar slider", "data-past": Boolean(rev) },
    h("span", { class: "muted" }, t("revision")),
    h("strong", null, value),
    h(
      "button",
      { class: "quiet", title: t("earlier"), onClick: () => move(value - 1) },
      h(Icon, { name: "left" }),
    ),
    h(
      "button",
      { class: "quiet", title: t("later"), onClick: () => move(value + 1) },
      h(Icon, { name: "right" }),
    ),
    compacted > 0
      ? h("span", { class: "compacted" }, t("compactedBefore", { revision: compacted }))
      : h("span", { class: "number" }, oldest),
    h("input", {
      type: "range",
      class: "grow",
      "aria-label": t("revision"),
      min: oldest,
      max: revision,
      value,
      onInput,
    }),
    h("span", { class: "number" }, revision),
    h(
      "button",
      {
        class: rev ? "button primary" : "button",
        "aria-disabled": !rev,
        onClick: () => move(revision),
      },
      t(rev ? "backToNow" : "now"),
    ),
  );
}
