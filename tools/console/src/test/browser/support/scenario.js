import assert from "node:assert/strict";
import { it } from "node:test";
import { Tab } from "./browser.js";

/** @typedef {(...args: Parameters<typeof Tab.open>) => Promise<Tab>} OpenGuest */

/**
 * A test that also fails on the pages' exceptions. Its steps may open guests' tabs, which are closed
 * at its end.
 *
 * @param {Tab} tab
 * @returns {(name: string, steps: (openGuest: OpenGuest) => Promise<void>) => void}
 */
export function scenariosIn(tab) {
  return (name, steps) =>
    it(name, async () => {
      /** @type {Tab[]} */
      const guests = [];
      try {
        await steps(async (...args) => {
          const guest = await Tab.open(...args);
          guests.push(guest);
          return guest;
        });
        for (const each of [...guests, tab]) assert.deepEqual(each.problems, []);
      } catch (error) {
        await report(name, error, [...guests, tab]);
        throw error;
      } finally {
        await Promise.all(guests.map((guest) => guest.close()));
      }
    });
}

/**
 * Prints the error and the screens, with the mark by which hack/test repeats them at its end.
 *
 * @param {string} name
 * @param {unknown} error
 * @param {Tab[]} tabs
 */
async function report(name, error, tabs) {
  const cause = String(error instanceof Error ? error.stack : error).split("\n", 8);
  const screens = await Promise.all(tabs.map((tab) => tab.describe()));
  console.error([name, ...cause, ...screens].join("\n").replace(/^/gm, "  ! "));
}
