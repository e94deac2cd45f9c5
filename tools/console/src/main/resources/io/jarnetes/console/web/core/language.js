import { recall } from "./storage.js";
import challenge from "../challenge/texts.js";
import lessons from "../lessons/texts.js";
import raft from "../raft/texts.js";
import registry from "../registry/texts.js";
import ripple from "../ripple/texts.js";
import shell from "../shell/texts.js";
import values from "../values/texts.js";

const TEXTS = { ...shell, ...values, ...registry, ...ripple, ...raft, ...lessons, ...challenge };
const NUMBER = new Intl.NumberFormat("en");
const TIME = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });

/** @param {string | undefined} asked by the address; it wins over the saved and the browser's */
export function chooseLanguage(asked) {
  const chosen = (asked ?? recall("lang") ?? navigator.language).startsWith("zh") ? "zh-TW" : "en";
  if (chosen !== language()) document.documentElement.lang = chosen;
}

export function language() {
  return document.documentElement.lang;
}

/**
 * A text in the page's language, with its `{names}` filled in.
 *
 * @param {keyof typeof TEXTS} name
 * @param {Params} [fields]
 */
export function t(name, fields = {}) {
  const text = TEXTS[name][language() === "en" ? 0 : 1];
  return text.replace(/\{(\w+)\}/g, (_, field) => String(fields[field] ?? "–"));
}

/** @param {number} count */
export function formatNumber(count) {
  return NUMBER.format(count);
}

/** @param {number} bytes in the units and with the digits of etcdctl */
export function formatBytes(bytes) {
  const power = Math.min(4, Math.floor(Math.log10(bytes || 1) / 3));
  const amount = bytes / 1000 ** power;
  return `${amount.toFixed(power > 0 && amount < 10 ? 1 : 0)} ${["B", "kB", "MB", "GB", "TB"][power]}`;
}

/** @param {number} epochMillis */
export function formatTime(epochMillis) {
  return TIME.format(epochMillis);
}

/** @param {number} millis */
export function formatMillis(millis) {
  return millis < 10_000 ? `${millis.toFixed(1)} ms` : `${(millis / 1000).toFixed(2)} s`;
}
