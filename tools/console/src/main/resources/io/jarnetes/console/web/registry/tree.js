import { Fragment, h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formatNumber, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { amend, linkWith, positive } from "../core/route.js";
import { CommandLine } from "../ui/commands.js";
import { Badge, Toggle, keepInSight, moveByArrows } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Empty, whenLoaded } from "../ui/states.js";
import { Doubts } from "../values/salvage.js";
import { explainFolder, explainFoldersOf } from "./folders.js";
import { useSearchKeys } from "./search-keys.js";

/** A folder shows one page at a time, so its size doesn't matter to the browser. */
const PAGE_KEYS = 100;

/** @typedef {ViewProps["params"]} Address */

/** @param {ViewProps} props */
export function TreePanel({ params, state }) {
  const listing = useListing(
    "",
    params,
    `${state.status} ${state.compacted} ${positive(params.rev) ?? state.revision}`,
  );
  const { data } = listing.result;
  /** @param {Event} event */
  const onInput = (event) => amend({ q: /** @type {HTMLInputElement} */ (event.target).value });
  const list = useRef(/** @type {HTMLDivElement | null} */ (null));
  const keys = useSearchKeys(list, params.q, listing.result);
  return h(
    "section",
    { class: "panel tree", "aria-label": t("keys") },
    h(
      "label",
      { class: "search" },
      h(Icon, { name: "search" }),
      h("input", {
        type: "search",
        placeholder: t("search"),
        "aria-label": t("search"),
        maxLength: 200,
        value: params.q ?? "",
        onInput,
        ...keys,
      }),
    ),
    h(
      "div",
      { class: "scroll", ref: list, onKeyDown: moveByArrows },
      params.q && data && explainFoldersOf(data.entries.map((entry) => entry.key)),
      state.status === "loading"
        ? h("p", { class: "loading" }, t("status.loading"))
        : data?.entries.length === 0 && !listing.back
          ? nothingFound(params, data)
          : h(Entries, { listing, params }),
    ),
    h(
      "div",
      { class: "panel-foot" },
      h("span", { class: "grow" }, data && t("keyCount", { count: formatNumber(data.count) })),
      h(Toggle, { param: "deleted" }, t("showDeleted")),
    ),
  );
}

/**
 * @param {Address} params
 * @param {Api.Tree} tree
 */
function nothingFound({ q }, { deletedMatch }) {
  if (deletedMatch) {
    const show = h("a", { class: "button", href: linkWith({ deleted: 1 }) }, t("showDeleted"));
    return h(Empty, { icon: "search", title: t("onlyDeletedMatch") }, show);
  }
  return q
    ? h(Empty, { icon: "search", title: t("noMatch") }, t("noMatchAdvice"))
    : h(
        Empty,
        { icon: "key", title: t("noKeys") },
        t("noKeysAdvice"),
        h(CommandLine, { command: "etcdctl put foo bar" }),
      );
}

/**
 * @param {string} prefix
 * @param {Address} params
 * @param {string} version changes whenever something below the prefix does
 */
function useListing(prefix, params, version) {
  const { q } = params;
  const [paging, setPaging] = useState({ q, cursors: /** @type {string[]} */ ([]) });
  const cursors = paging.q === q ? paging.cursors : [];
  const result = useQuery(
    "registry/tree",
    {
      prefix,
      q,
      rev: positive(params.rev),
      deleted: Boolean(params.deleted),
      from: cursors.at(-1),
      limit: PAGE_KEYS,
    },
    { version },
  );
  const next = result.data?.next;

  // Turns to the page of a newly chosen key, once, so that the reader can turn away again.
  const target = params.prefix ?? params.key;
  useLayoutEffect(() => {
    if (!result.data || q || !target?.startsWith(prefix) || target === prefix) return;
    const listed = result.data.entries.some(({ key, folder }) =>
      folder ? target.startsWith(key) : target === key,
    );
    if (!listed && (next || cursors.length > 0)) setPaging({ q, cursors: [target] });
  }, [target, Boolean(result.data)]);

  return {
    result,
    back: cursors.length > 0 ? () => setPaging({ q, cursors: cursors.slice(0, -1) }) : null,
    on: next ? () => setPaging({ q, cursors: [...new Set([...cursors, next])] }) : null,
  };
}

/**
 * @param {{ listing: ReturnType<typeof useListing>, params: Address }} props
 * @returns {Children}
 */
function Entries({ listing: { result, back, on }, params }) {
  const list = useRef(/** @type {HTMLUListElement | null} */ (null));
  /**
   * @param {() => void} turn
   * @param {string} label
   */
  function pager(turn, label) {
    const onClick = () => {
      turn();
      list.current?.scrollIntoView();
    };
    return h("li", null, h("button", { class: "row pager", onClick }, label));
  }
  return whenLoaded(result, ({ entries }) =>
    h(
      "ul",
      { ref: list },
      back && pager(back, t("previousKeys")),
      entries.map((entry) =>
        h(entry.folder ? Folder : Leaf, { key: `${entry.folder} ${entry.key}`, entry, params }),
      ),
      on && pager(on, t("nextKeys")),
    ),
  );
}

/**
 * @param {{ entry: Api.Entry, params: Address }} props
 * @returns {Children}
 */
function Folder({ entry, params }) {
  /** @param {string | undefined} key */
  const holds = (key) => key?.startsWith(entry.key) ?? false;
  const [open, setOpen] = useState(entry.key === "/registry/");
  useLayoutEffect(() => setOpen((was) => was || holds(params.key)), [params.key]);
  useLayoutEffect(() => setOpen((was) => was || holds(params.prefix)), [params.prefix]);
  function onClick() {
    setOpen(!open);
    amend({ prefix: open ? null : entry.key });
  }
  /** @param {KeyboardEvent} event */
  function onKeyDown({ key }) {
    if (key === (open ? "ArrowLeft" : "ArrowRight")) onClick();
  }
  return h(
    "li",
    null,
    h(
      "button",
      { class: "row", "aria-expanded": open, onClick, onKeyDown },
      h(Icon, { name: open ? "down" : "right" }),
      h(Name, entry),
      h("span", { class: "number" }, formatNumber(entry.count)),
    ),
    explainFolder(entry.key),
    open && h(Contents, { entry, params }),
  );
}

/** @param {{ entry: Api.Entry, params: Address }} props */
function Contents({ entry, params }) {
  return h(Entries, {
    listing: useListing(entry.key, params, `${entry.revision} ${entry.count}`),
    params,
  });
}

/**
 * @param {{ entry: Api.Entry, params: Address }} props
 * @returns {Children}
 */
function Leaf({ entry, params }) {
  const current = entry.key === params.key;
  return h(
    "li",
    { ref: current ? keepInSight : null },
    h(
      "a",
      {
        class: "row",
        href: linkWith({ key: entry.key, prefix: null }),
        title: entry.key,
        "aria-current": current,
      },
      h(Icon, { name: "key" }),
      h(Name, { ...entry, name: entry.name || entry.key }),
      h(Doubts, { salvage: entry.salvage, brief: true }),
      entry.leased && h(Badge, null, t("lease")),
    ),
  );
}

/** @param {Api.Entry} entry */
function Name({ name, deleted, revision }) {
  const first = useRef(revision).current;
  return h(
    Fragment,
    null,
    h(deleted ? "del" : "span", { class: "grow name" }, name),
    // A new key restarts the animation.
    revision > first && h("span", { key: revision, class: "pulse" }),
    deleted && h(Badge, { tone: "bad" }, t("event.deleted")),
  );
}
