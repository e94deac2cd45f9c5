import { execFileSync } from "node:child_process";
import { chromium } from "playwright-core";

/** @import { Browser, BrowserContextOptions, Locator, Page } from "playwright-core" */

/** Only a broken page takes this long, even on a busy machine. */
const PATIENCE_MILLIS = 90_000;

export function launch() {
  return chromium.launch({
    executablePath: execFileSync("sh", ["-c", 'command -v "${CHROMIUM:-chromium}"'], {
      encoding: "utf8",
    }).trim(),
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--disable-lcd-text",
      "--no-proxy-server",
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
    ],
  });
}

/** A browser's tab with a projector's size, in a user's words. */
export class Tab {
  /**
   * Exceptions, dialogs and violations of the content security policy.
   *
   * @type {string[]}
   */
  problems = [];

  /** @type {Set<string>} */
  #failedRequests = new Set();

  /**
   * @param {Browser} browser
   * @param {string} address
   * @param {BrowserContextOptions} [options]
   */
  static async open(browser, address, options) {
    const context = await browser.newContext({
      viewport: { width: 1280, height: 720 },
      locale: "en",
      permissions: ["clipboard-read", "clipboard-write"],
      ...options,
    });
    context.setDefaultTimeout(PATIENCE_MILLIS);
    const tab = new Tab(await context.newPage());
    await tab.page.goto(address);
    return tab;
  }

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    page.on("pageerror", (error) => this.problems.push(error.stack ?? error.message));
    page.on("requestfailed", (request) =>
      this.#failedRequests.add(
        `${new URL(request.url()).pathname} ${request.failure()?.errorText}`,
      ),
    );
    this.#reloadAfterNetworkChanges();
    page.on("dialog", (dialog) => {
      this.problems.push(dialog.message());
      return dialog.dismiss();
    });
    page.on("console", (message) => {
      if (/Content Security|Trusted/i.test(message.text())) this.problems.push(message.text());
    });
  }

  /**
   * Chromium aborts all requests when another test starts a container. The page can't always
   * recover by itself, because main.js, which reloads it, may be among them.
   */
  #reloadAfterNetworkChanges() {
    let waiting = false;
    this.page.on("requestfailed", async (request) => {
      const aborted = request.failure()?.errorText === "net::ERR_NETWORK_CHANGED";
      if (waiting || !aborted || !["script", "stylesheet"].includes(request.resourceType())) return;
      waiting = true;
      // The page's own reload, or the end of the test, may interrupt these steps.
      await this.page.waitForLoadState().catch(() => {});
      waiting = false;
      await this.page.reload().catch(() => {});
    });
  }

  /**
   * @param {string} view
   * @param {Record<string, string>} [params]
   */
  async visit(view, params) {
    await this.page.evaluate(
      (hash) =>
        new Promise((done) => {
          const before = location.hash;
          const draw = () => requestAnimationFrame(done);
          location.hash = hash;
          // A frame may come before the event, and would still show the previous view.
          if (location.hash === before) draw();
          else addEventListener("hashchange", draw, { once: true });
        }),
      `/${view}?${new URLSearchParams(params)}`,
    );
  }

  /**
   * Waits for an element with a text.
   *
   * @param {string} selector
   * @param {string | RegExp} [hasText]
   */
  async see(selector, hasText) {
    const found = this.page.locator(selector, { hasText }).first();
    await found.waitFor();
    return found;
  }

  /**
   * @param {string} selector
   * @param {string | RegExp} [hasText]
   */
  seeNo(selector, hasText) {
    return this.page.locator(selector, { hasText }).first().waitFor({ state: "detached" });
  }

  /**
   * @param {string} selector
   * @param {string | RegExp} [hasText]
   */
  click(selector, hasText) {
    return this.page.locator(selector, { hasText }).first().click();
  }

  /**
   * @param {string} name a button's
   * @param {Page | Locator} [within]
   */
  press(name, within = this.page) {
    return within.getByRole("button", { name, exact: true }).click();
  }

  /**
   * @param {string} selector a button that copies
   * @returns {Promise<string>} the clipboard
   */
  async copy(selector) {
    await this.page.locator(selector).first().click();
    await this.see(selector, "Copied");
    return this.page.evaluate(() => navigator.clipboard.readText());
  }

  /** The command at the bottom, once it is that of the present address; empty if there is none. */
  async command() {
    await this.page.evaluate(() => new Promise(requestAnimationFrame));
    const bar = await this.see(".command-bar[aria-busy=false]");
    return (await bar.locator("code").allTextContents()).join("");
  }

  /**
   * Calls the console's server, as the page does.
   *
   * @template {keyof Api.Routes} P
   * @param {P} path
   * @param {string} [query]
   * @returns {Promise<Api.Routes[P]>}
   */
  ask(path, query = "") {
    return this.page.evaluate(async (target) => {
      const headers = { "X-Console-Proof": localStorage.getItem("proof") ?? "" };
      return (await fetch(`/api/${target}`, { headers })).json();
    }, `${path}?${query}`);
  }

  /** @param {string} name */
  member(name) {
    return this.page.getByRole("article", { name });
  }

  /**
   * @param {string} role
   * @returns {Promise<string>} a member's name
   */
  async whoIs(role) {
    return (await this.see(`.member:has(.badge:text-is("${role}")) h2`)).innerText();
  }

  /** What explains a failure. */
  async describe() {
    const screen = await this.page.innerText("body").catch(String);
    return [
      `tab: ${this.page.url().replace(/\?token=\w+/, "")}`,
      `problems: ${this.problems.splice(0)}`,
      `failed requests: ${[...this.#failedRequests].slice(-3)}`,
      `screen: ${screen.replace(/\s+/g, " ")}`,
    ].join("\n");
  }

  close() {
    return this.page.context().close();
  }
}
