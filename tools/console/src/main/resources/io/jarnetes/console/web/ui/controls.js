import { h } from "preact";
import { amend, currentRoute, linkWith } from "../core/route.js";
import { Icon } from "./icon.js";

/** @import { IconName } from "./icon.js" */

/** @param {{ tone?: string, icon?: IconName, children?: Children }} props */
export function Badge({ tone = "plain", icon, children }) {
  return h("span", { class: `badge ${tone}` }, icon && h(Icon, { name: icon }), children);
}

/**
 * A checkbox for a parameter of the address.
 *
 * @param {{ param: string, value?: string, also?: Params, children?: Children }} props
 */
export function Toggle({ param, value = "1", also, children }) {
  const checked = Boolean(currentRoute().params[param]);
  const onChange = () => amend({ ...also, [param]: checked ? null : value });
  return h(
    "label",
    { class: "toggle" },
    h("input", { type: "checkbox", checked, onChange }),
    children,
  );
}

/** @param {{ tabs: Record<string, string>, current: string, children?: Children }} props */
export function Tabs({ tabs, current, children }) {
  const links = Object.entries(tabs).map(([tab, label]) =>
    h("a", { class: "tab", href: linkWith({ tab }), "aria-current": tab === current }, label),
  );
  return h("div", { class: "tabs" }, links, h("span", { class: "grow" }), children);
}

/** @param {{ facts: [string, Children][] }} props those without a value are left out */
export function Facts({ facts }) {
  return h(
    "dl",
    { class: "facts" },
    facts
      .filter(([, value]) => value || value === 0)
      .map(([name, value]) => h("div", { key: name }, h("dt", null, name), h("dd", null, value))),
  );
}

/**
 * Moves the focus among the links and buttons of a list.
 *
 * @param {KeyboardEvent} event
 */
export function moveByArrows(event) {
  const list = /** @type {HTMLElement} */ (event.currentTarget);
  const rows = [...list.querySelectorAll("a, button")];
  const at = rows.findIndex((row) => row === event.target);
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[event.key];
  const row = rows[to ?? -1];
  if (row instanceof HTMLElement) {
    event.preventDefault();
    row.focus();
  }
}

/**
 * As the `ref` of a list's current row, it scrolls there when another row becomes current.
 *
 * @param {Element | null} row
 */
export function keepInSight(row) {
  row?.scrollIntoView({ block: "nearest" });
}
