// Ends the script of a page that draws nothing.

document.documentElement.dataset.ready = Math.round(performance.now());
