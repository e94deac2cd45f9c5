import { h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { formatNumber, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { amend, linkWith, positive } from "../core/route.js";
import { CommandLine } from "../ui/commands.js";
import { moveByArrows } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Empty, Notice, whenLoaded } from "../ui/states.js";
import { WriteRow, writeId } from "../values/writes.js";
import { Lanes } from "./lanes.js";
import { Toolbar } from "./toolbar.js";
import { WritePanel } from "./write-panel.js";

/** More writes than these are folded into a count, so the cost doesn't grow with the load. */
const PAGE_WRITES = 120;

/**
 * Its address has `from` (a revision, or "all"; a view that opens without it follows the latest command),
 * `to`, `root` and `noise`, and for the chosen write `rev`, `key` and `tab`.
 *
 * @param {ViewProps} props
 */
export function RippleView(props) {
  const { revision, caughtUp, message } = props.state;
  const starts = useQuery("ripple/starts", {}, { version: `${revision} ${caughtUp}` });
  if (!starts.data && !caughtUp && !message)
    return h(Empty, { icon: "clock", title: t("status.loading") });
  return whenLoaded(starts, ({ writes }) => h(Ripple, { ...props, starts: writes }));
}

/** @param {ViewProps & { starts: Api.Start[] }} props */
function Ripple({ params, info, state, starts }) {
  const { following, unfollow } = useFollowing(params, starts[0]?.from);
  const from = following ? starts[0]?.from : positive(params.from);
  const to = positive(params.to);
  const result = useQuery(
    "ripple",
    { from, to, root: params.root, noise: Boolean(params.noise), limit: PAGE_WRITES },
    { version: to ?? state.revision },
  );
  const writes = result.data?.writes ?? [];
  // A command that creates a Service first writes its address.
  const subjectAt = starts.find((start) => start.from === from)?.revision;
  const first = from
    ? (writes.find((write) => write.revision === subjectAt) ?? writes[0])
    : undefined;
  const chosen = writes.find((write) => writeId(write) === `${params.rev} ${params.key}`) ?? first;
  return h(
    "div",
    { class: "view ripple" },
    h(Toolbar, { params, state, starts, from, chosen, following, unfollow }),
    h(
      "section",
      { class: "panel", "aria-label": t("writes") },
      whenLoaded(result, (ripple) => h(Writes, { ripple, from, to, chosen })),
    ),
    h(
      "section",
      { class: "panel", "aria-label": t("chosenWrite") },
      chosen
        ? h(WritePanel, { key: writeId(chosen), write: chosen, tab: params.tab, info })
        : h(Invitation, info),
    ),
  );
}

/**
 * Keeps the latest command in the address, so that a copy of the address shows that command.
 *
 * @param {ViewProps["params"]} params
 * @param {number | undefined} latest
 */
function useFollowing({ from, to, rev, root }, latest) {
  const followed = useRef("");
  const following = !from || (from === followed.current && !to && !rev && !root);
  useLayoutEffect(() => {
    if (!following || !latest || from === String(latest)) return;
    followed.current = String(latest);
    amend({ from: latest });
  }, [following, latest, from]);
  return { following, unfollow: () => (followed.current = "") };
}

/** @param {Api.Info} info */
function Invitation({ source: { kind } }) {
  const command =
    kind === "up" ? "kubectl create deployment web --image=nginx" : "etcdctl put foo bar";
  return h(
    Empty,
    { icon: "ripple", title: t("tryCommand") },
    kind !== "snapshot" && [t("tryCommandAdvice"), h(CommandLine, { command })],
  );
}

/** @param {{ ripple: Api.Ripple, from?: number, to?: number, chosen?: Api.Write }} props */
function Writes({ ripple, from, to, chosen }) {
  const { writes, oldest } = ripple;
  const last = writes.at(-1)?.revision;
  const area = useRef(/** @type {HTMLDivElement | null} */ (null));
  useLayoutEffect(() => {
    const inSight = area.current?.querySelectorAll(
      chosen ? "[aria-current=true]" : ".write:last-child, .beat:last-child",
    );
    inSight?.forEach((element) => element.scrollIntoView({ block: "nearest", inline: "nearest" }));
  }, [chosen ? writeId(chosen) : last]);
  // Choosing a write fixes the range, so that its address shows the same later.
  const range = from ? { from } : { from: "all", to: to ?? last };
  /** @param {Api.Write} write */
  const hrefOf = ({ revision, key }) => linkWith({ ...range, rev: revision, key });
  const rows = writes.map((write) =>
    h(
      WriteRow,
      { key: writeId(write), write, href: hrefOf(write), current: write === chosen },
      subject(write),
    ),
  );
  return h(
    "div",
    { class: "stack", ref: area },
    from && from < oldest && h(Notice, null, t("forgotten", { revision: oldest })),
    last
      ? [
          h(Lanes, { writes, chosen, hrefOf }),
          h("div", { class: "scroll list", onKeyDown: moveByArrows }, rows),
        ]
      : h(Empty, { icon: "clock", title: t("noWrites") }, t("noWritesAdvice")),
    h(Totals, { ripple, forward: Boolean(from) }),
  );
}

/** @param {Api.Write} write an Event's own name says less than what it is about */
function subject({ object, owner, key }) {
  return object
    ? [h("strong", null, object.kind), " ", (object.kind === "Event" && owner?.name) || object.name]
    : key;
}

/** @param {{ ripple: Api.Ripple, forward: boolean }} props */
function Totals({ ripple: { writes, noise, omitted }, forward }) {
  const first = writes[0]?.revision ?? 0;
  const last = writes.at(-1)?.revision ?? 0;
  // Pages overlap by a revision, which may have more keys, unless that one fills a whole page.
  const skip = first === last ? 1 : 0;
  const page = forward ? { from: last + skip } : { from: "all", to: first - skip };
  return h(
    "div",
    { class: "panel-foot" },
    h("span", null, t("writeCount", { count: writes.length })),
    omitted > 0 &&
      h(
        "a",
        { href: linkWith({ ...page, rev: null, key: null }) },
        t(forward ? "laterWrites" : "earlierWrites", { count: formatNumber(omitted) }),
      ),
    h("span", { class: "grow" }, noise > 0 && t("noiseCount", { count: formatNumber(noise) })),
    /** @type {const} */ (["created", "changed", "deleted"]).map((name) =>
      h("span", { class: "legend" }, h(Icon, { name }), t(`event.${name}`)),
    ),
    h("span", { class: "legend" }, h(Icon, { name: "ring" }), "Event"),
  );
}
