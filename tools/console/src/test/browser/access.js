import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { scenariosIn } from "./support/scenario.js";

/** @param {import("./support/workshop.js").Workshop} workshop */
export function access(workshop) {
  const { browser, cluster, tab, page } = workshop;
  const scenario = scenariosIn(tab);

  const { origin } = new URL(cluster.address);

  scenario(
    "Without the token the page is locked; with it, the token leaves the address",
    async (openGuest) => {
      const guest = await openGuest(browser, origin);
      await guest.see(".empty", /locked.*console\.url/);
      assert.equal(await guest.page.locator(".top nav a").count(), 0);
      await guest.page.goto(`${origin}/?token=wrong`);
      await guest.see(".empty", "locked");
      await guest.page.goto(cluster.address);
      await guest.see(".status", "Live");
      assert.equal(guest.page.url(), `${origin}/`);
      const cookies = await guest.page.context().cookies();
      assert.deepEqual(
        cookies.map(({ httpOnly, sameSite }) => [httpOnly, sameSite]),
        [[true, "Strict"]],
      );
    },
  );

  scenario("The browser refuses markup in the page", async () => {
    const other = await page.context().newPage();
    await other.goto(origin);
    await assert.rejects(
      other.evaluate(() => document.createRange().createContextualFragment("<b>")),
      /TrustedHTML/,
    );
    await other.close();
  });

  // Another port of the same host gets the cookie sent along; another host doesn't.
  for (const host of ["127.0.0.1", "localhost"]) {
    scenario(`A page of another origin on ${host} can't read, act or frame`, async () => {
      const server = createServer((_, response) =>
        response
          .setHeader("Content-Type", "text/html")
          .end(
            `<iframe src="${origin}"></iframe><form method="post" enctype="text/plain" action="${origin}/api/raft/action"><input name='{"action":"mend","x":"' value='"}'><button>Go</button></form>`,
          ),
      );
      await once(server.listen(0, "127.0.0.1").unref(), "listening");
      const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
      const other = await page.context().newPage();
      const [framing] = await Promise.all([
        other.waitForEvent("requestfailed"),
        other.goto(`http://${host}:${port}`),
      ]);
      assert.equal(framing.failure()?.errorText, "net::ERR_BLOCKED_BY_RESPONSE");
      const proof = await page.evaluate(() => localStorage.getItem("proof"));
      await assert.rejects(
        other.evaluate(
          (url) => fetch(url, { credentials: "include" }),
          `${origin}/api/events?proof=${proof}`,
        ),
        /Failed to fetch/,
      );
      const [response] = await Promise.all([
        other.waitForResponse(/action/),
        other.click("button"),
      ]);
      assert.equal(response.status(), 403);
      await other.close();
      server.close();
    });
  }
}
