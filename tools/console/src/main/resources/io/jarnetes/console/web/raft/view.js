import { h } from "preact";
import { useState } from "preact/hooks";
import { asApiError, request } from "../core/api.js";
import { t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { positive } from "../core/route.js";
import { CommandButton } from "../ui/commands.js";
import { Icon } from "../ui/icon.js";
import { Empty, Notice, whenLoaded } from "../ui/states.js";
import { Live } from "./live.js";
import { LogLegend, MemberCard } from "./member-card.js";
import { Replay } from "./replay.js";
import { Stage } from "./stage.js";

const POLL_MILLIS = 400;
const REPAIRS = ["start", "unpause", "connect", "unslow"];
/** An action and the one that undoes it share a place, so that no button ever moves. */
const SLOTS = {
  stop: "run",
  start: "run",
  kill: "kill",
  pause: "pause",
  unpause: "pause",
  cut: "cut",
  connect: "cut",
  slow: "slow",
  unslow: "slow",
  "move-leader": "lead",
  mend: "mend",
};

/**
 * Its address has `replay`, the number of the event at which a replay begins.
 *
 * @param {ViewProps} props
 */
export function RaftView({ params, info, state }) {
  const result = useQuery("raft", {}, { everyMillis: POLL_MILLIS });
  return whenLoaded(result, (raft) =>
    raft.unavailable
      ? h(Empty, { icon: "raft", title: t("noMembers") }, t("noMembersAdvice"))
      : h(Cluster, { raft, info, status: state.status, replay: positive(params.replay) }),
  );
}

/** @param {{ raft: Api.Raft, info: Api.Info, status: Api.State["status"], replay?: number }} props */
function Cluster({ raft, info, status, replay }) {
  const { members } = raft;
  const broken = members.some(({ actions }) =>
    actions.some(({ action, enabled }) => enabled && REPAIRS.includes(action)),
  );
  const { button, failure } = useActions(broken && !info.challenge);
  const newest = Math.max(...members.map(({ lastIndex }) => lastIndex ?? 0));
  const cards = members.map((member) =>
    h(
      MemberCard,
      { key: member.name, member, newest, hasLog: raft.inProcess },
      member.actions.map((action) => button(action, member.name)),
    ),
  );
  return h(
    "div",
    { class: "view raft" },
    h(
      "div",
      { class: "panel toolbar" },
      h(Verdict, { raft, status, replaying: Boolean(replay) }),
      info.challenge && h("span", { class: "muted" }, t("challenge.noMend")),
      raft.mend && button(info.challenge ? { ...raft.mend, enabled: false } : raft.mend),
    ),
    h(
      "section",
      { class: "panel", "aria-label": t("stage") },
      raft.inProcess
        ? replay
          ? h(Replay, { key: replay, start: replay })
          : h(Live, { members })
        : [h(Stage, { members, flights: [] }), h(Notice, null, t("elsewhere"))],
    ),
    h(
      "div",
      { class: "members scroll" },
      replay && h(Notice, null, t("cardsAreLive")),
      cards,
      raft.inProcess && h(LogLegend, null),
      failure,
    ),
  );
}

/**
 * @param {{ raft: Api.Raft, status: Api.State["status"], replaying: boolean }} props the status is
 *   the header's, so that the two change at the same moment
 */
function Verdict({ raft: { leader, majority, members }, status, replaying }) {
  const count = members.filter(({ role }) => role !== "learner").length;
  const tone = status === "ok" ? "good" : status === "electing" ? "warn" : "bad";
  const text = status === "ok" && leader ? t("quorum", { leader }) : t(`status.${status}`);
  return h(
    "div",
    { class: `line grow verdict ${tone}`, role: "status" },
    h(Icon, { name: status === "ok" ? "check" : "warning" }),
    h("h1", null, replaying ? t("atPresent", { text }) : text),
    h("span", { class: "muted" }, t("majority", { majority, count })),
  );
}

/** @param {boolean} recommends whether to highlight the buttons that repair */
function useActions(recommends) {
  const [running, setRunning] = useState(/** @type {string[]} */ ([]));
  const [problem, setProblem] = useState("");
  /**
   * @param {Api.Action} action
   * @param {string} [member]
   */
  function button({ action, command, enabled }, member) {
    async function onClick() {
      setProblem("");
      setRunning((others) => [...others, command]);
      await request("raft/action", {}, { action, member }).catch((error) =>
        setProblem(asApiError(error).message || t("advice.offline")),
      );
      setRunning((all) => all.filter((other) => other !== command));
    }
    const primary = recommends && (action === "mend" || REPAIRS.includes(action));
    return h(
      CommandButton,
      {
        key: SLOTS[action],
        slot: SLOTS[action],
        command,
        onClick,
        primary,
        disabled: !enabled || running.includes(command),
      },
      t(`action.${action}`),
    );
  }
  const dismiss = h("button", { class: "button", onClick: () => setProblem("") }, t("dismiss"));
  return {
    button,
    failure:
      problem &&
      h(
        "div",
        { class: "refusal", role: "alert" },
        h(Notice, { tone: "bad", action: dismiss }, problem),
      ),
  };
}
