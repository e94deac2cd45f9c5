import { h } from "preact";
import { useState } from "preact/hooks";
import { asApiError, request } from "../core/api.js";
import { t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { positive } from "../core/route.js";
import { CommandButton, useCommand } from "../ui/commands.js";
import { Icon } from "../ui/icon.js";
import { Empty, Notice, whenLoaded } from "../ui/states.js";
import { Live } from "./live.js";
import { LogLegend, MemberCard } from "./member-card.js";
import { useRecording } from "./recording.js";
import { Replay } from "./replay.js";
import { Stage } from "./stage.js";

const POLL_MILLIS = 400;
const REPAIRS = ["start", "unpause", "connect", "unslow"];

/**
 * Its address has `replay`, the number of the event at which a replay begins.
 *
 * @param {ViewProps} props
 */
export function RaftView({ params, info }) {
  const result = useQuery("raft", {}, { everyMillis: POLL_MILLIS });
  return whenLoaded(result, (raft) =>
    raft.unavailable
      ? h(Empty, { icon: "raft", title: t("noMembers") }, t("noMembersAdvice"))
      : h(Cluster, { raft, info, replay: positive(params.replay) }),
  );
}

/** @param {{ raft: Api.Raft, info: Api.Info, replay?: number }} props */
function Cluster({ raft, info, replay }) {
  const { members } = raft;
  const broken = members.some(({ actions }) =>
    actions.some(({ action, enabled }) => enabled && REPAIRS.includes(action)),
  );
  const { button, failure } = useActions(broken && !info.challenge);
  useCommand({ commands: ["etcdctl endpoint status --cluster -w table"] });
  const newest = Math.max(...members.map(({ lastIndex }) => lastIndex ?? 0));
  const cards = members.map((member) =>
    h(
      MemberCard,
      { key: member.name, member, newest },
      member.actions.map((action) => button(action, member.name)),
    ),
  );
  return h(
    "div",
    { class: "view raft" },
    h(
      "div",
      { class: "panel toolbar" },
      h(Verdict, raft),
      info.challenge && h("span", { class: "muted" }, t("challenge.noMend")),
      raft.mend && button(info.challenge ? { ...raft.mend, enabled: false } : raft.mend),
    ),
    h(
      "section",
      { class: "panel", "aria-label": t("stage") },
      raft.inProcess
        ? h(Messages, { members, replay })
        : [h(Stage, { members, flights: [] }), h(Notice, null, t("elsewhere"))],
    ),
    h("div", { class: "members scroll" }, failure, cards, raft.inProcess && h(LogLegend, null)),
  );
}

/** @param {Api.Raft} raft */
function Verdict({ quorum, leader, majority, members }) {
  const count = members.filter(({ role }) => role !== "learner").length;
  const well = quorum && leader;
  return h(
    "div",
    { class: `line grow verdict ${well ? "good" : "bad"}`, role: "status" },
    h(Icon, { name: well ? "check" : "warning" }),
    h("h1", null, well ? t("quorum", { leader }) : t(quorum ? "electing" : "noQuorum")),
    h("span", { class: "muted" }, t("majority", { majority, count })),
  );
}

/** @param {{ members: Api.Member[], replay?: number }} props */
function Messages({ members, replay }) {
  const recording = useRecording();
  return replay && recording.next !== undefined
    ? h(Replay, { key: replay, members, recording, start: replay })
    : h(Live, { members, recording });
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
      { command, onClick, primary, disabled: !enabled || running.includes(command) },
      t(`action.${action}`),
    );
  }
  const dismiss = h("button", { class: "button", onClick: () => setProblem("") }, t("dismiss"));
  return {
    button,
    failure:
      problem && h("div", { role: "alert" }, h(Notice, { tone: "bad", action: dismiss }, problem)),
  };
}
