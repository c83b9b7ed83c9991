// The only script of explore.html draws the diagrams of its findings.

messageDiagrams().then(() => {
  document.documentElement.dataset.ready = Math.round(performance.now());
});
