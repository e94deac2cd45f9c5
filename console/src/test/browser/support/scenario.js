import assert from "node:assert/strict";
import { it } from "node:test";

/**
 * A test that also fails on the page's exceptions, and then prints what was on screen.
 *
 * @param {import("./browser.js").Tab} tab
 * @returns {(name: string, steps: () => Promise<void>) => void}
 */
export function scenariosIn(tab) {
  return (name, steps) =>
    it(name, async () => {
      try {
        await steps();
        assert.deepEqual(tab.problems, []);
      } catch (error) {
        const screen = (await tab.page.innerText("body")).replace(/\s+/g, " ");
        console.error(`${name}: ${screen}`, tab.problems.splice(0));
        throw error;
      }
    });
}
