import { Fragment, h } from "preact";
import { useState } from "preact/hooks";
import { formatBytes, formatNumber, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { linkWith } from "../core/route.js";
import { moveByArrows } from "../ui/controls.js";
import { Empty, Notice } from "../ui/states.js";

const PARTS = /** @type {const} */ (["current", "history", "overhead", "free"]);
const SALVAGED_PARTS = /** @type {const} */ (["current", "history", "unknown"]);
const EVERY_MILLIS = 2000;

/**
 * Shows a welcome with one bar. If `detailed`, it shows the charts of `jarnetes registry du`.
 *
 * @param {{ detailed: boolean }} props
 */
export function UsagePanel({ detailed }) {
  const [wish] = useState({ measure: false });
  const [presses, setPresses] = useState(0);
  function takeWish() {
    const { measure } = wish;
    wish.measure = false;
    return { measure };
  }
  function onClick() {
    wish.measure = true;
    setPresses(presses + 1);
  }
  const { data, error } = useQuery("registry/usage", takeWish, {
    version: presses,
    everyMillis: EVERY_MILLIS,
  });
  const { usage, percent = null } = data ?? {};
  const action = data?.large && h("button", { class: "button", onClick }, t("usageMeasure"));
  const progress = percent !== null && t("usageMeasuring", { percent });
  if (!usage || !detailed) {
    return h(
      Empty,
      { icon: "registry", title: t("chooseKey") },
      t("chooseKeyAdvice"),
      usage
        ? h(Summary, usage.parts)
        : [h("p", null, progress || (action ? t("usageLarge") : error?.message)), action],
    );
  }
  return h(
    Fragment,
    null,
    h(
      "div",
      { class: "panel-head" },
      h(
        "div",
        { class: "line" },
        h("h1", null, t("usage")),
        h(
          "span",
          { class: "muted grow" },
          t("usageTotal", { size: formatBytes(usage.parts.total), revision: usage.revision }),
        ),
        action && progress,
        action,
      ),
    ),
    h(
      "div",
      { class: "scroll usage", onKeyDown: moveByArrows },
      h(Parts, usage.parts),
      h(Charts, usage),
      usage.problems.length > 0 && h(Notice, { tone: "warn" }, usage.problems[0]),
    ),
    h("div", { class: "panel-foot" }, t("chooseKeyAdvice")),
  );
}

/** @param {Api.Usage["parts"]} parts */
function Summary(parts) {
  return h(
    "div",
    { class: "usage-summary" },
    h(Parts, parts),
    h("a", { class: "button", href: linkWith({ usage: 1, prefix: null, q: null }) }, t("usage")),
  );
}

/** @param {Api.Usage["parts"]} parts */
function Parts(parts) {
  const shown = [...(typeof parts.unknown === "number" ? SALVAGED_PARTS : PARTS)];
  return h(
    "div",
    { class: "usage-parts" },
    barOf(
      shown.map((part) => [part, parts[part] ?? 0]),
      parts.total,
    ),
    h(
      "dl",
      null,
      shown.map((part) =>
        h(
          "div",
          { class: `part-${part}` },
          h("dt", null, t(`part.${part}`), " ", h("strong", null, formatBytes(parts[part] ?? 0))),
          h("dd", null, t(`part.${part}.meaning`)),
        ),
      ),
    ),
  );
}

/** @param {Api.Usage} usage */
function Charts({ types, namespaces, keys, rewritten, prefixes }) {
  const most = rewritten[0]?.writes ?? 0;
  return h(
    "div",
    { class: "usage-charts" },
    sizes(t("usageTypes"), types, (name) => ({ prefix: prefixes[name] })),
    sizes(t("usageNamespaces"), namespaces, (name) => ({ q: name && `/${name}/` })),
    sizes(t("usageKeys"), keys, (key) => ({ key })),
    chart(
      t("usageRewritten"),
      rewritten.map(({ key, writes, by }) => ({
        name: key,
        params: { key, tab: "history" },
        amount: [`${formatNumber(writes)}×`, ...by].join(" "),
        bar: barOf([["history", writes]], most),
      })),
    ),
  );
}

/**
 * @param {string} title
 * @param {Api.UsageRows} rows
 * @param {(name: string) => Params} paramsOf where a row leads
 */
function sizes(title, { largest }, paramsOf) {
  const most = Math.max(...largest.map(({ current, history }) => current + history));
  return chart(
    title,
    largest.map(({ name, current, history }) => ({
      name: name || t("usageNoNamespace"),
      params: paramsOf(name),
      amount: formatBytes(current + history),
      detail: `${t("part.current")} ${formatBytes(current)}, ${t("part.history")} ${formatBytes(history)}`,
      bar: barOf(
        [
          ["current", current],
          ["history", history],
        ],
        most,
      ),
    })),
  );
}

/**
 * @param {string} title
 * @param {{ name: string, params: Params, amount: string, detail?: string, bar: Children }[]} rows
 */
function chart(title, rows) {
  const items = rows.map(({ name, params, amount, detail = amount, bar }) =>
    h(
      "li",
      { key: name },
      h(
        "a",
        { href: linkWith({ ...params, rev: null }), title: `${name}: ${detail}` },
        h("span", { class: "clip" }, name.replace(/^\/registry\/(?=.)/, "")),
        h("span", { class: "number clip" }, amount),
        bar,
      ),
    ),
  );
  return (
    rows.length > 0 &&
    h("section", { "aria-label": title }, h("h2", null, title), h("ol", null, items))
  );
}

/**
 * @param {[string, number][]} pieces
 * @param {number} full the amount that fills the bar
 */
function barOf(pieces, full) {
  return h(
    "span",
    { class: "usage-bar", "aria-hidden": true },
    pieces.map(([part, amount]) =>
      h("span", { class: `part-${part}`, style: { width: `${(100 * amount) / (full || 1)}%` } }),
    ),
  );
}
