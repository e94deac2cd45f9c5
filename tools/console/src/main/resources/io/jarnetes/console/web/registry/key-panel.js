import { Fragment, h } from "preact";
import { useEffect, useState } from "preact/hooks";
import { formatNumber, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { link, linkWith, positive } from "../core/route.js";
import { Badge, Facts, Tabs, Toggle, moveByArrows } from "../ui/controls.js";
import { Empty, Notice, whenLoaded } from "../ui/states.js";
import { Difference } from "../values/difference.js";
import { WriteRow, authorOf } from "../values/writes.js";
import { Code, HexDump } from "../values/code.js";
import { useValuePane } from "../values/value-pane.js";
import { Doubts, estimated } from "../values/salvage.js";
import { explainFoldersOf } from "./folders.js";

const LEASE_MILLIS = 1000;

/** @param {ViewProps} props */
export function KeyPanel({ params, info, state }) {
  const { key = "" } = params;
  const rev = positive(params.rev);
  const [leased, setLeased] = useState(false);
  const result = useQuery(
    "registry/object",
    { key, rev },
    {
      version: `${state.compacted} ${rev ?? state.revision}`,
      everyMillis: leased ? LEASE_MILLIS : undefined,
    },
  );
  useEffect(() => setLeased((result.data?.lease?.ttl ?? -1) >= 0), [result]);
  if (result.error?.code === "not-found") {
    return h(
      Empty,
      { icon: "clock", title: t("absentKey") },
      h("code", null, key),
      t("absentKeyAdvice"),
    );
  }
  return whenLoaded(result, (value) => h(Stored, { params, info, state, value }));
}

/** @param {ViewProps & { value: Api.Value }} props */
function Stored({ params, info: { readOnly }, state, value }) {
  const { key = "" } = params;
  const written = value.deletedAt ?? value.revision;
  const history = useQuery(
    "registry/history",
    { key },
    // The value comes from etcd, and may be ahead of the journal, from which the history comes.
    { version: `${Math.min(written, state.revision)} ${state.compacted}` },
  );
  const tabs = {
    value: value.language === "yaml" ? "YAML" : t("value"),
    raw: t("raw"),
    diff: t("difference"),
    history: t("history"),
  };
  const tab = Object.keys(tabs).find((name) => name === params.tab) ?? "value";
  const managedFields = Boolean(params.fields);
  const pane = {
    params: { key, rev: positive(params.rev), managedFields },
    readOnly,
    version: written,
  };
  return h(
    Fragment,
    null,
    h(Summary, { name: key, value, writes: history.data?.writes ?? [] }),
    isExposed(value) && h(Notice, { tone: "warn" }, t("exposed")),
    h(
      Tabs,
      { tabs, current: tab },
      value.object &&
        (tab === "value" || tab === "diff") &&
        h(Toggle, { param: "fields" }, "managedFields"),
    ),
    tab === "value" && h(Decoded, pane),
    tab === "raw" && h(Raw, pane),
    tab === "diff" && h(Difference, { params: { key, to: written, managedFields }, readOnly }),
    tab === "history" && whenLoaded(history, (data) => h(History, { ...data, written })),
  );
}

/** @param {Api.Value} value */
function isExposed({ secret, object, encryption }) {
  return secret && object !== null && !encryption;
}

/** @param {Api.Write | undefined} write */
function author(write) {
  if (!write) return null;
  const href = link("ripple", { from: write.revision, rev: write.revision, key: write.key });
  return h("a", { href, title: t("toRipple") }, authorOf(write));
}

/** @param {{ name: string, value: Api.Value, writes: Api.Write[] }} props */
function Summary({ name, value, writes }) {
  const write = writes.find(({ revision }) => revision === value.revision);
  const deletion = writes.find(({ revision }) => revision === value.deletedAt);
  return h(
    "div",
    { class: "panel-head" },
    h(
      "div",
      { class: "line" },
      h("h1", { class: "grow key" }, name),
      value.deletedAt &&
        h(
          Badge,
          { tone: "bad" },
          t("deletedAt", { revision: estimated(value.deletedAt, deletion) }),
        ),
      h(Doubts, { salvage: value.salvage }),
      value.encryption &&
        h(Badge, { tone: "good", icon: "lock" }, t("encrypted", value.encryption)),
      isExposed(value) && h(Badge, { tone: "bad", icon: "warning" }, t("notEncrypted")),
      h(Badge, { tone: "accent" }, t(`format.${value.format}`)),
    ),
    explainFoldersOf([name]),
    h(Facts, {
      facts: [
        [t("revision"), estimated(value.revision, value)],
        [t("createdAt"), value.salvage?.versionKnown !== false && value.created],
        [t("version"), value.salvage?.versionKnown !== false && value.version],
        [t("salvage.source"), value.salvage?.source],
        [t("salvage.reason"), value.salvage?.reason || null],
        [t("bytes"), formatNumber(value.bytes)],
        [t("lease"), value.lease && describeLease(value.lease)],
        [t("author"), author(write)],
        [t("deleter"), author(deletion)],
      ],
    }),
  );
}

/** @param {NonNullable<Api.Value["lease"]>} lease */
function describeLease({ id, ttl }) {
  return ttl === null ? id : t(ttl < 0 ? "leaseExpired" : "leaseLeft", { id, ttl });
}

/** @typedef {{ params: Params, readOnly: boolean, version: number }} Pane */

/** @param {Pane} props */
function Decoded(props) {
  return useValuePane({
    ...props,
    path: "registry/object",
    show: (value) =>
      value.bytes === 0
        ? h(Notice, null, t("emptyValue"))
        : h(Code, { text: value.text, yaml: value.language === "yaml" }),
  });
}

/** @param {Pane} props */
function Raw(props) {
  return useValuePane({
    ...props,
    path: "registry/raw",
    show: ({ base64, masked }) =>
      masked && !base64 ? h("p", { class: "caption" }, t("bytesMasked")) : h(HexDump, { base64 }),
  });
}

/** @param {Api.History & { written: number }} props */
function History({ writes, complete, compacted, written }) {
  const rows = writes.map((write) =>
    h(
      WriteRow,
      {
        key: write.revision,
        write,
        // The write that a compaction has kept is the key's last one at the oldest revision.
        href: linkWith({ rev: Math.max(write.revision, compacted), tab: "diff" }),
        current: write.revision === written,
      },
      h("strong", null, t(`event.${write.event}`)),
    ),
  );
  return h(
    "div",
    { class: "scroll list", onKeyDown: moveByArrows },
    rows.reverse(),
    !complete && h(Notice, null, t("historyEnds")),
  );
}
