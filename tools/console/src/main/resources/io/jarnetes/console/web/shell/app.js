import { Fragment, h } from "preact";
import { useEffect, useErrorBoundary } from "preact/hooks";
import { chooseLanguage, t } from "../core/language.js";
import { useRoute } from "../core/route.js";
import { CommandBar, CommandLine } from "../ui/commands.js";
import { Empty, Notice } from "../ui/states.js";
import { useConnection } from "../core/connection.js";
import { ChallengeView } from "../challenge/view.js";
import { LessonsView } from "../lessons/view.js";
import { RaftView } from "../raft/view.js";
import { RegistryView } from "../registry/view.js";
import { RippleView } from "../ripple/view.js";
import { Header, viewNames } from "./header.js";
import { SalvageReport } from "../values/salvage.js";

/** @import { Connection } from "../core/connection.js" */

/** @type {Record<ReturnType<typeof viewNames>[number], import("preact").FunctionComponent<ViewProps>>} */
const VIEWS = {
  challenge: ChallengeView,
  registry: RegistryView,
  ripple: RippleView,
  raft: RaftView,
  lessons: LessonsView,
};

export function App() {
  const { view, params } = useRoute();
  const connection = useConnection();
  const { info, state } = connection;
  const name = viewNames(connection).find((known) => known === view);
  chooseLanguage(params.lang);
  const title = name ? `${t(`view.${name}`)} · Jarnetes` : "Jarnetes";
  useEffect(() => {
    document.title = title;
  }, [title]);
  const main = h("main", null, h(Content, { name, params, connection }));
  return h(
    Fragment,
    null,
    h(Header, { view, connection }),
    h("div", { class: "trouble", role: "alert" }, trouble(connection, view)),
    // Lessons and challenges have their commands in the text.
    name === "lessons" || name === "challenge" || !name || !info || !state
      ? main
      : h(CommandBar, { key: view, view, params, info, state }, main),
  );
}

/**
 * @param {Connection} connection
 * @param {string} view
 */
function trouble({ phase, info, state }, view) {
  if (phase === "offline")
    return h(Notice, { tone: "bad" }, howToContinue("challenge.gone", info) ?? t("advice.offline"));
  // These two views say so themselves, and their buttons shouldn't move under the pointer.
  if (phase !== "open" || view === "raft" || view === "challenge") return null;
  if (state?.status === "ok" && info?.salvage.length)
    return h(SalvageReport, { lines: info.salvage });
  // The usual advice names a repair.
  const texts = info?.challenge ? "challenge" : "advice";
  if (state?.status === "no-quorum") return h(Notice, { tone: "warn" }, t(`${texts}.no-quorum`));
  if (state?.status === "unreadable") return h(Notice, { tone: "bad" }, state.message);
  return (
    state?.status === "away" && h(Notice, { tone: "bad" }, t(`${texts}.away`), " ", state.message)
  );
}

/**
 * @param {"challenge.gone" | "challenge.locked"} text
 * @param {Api.Info} [info] the last one known
 */
function howToContinue(text, info) {
  return info?.challenge ? [t(text), h(CommandLine, { command: info.challenge })] : null;
}

/** @param {{ name?: keyof VIEWS, params: ViewProps["params"], connection: Connection }} props */
function Content({ name, params, connection: { phase, info, state } }) {
  const [crash] = useErrorBoundary((error) => reportError(error));
  if (crash) return h(Empty, { icon: "warning", title: t("failed") }, t("reload"));
  if (phase === "unauthorized")
    return h(
      Empty,
      { icon: "lock", title: t("locked") },
      howToContinue("challenge.locked", info) ?? t("lockedAdvice"),
    );
  if (!info || !state)
    return h(Empty, { icon: "clock", title: t("status.connecting") }, t("retrying"));
  if (!name) return h(Empty, { icon: "search", title: t("noView") }, t("noViewAdvice"));
  // After a restore, the same revision may mean other data. The next challenge is another cluster.
  const key = name === "registry" || name === "ripple" ? state.epoch : `${name} ${info.challenge}`;
  return h(VIEWS[name], { key, params, info, state });
}
