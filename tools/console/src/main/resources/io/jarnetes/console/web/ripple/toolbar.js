import { h } from "preact";
import { t } from "../core/language.js";
import { amend, link } from "../core/route.js";
import { Toggle } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { authorOf, titleOf } from "../values/writes.js";

/**
 * Names a command as kubectl did, or else by what happened to its object.
 *
 * @param {Api.Start} start
 */
function labelOf(start) {
  const { command, changed, event, others } = start;
  const what = others ? `${titleOf(start)} +${others}` : titleOf(start);
  if (command.name) return `${command.name} · ${what}`;
  // Deleting a Pod or a namespace only marks it at first.
  const verb = changed.includes("metadata.deletionTimestamp") ? "deleted" : event;
  return `${authorOf(start)} · ${t(`event.${verb}`)} ${what}`;
}

/**
 * @param {Omit<ViewProps, "info"> & { starts: Api.Start[], from?: number, chosen?: Api.Write,
 *   following: boolean, unfollow: () => void }} props
 */
export function Toolbar({ params, state, starts, from, chosen, following, unfollow }) {
  const family = params.root ?? chosen?.root?.uid;
  const newer = from && from < (starts[0]?.from ?? 0);
  const fixed = { from: from ?? "all" };
  const onClick = () =>
    amend(params.to ? { to: null, rev: null, key: null } : { ...fixed, to: state.revision });
  return h(
    "div",
    { class: "panel toolbar" },
    h(StartMenu, { params: following ? { ...params, from: "" } : params, starts, unfollow }),
    newer &&
      h(
        "a",
        { class: "button primary", href: link("ripple", { tab: params.tab }) },
        t("newerCommand"),
      ),
    h("span", { class: "grow" }),
    family && h(Toggle, { param: "root", value: family, also: fixed }, t("onlyFamily")),
    h(Toggle, { param: "noise" }, t("showNoise")),
    h(
      "button",
      { class: "button", onClick },
      h(Icon, { name: params.to ? "play" : "pause" }),
      t(params.to ? "follow" : "hold"),
    ),
  );
}

/** @param {{ params: ViewProps["params"], starts: Api.Start[], unfollow: () => void }} props */
function StartMenu({ params: { from = "", tab, noise }, starts, unfollow }) {
  const [latest] = starts;
  const options = new Map([
    ["", t("latestCommand") + (latest ? ` · ${titleOf(latest)}` : "")],
    ["all", t("allWrites")],
  ]);
  for (const start of starts) options.set(String(start.from), `${start.from} · ${labelOf(start)}`);
  if (!options.has(from)) options.set(from, `${t("revision")} ${from}`);
  /** @param {Event} event */
  function onChange(event) {
    unfollow();
    location.hash = link("ripple", {
      from: /** @type {HTMLSelectElement} */ (event.target).value,
      tab,
      noise,
    });
  }
  return h(
    "label",
    { class: "line" },
    h("span", { class: "muted" }, t("startAt")),
    h(
      "select",
      { value: from, onChange },
      [...options].map(([value, label]) => h("option", { key: value, value }, label)),
    ),
  );
}
