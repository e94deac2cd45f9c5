import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { language, t } from "../core/language.js";
import { amend, currentRoute, link, linkWith } from "../core/route.js";
import { recall, remember } from "../core/storage.js";
import { CopyButton } from "../ui/commands.js";
import { Badge } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Findings } from "./findings.js";

/** @import { Connection } from "../core/connection.js" */

const VIEW_NAMES = /** @type {const} */ (["challenge", "registry", "ripple", "raft", "lessons"]);

/**
 * There are none before the server has answered, so that no tab moves under the pointer.
 *
 * @param {Connection} connection
 */
export function viewNames({ info }) {
  return info ? VIEW_NAMES.filter((name) => name !== "challenge" || info.challenge) : [];
}

/** @param {{ view: string, connection: Connection }} props */
export function Header({ view, connection }) {
  // A student goes back and forth between a lesson and the other views.
  const left = useRef(/** @type {Record<string, Params>} */ ({})).current;
  const { params } = currentRoute();
  if (view === "lessons") left[view] = { id: params.id };
  const links = viewNames(connection).map((name) =>
    h(
      "a",
      { href: link(name, left[name]), "aria-current": name === view && "page" },
      h(Icon, { name }),
      t(`view.${name}`),
    ),
  );
  return h(
    "header",
    { class: "top" },
    h("span", { class: "brand" }, h("img", { src: "logo.svg", alt: "" }), "Jarnetes"),
    h("nav", { "aria-label": t("views") }, links),
    connection.phase === "open" &&
      connection.info?.source.kind === "up" &&
      connection.state &&
      h(Findings, { state: connection.state, challenge: Boolean(connection.info.challenge) }),
    connection.info?.readOnly && h(Badge, { icon: "lock" }, t("readOnly")),
    h(Status, connection),
    h(CopyButton, { text: `${location.origin}/${linkWith({})}`, label: t("share"), icon: "link" }),
    h(ThemeButton, null),
    h(LanguageButton, null),
  );
}

/** @param {Connection} connection */
function Status({ phase, info, state }) {
  const status = phase === "open" ? (state?.status ?? "loading") : phase;
  const waiting = status === "connecting" || status === "loading" || status === "electing";
  const text = t(
    status === "ok" && info?.source.kind === "snapshot" ? "status.snapshot" : `status.${status}`,
  );
  return h(
    "span",
    { class: "status", role: "status", title: info?.source.name },
    waiting
      ? h(Badge, { icon: "clock" }, text)
      : h(
          Badge,
          status === "ok" ? { tone: "good", icon: "check" } : { tone: "bad", icon: "warning" },
          text,
        ),
  );
}

function ThemeButton() {
  const [theme, setTheme] = useState(recall("theme"));
  useLayoutEffect(() => {
    document.documentElement.style.colorScheme = theme ?? "";
  }, [theme]);
  function onClick() {
    const dark = theme ? theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
    const other = dark ? "light" : "dark";
    remember("theme", other);
    setTheme(other);
  }
  return h("button", { class: "quiet", title: t("theme"), onClick }, h(Icon, { name: "theme" }));
}

function LanguageButton() {
  const lang = language() === "en" ? "zh-TW" : "en";
  function onClick() {
    remember("lang", lang);
    amend({ lang });
  }
  return h("button", { class: "quiet", lang, onClick }, lang === "en" ? "English" : "繁體中文");
}
