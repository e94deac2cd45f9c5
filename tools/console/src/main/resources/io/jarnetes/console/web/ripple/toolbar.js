import { h } from "preact";
import { t } from "../core/language.js";
import { amend, link } from "../core/route.js";
import { Toggle } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { authorOf, titleOf } from "../values/writes.js";

/** One client's writes that are closer than this count as one command, such as `kubectl apply`. */
const COMMAND_GAP_MILLIS = 500;

/**
 * @param {Api.Write[]} starts clients' writes, newest first
 * @returns the first write of the latest command
 */
export function latestCommand(starts) {
  return starts.find(({ time, author }, index) => {
    const before = starts[index + 1];
    return (
      !time ||
      !before?.time ||
      before.author.name !== author.name ||
      time - before.time > COMMAND_GAP_MILLIS
    );
  });
}

/**
 * @param {Omit<ViewProps, "info"> & { starts: Api.Write[], from?: number, chosen?: Api.Write }}
 *   props
 */
export function Toolbar({ params, state, starts, from, chosen }) {
  const family = params.root ?? chosen?.root?.uid;
  const newer = from && from < (latestCommand(starts)?.revision ?? 0);
  const fixed = { from: from ?? "all" };
  const onClick = () =>
    amend(params.to ? { to: null, rev: null, key: null } : { ...fixed, to: state.revision });
  return h(
    "div",
    { class: "panel toolbar" },
    h(StartMenu, { params, starts }),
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

/** @param {{ params: ViewProps["params"], starts: Api.Write[] }} props */
function StartMenu({ params: { from = "", tab, noise }, starts }) {
  const latest = latestCommand(starts);
  const options = new Map([
    ["", t("latestCommand") + (latest ? ` · ${titleOf(latest)}` : "")],
    ["all", t("allWrites")],
  ]);
  for (const write of starts)
    options.set(
      String(write.revision),
      `${write.revision} · ${authorOf(write)} · ${titleOf(write)}`,
    );
  if (!options.has(from)) options.set(from, `${t("revision")} ${from}`);
  /** @param {Event} event */
  function onChange(event) {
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
