import { h } from "preact";
import { t } from "../core/language.js";
import { Badge, Facts } from "../ui/controls.js";
import { describeMember } from "./describe.js";

const NUMBERS = /** @type {const} */ (["term", "lastIndex", "commit", "applied"]);
const STATUSES = /** @type {const} */ (["applied", "committed", "pending", "missing"]);

/** @param {{ member: Api.Member, newest: number, hasLog: boolean, children?: Children }} props */
export function MemberCard({ member, newest, hasLog, children }) {
  const { label, tone, icon } = describeMember(member);
  /** @type {[string, Children][]} */
  const facts = NUMBERS.map((name) => [t(name), member[name] ?? "–"]);
  return h(
    "article",
    { class: `panel member ${tone}`, "aria-label": member.name },
    h(
      "div",
      { class: "member-head" },
      h(
        "div",
        { class: "line grow" },
        h("h2", { title: member.endpoint }, member.name),
        h(Badge, { tone, icon }, label),
        member.cut && h(Badge, { tone: "bad" }, t("state.cut")),
        member.delayMillis > 0 &&
          h(Badge, { tone: "warn", icon: "clock" }, `+${member.delayMillis} ms`),
      ),
      h(Facts, { facts }),
    ),
    member.log.length > 0 ? h(Log, { member, newest }) : hasLog && h("div", { class: "log" }),
    member.error && h("p", { class: "muted" }, member.error),
    h("div", { class: "actions" }, children),
  );
}

/**
 * The logs line up by index, until a member is so far behind that none of its own would show.
 *
 * @param {{ member: Api.Member, newest: number }} props
 */
function Log({ member, newest }) {
  const cells = newest < 10_000 ? 10 : 7;
  const end = Math.max(cells, Math.min(newest, (member.lastIndex ?? 0) + cells - 3));
  return h(
    "ol",
    { class: "log" },
    Array.from({ length: cells }, (_, cell) => {
      const index = end - cells + 1 + cell;
      const term = member.log.find((entry) => entry.index === index)?.term;
      const status = statusOf(index, member);
      return h(
        "li",
        {
          key: index,
          class: `entry ${status}`,
          title: t("entry", { index, term, status: t(`entry.${status}`) }),
        },
        status !== "missing" && [index, h("sub", null, term)],
      );
    }),
  );
}

/**
 * @param {number} index
 * @param {Api.Member} member
 */
function statusOf(index, { applied, commit, lastIndex }) {
  if (index <= (applied ?? 0)) return "applied";
  if (index <= (commit ?? 0)) return "committed";
  return index <= (lastIndex ?? 0) ? "pending" : "missing";
}

export function LogLegend() {
  return h(
    "div",
    { class: "line log-legend" },
    t("entries"),
    STATUSES.map((status) =>
      h("span", { class: "legend" }, h("span", { class: `entry ${status}` }), t(`entry.${status}`)),
    ),
  );
}
