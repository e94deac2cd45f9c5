import { t } from "../core/language.js";

/**
 * @param {Api.RaftEvent} event
 * @returns {string}
 */
export function describeEvent(event) {
  switch (event.type) {
    case "role":
      return event.role === "follower" || event.role === "learner"
        ? t(event.leader ? "raft.follows" : "raft.leaderless", { ...event })
        : t(`raft.${event.role}`, { ...event });
    case "fault":
      return `${event.member}: ${t(`action.${event.action}`)}`;
    case "message":
      return `${event.member} → ${event.to}: ${describeMessage(event)}`;
    case "receive":
      return `${event.from} → ${event.member}: ${describeMessage(event)}`;
    default:
      return t(`raft.${event.type}`, { ...event });
  }
}

/** @param {Api.Message} sent */
function describeMessage({ message, reject, entries }) {
  if (reject) return t("raft.rejected", { message });
  return entries > 0 ? `${message} +${entries}` : message;
}

/**
 * @param {Api.Drawn} member
 * @returns {{ label: string, tone: string, icon?: import("../ui/icon.js").IconName }}
 */
export function describeMember({ state, role }) {
  if (state === "paused") return { label: t("state.paused"), tone: "warn", icon: "pause" };
  if (state === "starting" || state === "stopping")
    return { label: t(`state.${state}`), tone: "warn", icon: "clock" };
  if (state !== "running") return { label: t(`state.${state}`), tone: "bad", icon: "cross" };
  if (role === "leader") return { label: t("role.leader"), tone: "accent", icon: "crown" };
  return {
    label: t(role ? `role.${role}` : "state.running"),
    tone: role?.endsWith("candidate") ? "warn" : "plain",
  };
}
