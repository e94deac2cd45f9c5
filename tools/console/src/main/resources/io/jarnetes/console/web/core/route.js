import { useLayoutEffect, useState } from "preact/hooks";
import { addressOf } from "./api.js";

/** Safari refuses more than 100 changes of the address in ten seconds, which a slider exceeds. */
const AMEND_MILLIS = 120;

/** The fragment that the address bar is about to show. */
let pending = "";
let timer = 0;
let home = "registry";

/** @param {Api.Info} info decides which view an address without one shows */
export function chooseHome({ challenge }) {
  home = challenge ? "challenge" : "registry";
  dispatchEvent(new Event("amend"));
}

/** What is on screen stands in the address, as `#/VIEW?PARAMS`. */
export function currentRoute() {
  const [, view, query] = /^#\/?([^?]*)\??(.*)$/.exec(pending || location.hash) ?? [];
  return { view: view || home, params: Object.fromEntries(new URLSearchParams(query)) };
}

export function useRoute() {
  const [route, setRoute] = useState(currentRoute);
  useLayoutEffect(() => {
    const update = () => setRoute(currentRoute());
    const navigated = () => {
      clearTimeout(timer);
      pending = "";
      update();
    };
    addEventListener("amend", update);
    addEventListener("hashchange", navigated);
    return () => {
      removeEventListener("amend", update);
      removeEventListener("hashchange", navigated);
    };
  }, []);
  return route;
}

/**
 * @param {string} view
 * @param {Params} [params]
 */
export function link(view, params) {
  return addressOf(`#/${view}`, { lang: currentRoute().params.lang, ...params });
}

/** @param {Params} changes to the current address */
export function linkWith(changes) {
  const { view, params } = currentRoute();
  return link(view, { ...params, ...changes });
}

/**
 * Changes the address without a new entry in the browser's history.
 *
 * @param {Params} changes
 */
export function amend(changes) {
  const before = location.hash;
  pending = linkWith(changes);
  dispatchEvent(new Event("amend"));
  clearTimeout(timer);
  timer = window.setTimeout(() => {
    // A link that was followed meanwhile wins, even if its event hasn't arrived yet.
    if (location.hash === before) history.replaceState(null, "", pending);
    pending = "";
  }, AMEND_MILLIS);
}

/** @param {string | undefined} text a parameter that should be a positive integer */
export function positive(text) {
  return /^[1-9]\d{0,14}$/.test(text ?? "") ? Number(text) : undefined;
}
