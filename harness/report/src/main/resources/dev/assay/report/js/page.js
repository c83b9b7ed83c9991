// Assembles the report: the charts at once, and the rest when the operations are unpacked.

// Things that can be selected. Each has a period, and lines that describe it.
function operationItem(data, operations, i) {
  return { line: operations.line[i], from: operations.start[i], to: operations.end[i],
    words: operationLines(data, operations, i) };
}

function markItem(mark) {
  return { line: mark.line, from: mark.at, to: mark.at, instant: true, words: markLines(mark) };
}

function faultItem(fault) {
  return { fault: fault.id, from: fault.asked, to: fault.healed, words: faultLines(fault) };
}

// A moment, with the faults and the operations that were under way.
function momentItem(data, operations, time) {
  const faults = data.faults.filter((fault) => fault.asked <= time && time <= fault.healed);
  const open = [];
  for (let i = 0; i < operations.count && operations.start[i] <= time; i++) {
    if (operations.end[i] >= time) {
      open[operations.flagged[i] ? "unshift" : "push"](i);
    }
  }
  const words = faults.slice(0, 4).map((fault) => (fault.kind + " " + fault.targets).trim())
    .concat(open.slice(0, 4).map((i) => clientName(data, operations, i) + ": " + operationWords(operations, i)));
  const more = faults.length + open.length - words.length;
  return { from: time, to: time, instant: true, words: ["at " + moment(time, 1000)]
    .concat(words.length === 0 ? "no fault or operation was under way" : words, more ? more + " more" : []) };
}

// Ties the timeline and the logs together: both show what is selected.
function selection(data, operations, view, picture) {
  const said = document.getElementById("timeline-said");
  let marked = {};
  const mark = (item, prefix) => {
    marked = item;
    picture.select(item);
    said.textContent = (prefix || "") + item.words.join(" · ");
  };
  const focus = (item) => view.focus(item.from - (item.instant ? 2e5 : 0), item.to + (item.instant ? 2e5 : 0));
  const showLogs = logView((time) => {
    const item = momentItem(data, operations, time);
    mark(item);
    focus(item);
  });
  const logs = (item) => showLogs({ from: item.from, to: item.to,
    title: item.words[0] + (item.instant ? "" : ", " + moment(item.from, 1000) + " – " + moment(item.to, 1000)) });
  return {
    marked: () => marked,
    start: (item) => item ? logs(item) : showLogs({ from: data.begin, to: data.begin, title: "" }),
    select(item) {
      mark(item);
      view.pan(0);
      logs(item);
    },
    goTo(item, prefix) {
      mark(item, prefix);
      focus(item);
      logs(item);
    },
  };
}

// The counterexample's operations and events, in the order of time.
function evidence(data, operations) {
  return operations.flaggedList.map((i) => operationItem(data, operations, i)).concat(data.marks.map(markItem))
    .sort((a, b) => a.from - b.from || a.line - b.line);
}

