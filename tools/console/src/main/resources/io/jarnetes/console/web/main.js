// Chromium aborts all requests when a network interface comes or goes, as with each container that
// Docker starts. A module that has failed stays failed, so only a reload helps.
try {
  const [{ h, render }, { App }] = await Promise.all([import("preact"), import("./shell/app.js")]);
  render(h(App, null), document.body);
} catch (error) {
  const [load] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation")
  );
  console.error(error);
  document.body.textContent = "The console didn't load. Please reload the page. 請重新載入頁面。";
  if (load?.type === "navigate") location.reload();
}

export {};
