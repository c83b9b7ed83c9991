// The merged logs; LogPack writes the chunks. Only the lines around one moment are in the document.

const LOG_LEVELS = ["debug", "info", "warning", "error"];
const LINES_PER_PAGE = 100;
const MOST_LINES = 1000;
const AT_THE_LATEST = 1;
const UNTIMED = 2;
const INVISIBLE = /[^\P{C}\t]|[\u2028\u2029]/gu;

// Finds the lines that pass a filter. A position is a chunk and the index of a line in it.
function logReader(index) {
  const recent = new Map();

  async function text(chunk) {
    if (!recent.has(chunk)) {
      if (recent.size > 8) {
        recent.delete(recent.keys().next().value);
      }
      recent.set(chunk, unzipped("log-chunk-" + chunk).then((bytes) => new TextDecoder().decode(bytes)));
    }
    return recent.get(chunk);
  }

  function parsed(row, chunk, at) {
    const [time, source, level, timing] = row.split("\t", 4);
    const rest = row.slice(time.length + source.length + level.length + timing.length + 4);
    return { chunk, at, time: +time, source: +source, level: +level, timing: +timing, text: rest };
  }

  async function lines(chunk, filter) {
    const wanted = (source, level) => (filter.source < 0 || source === filter.source) && level >= filter.level;
    if (!Object.entries(index.chunks[chunk].worst).some(([source, level]) => wanted(+source, level))) {
      return [];
    }
    const all = await text(chunk);
    if (!filter.pattern.test(all)) {
      return [];
    }
    return all.split("\n").slice(0, -1).map((row, at) => parsed(row, chunk, at))
      .filter((line) => wanted(line.source, line.level) && filter.pattern.test(line.text));
  }

  return {
    // The position of the first line at or after a time.
    async position(time) {
      const chunk = index.chunks.findIndex((each) => each.to >= time);
      if (chunk < 0) {
        return { chunk: index.chunks.length, at: 0 };
      }
      return { chunk, at: (await text(chunk)).split("\n").findIndex((row) => parseInt(row, 10) >= time) };
    },

    // A page of lines from a position on, or before it. Gives up as soon as `isStale` says so.
    async page(from, direction, filter, isStale) {
      let found = [];
      let chunk = direction < 0 ? Math.min(from.chunk, index.chunks.length - 1) : from.chunk;
      for (; chunk >= 0 && chunk < index.chunks.length; chunk += direction) {
        const own = (await lines(chunk, filter))
          .filter((line) => line.chunk !== from.chunk || (line.at >= from.at) === (direction > 0));
        found = found.concat(direction > 0 ? own : own.reverse());
        if (found.length > LINES_PER_PAGE || isStale()) {
          break;
        }
      }
      const some = found.slice(0, LINES_PER_PAGE);
      return { lines: direction > 0 ? some : some.reverse(), more: found.length > LINES_PER_PAGE };
    },
  };
}

// Returns a function that shows the lines around a period. `picked` receives a selected line's time.
function logView(picked) {
  if (!document.getElementById("logs")) {
    return async () => {};
  }
  const index = JSON.parse(document.getElementById("log-index").textContent);
  const reader = logReader(index);
  const [form, frame, list, status, earlier, later] = ["filters", "frame", "lines", "status", "earlier", "later"]
    .map((name) => document.getElementById("log-" + name));
  let period = { from: 0, to: 0, title: "" };
  let shown = [];
  let requests = 0;

  function filter() {
    return {
      source: index.sources.indexOf(form.elements.source.value),
      level: Number(form.elements.level.value),
      pattern: new RegExp(form.elements.text.value.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "i"),
    };
  }

  function row(line) {
    const during = period.title !== "" && line.time >= period.from && line.time <= period.to;
    const made = element("div", "log-line " + LOG_LEVELS[line.level] + (during ? " during" : ""), "");
    const time = line.timing === UNTIMED ? "–" : (line.timing === AT_THE_LATEST ? "≤" : "") + moment(line.time, 1000);
    const text = line.text.replace(/\r$/, "")
      .replace(INVISIBLE, (each) => "\\u" + each.codePointAt(0).toString(16).padStart(4, "0"));
    made.append(element("button", "when", time), element("b", "", index.sources[line.source]), element("bdi", "", text));
    made.addEventListener("click", () => {
      if (getSelection().isCollapsed) {
        list.querySelector(".chosen")?.classList.remove("chosen");
        made.classList.add("chosen");
        picked(line.time);
      }
    });
    line.row = made;
    return made;
  }

  // Runs a search that a later one makes stale. The frame is busy until the last one has ended.
  async function searching(search) {
    const own = ++requests;
    frame.ariaBusy = "true";
    status.textContent = "searching…";
    await search(() => own !== requests);
    if (own === requests) {
      frame.ariaBusy = "false";
      const all = earlier.hidden && later.hidden;
      status.textContent = shown.length === 0 ? "no line matches"
        : counted(shown.length, "line") + (all ? "" : " shown; there are more");
    }
  }

  function show() {
    return searching(async (isStale) => {
      const from = await reader.position(period.from);
      const [before, after] = await Promise.all([-1, 1].map((way) => reader.page(from, way, filter(), isStale)));
      if (!isStale()) {
        shown = before.lines.concat(after.lines);
        const mark = element("div", "log-mark", period.title);
        list.replaceChildren(...before.lines.map(row), mark, ...after.lines.map(row));
        earlier.hidden = !before.more;
        later.hidden = !after.more;
        frame.scrollTop = mark.offsetTop - frame.clientHeight / 3;
      }
    });
  }

  function extend(direction) {
    return searching(async (isStale) => {
      const edge = shown.at(direction < 0 ? 0 : -1);
      const from = { chunk: edge.chunk, at: edge.at + (direction < 0 ? 0 : 1) };
      const page = await reader.page(from, direction, filter(), isStale);
      if (!isStale()) {
        const offset = edge.row.offsetTop - frame.scrollTop;
        list[direction < 0 ? "prepend" : "append"](...page.lines.map(row));
        shown = direction < 0 ? page.lines.concat(shown) : shown.concat(page.lines);
        const extra = Math.max(0, shown.length - MOST_LINES);
        shown.splice(direction < 0 ? MOST_LINES : 0, extra).forEach((line) => line.row.remove());
        (direction < 0 ? earlier : later).hidden = !page.more;
        (direction < 0 ? later : earlier).hidden &&= extra === 0;
        frame.scrollTop = edge.row.offsetTop - offset;
      }
    });
  }

  form.addEventListener("input", show);
  form.addEventListener("submit", (event) => event.preventDefault());
  form.addEventListener("reset", () => setTimeout(show, 0));
  earlier.addEventListener("click", () => extend(-1));
  later.addEventListener("click", () => extend(1));
  return (selected) => {
    period = selected;
    return show();
  };
}