// Links into the timeline: #op=<line of the history>, #fault=<id>, #t=<microseconds> or
// #t=<from>-<to>, and the filters; those of one address hold together.
function deepLinks(data, operations, view, filter, selected, stops) {
  const stage = document.querySelector("#timeline .stage");
  let current = -1;
  const logFilters = [...document.getElementById("log-filters")?.elements ?? []].filter((one) => one.name);

  // The stretch that a moment of the address means.
  function stretch(text) {
    const [from, to] = text.split("-").map(Number);
    if (to > from) {
      view.show(from, to);
    } else if (Number.isFinite(from)) {
      selected.goTo(momentItem(data, operations, from));
    }
  }

  // An operation, or an event that is evidence, by its line.
  function line(index) {
    const stop = stops.findIndex((one) => one.line === index);
    const i = operations.line.indexOf(index);
    if (stop < 0 && i < 0) {
      return;
    }
    current = stop;
    selected.goTo(stop < 0 ? operationItem(data, operations, i) : stops[stop]);
  }

  function follow() {
    const hash = location.hash.slice(1);
    if (!hash.includes("=") || hash.startsWith("at=")) {
      return;
    }
    const asked = new URLSearchParams(hash);
    filter.set(Object.fromEntries(asked));
    logFilters.filter((one) => asked.has("log-" + one.name))
      .forEach((one) => one.value = asked.get("log-" + one.name));
    const fault = data.faults.find((one) => String(one.id) === asked.get("fault"));
    if (fault) {
      selected.goTo(faultItem(fault));
    }
    if (/^\d+$/.test(asked.get("op"))) {
      line(Number(asked.get("op")));
    }
    if (asked.has("t")) {
      stretch(asked.get("t"));
    }
    document.getElementById("timeline").scrollIntoView({ block: "start" });
  }

  // What is looked at, as an address that leads here again.
  function address() {
    const { from, to } = view.state;
    const parts = ["t=" + Math.round(Math.max(0, from)) + "-" + Math.round(to)];
    const { line: index, fault } = selected.marked();
    if (index !== undefined || fault !== undefined) {
      parts.push(fault === undefined ? "op=" + index : "fault=" + fault);
    }
    logFilters.filter((one) => one.selectedIndex > 0 || (one.selectedIndex === undefined && one.value !== ""))
      .forEach((one) => parts.push("log-" + one.name + "=" + encodeURIComponent(one.value)));
    for (const [name, value] of Object.entries(filter.read())) {
      if (value !== "") {
        parts.push(name + "=" + encodeURIComponent(value));
      }
    }
    return location.href.replace(/#.*$/, "") + "#" + parts.join("&");
  }

  function nextFlagged(step) {
    if (stops.length === 0) {
      return;
    }
    current = current < 0 && step < 0 ? stops.length - 1
      : (current + step + stops.length) % stops.length;
    selected.goTo(stops[current], (current + 1) + " of " + stops.length + ": ");
    stage.scrollIntoView({ block: "nearest" });
  }

  window.addEventListener("hashchange", follow);
  // A browser reports no change if a link is followed twice in a row.
  document.addEventListener("click", (event) => {
    if (event.target.closest("a")?.getAttribute("href") === location.hash) {
      window.dispatchEvent(new HashChangeEvent("hashchange"));
    }
  });
  return { follow, nextFlagged, address };
}

async function main() {
  const data = JSON.parse(document.getElementById("data").textContent);
  const view = timeWindow(data.end);
  // The cluster's start can take half of a short run.
  view.show(data.begin - (data.end - data.begin) / 100, data.end);
  const drawn = [
    latencyChart(document.getElementById("latency-canvas"), data, view),
    throughputChart(document.getElementById("throughput-canvas"), data, view),
  ];
  const range = document.getElementById("timeline-range");
  let draws = 0;
  const drawAll = () => {
    const beganDrawing = performance.now();
    drawn.forEach((one) => one.draw());
    const { from, to } = view.state;
    range.textContent = moment(Math.max(0, from), (to - from) / 100) + " – "
      + moment(Math.min(data.end, to), (to - from) / 100);
    document.documentElement.dataset.draw = ++draws + " " + (performance.now() - beganDrawing).toFixed(1);
  };
  const redraw = onceAFrame(drawAll);
  view.listen(redraw);
  drawAll();

  const canvas = document.getElementById("timeline-canvas");
  const operations = await readOperations(data.operations);
  operations.shown = new Uint8Array(operations.count).fill(1);
  const picture = timeline(canvas, data, operations, view);
  drawn.push(picture);
  const table = operationTable(data, operations, view);
  const filter = operationFilter(operations, () => {
    picture.filtered();
    redraw();
    table();
  });
  view.listen(onceAFrame(table));
  const stops = evidence(data, operations);
  const selected = selection(data, operations, view, picture);
  const links = deepLinks(data, operations, view, filter, selected, stops);
  pointer(canvas, data, operations, view, picture, links, selected);
  copyButton(document.getElementById("timeline-link"), links.address, () => {
    location.hash = links.address().replace(/^[^#]*#/, "");
    return "See address bar";
  });
  drawAll();
  await selected.start(stops.at(-1));
  links.follow();
  await messageDiagrams();

  new ResizeObserver(redraw).observe(canvas);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
  window.addEventListener("beforeprint", () => {
    document.documentElement.dataset.theme = "light";
    drawAll();
  });
  window.addEventListener("afterprint", () => {
    delete document.documentElement.dataset.theme;
    drawAll();
  });
  document.documentElement.dataset.ready = Math.round(performance.now());
}

main();
