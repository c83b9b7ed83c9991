// The message diagram; the writer is MessageDiagram. Only the visible rows are in the document.

// On a phone, the lanes are narrow, and a row has three lines beside them.
const NARROW = matchMedia("(max-width: 640px)").matches;
const ROW = NARROW ? 45 : 20;
const TIME_WIDTH = NARROW ? 0 : 82;
const CLIENT_WIDTH = NARROW ? 4 : 11;
const MOST_CLIENT_LANES = 12;
const REPEATED = 1;
const MARKED = 2;
const EVIDENCE = 4;
const UNRELATED = 8;

function element(tag, style, text) {
  const made = document.createElement(tag);
  made.className = style;
  made.textContent = text;
  return made;
}

// Taken from a parsed element, so that the page contains no address.
const LANES_NAMESPACE = new DOMParser().parseFromString("<svg/>", "text/html").body.firstChild
  .namespaceURI;

function shape(tag, style, attributes) {
  const made = document.createElementNS(LANES_NAMESPACE, tag);
  made.setAttribute("class", style);
  for (const [name, value] of Object.entries(attributes)) {
    made.setAttribute(name, value);
  }
  return made;
}

function seconds(nanos) {
  return (nanos / 1e9).toFixed(6) + " s";
}

function counted(number, thing) {
  return number + " " + thing + (number === 1 ? "" : "s");
}

// The number of rows up to and including a time.
function rowsUntil(rows, time) {
  let low = 0;
  for (let high = rows.length; low < high;) {
    const middle = (low + high) >> 1;
    if (rows[middle].time <= time) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

function isHidden(row, wanted) {
  return !(row.flags & (MARKED | EVIDENCE))
    && (wanted[row.kind] === false || (!wanted.unrelated && (row.flags & UNRELATED) !== 0));
}

// The rows that pass the filters. One row stands for each longer run of repeated messages.
function shownRows(all, wanted) {
  const shown = [];
  let run = [];
  const fold = () => {
    if (run.length >= 6) {
      const text = run.length + " repeated messages, until " + seconds(run[run.length - 1].time);
      shown.push({ time: run[0].time, kind: "fold", who: "", text, ends: [], flags: 0, run });
    }
    run = [];
  };
  for (const row of all) {
    if (row.flags & REPEATED && !wanted.repeated && !row.unfolded) {
      run.push(row);
    } else if (!isHidden(row, wanted)) {
      fold();
      shown.push(row);
    }
  }
  fold();
  return withDiskRuns(shown);
}

function diskRunText(run, file) {
  const isSync = (row) => row.text.startsWith("syncs");
  const syncs = run.filter(isSync).length;
  const writes = counted(run.length - syncs, "write");
  if (syncs === run.length) {
    return `syncs ${file} ${syncs} times`;
  }
  if (syncs === 0) {
    return `${writes} of ${file}, without a sync`;
  }
  const end = isSync(run[run.length - 1]) ? "ending with a sync" : "ending with a write";
  return `${writes} and ${counted(syncs, "sync")} of ${file}, ${end}`;
}

// One row stands for a node's successive writes and syncs of one file.
function withDiskRuns(rows) {
  const file = (row) => row.kind === "disk" && !row.flags && !row.unfolded
    && /^(?:syncs (\S+)$|writes .*? of (\S+): )/.exec(row.text)?.slice(1).join("");
  const shown = [];
  for (let from = 0, to = 1; from < rows.length; from = to++) {
    const name = file(rows[from]);
    while (name && to < rows.length && rows[to].node === rows[from].node && file(rows[to]) === name) {
      to++;
    }
    const run = rows.slice(from, to);
    shown.push(...run.length < 3 ? run
      : [{ ...run[run.length - 1], text: diskRunText(run, name), bytes: "", run }]);
  }
  return shown;
}

function laneLayout(data, all) {
  const lanes = Math.min(data.slots, MOST_CLIENT_LANES);
  const slot = (row) => Number(row.peer) % data.slots % lanes;
  const used = [...new Set(all.filter((row) => row.kind === "request").map(slot))];
  used.sort((a, b) => a - b);
  const left = TIME_WIDTH + Math.max(NARROW ? 12 : 48, used.length * CLIENT_WIDTH + 6);
  const step = NARROW ? Math.min(26, 110 / data.nodes.length) : Math.max(44, Math.min(104, 340 / data.nodes.length));
  return {
    left,
    step,
    width: left + step * data.nodes.length,
    clients: used.map((_, i) => left - 8 - (used.length - 1 - i) * CLIENT_WIDTH),
    client: (row) => left - 8 - (used.length - 1 - used.indexOf(slot(row))) * CLIENT_WIDTH,
    node: (name) => data.nodes.includes(name) ? left + step * (data.nodes.indexOf(name) + 0.5) : NaN,
  };
}

function arrow(svg, style, x1, y1, x2, y2) {
  const length = Math.hypot(x2 - x1, y2 - y1);
  const dx = (x2 - x1) / length * 7;
  const dy = (y2 - y1) / length * 7;
  svg.append(shape("path", style, { d: `M${x1} ${y1}L${x2} ${y2}` }));
  svg.append(shape("path", style + " head", {
    d: `M${x2} ${y2}L${x2 - dx - dy / 2.4} ${y2 - dy + dx / 2.4}`
      + `L${x2 - dx + dy / 2.4} ${y2 - dy - dx / 2.4}Z`,
  }));
}

function drawMessage(svg, row, y, place, yOf, tone) {
  const from = place.node(row.node);
  const to = place.node(row.peer);
  if (row.ends.length === 0) {
    const x = from + Math.sign(to - from) * place.step * 0.55;
    svg.append(shape("path", "lost " + tone, {
      d: `M${from} ${y}L${x} ${y + 5}m-3.5 -3.5l7 7m0 -7l-7 7`,
    }));
  }
  for (const end of row.ends) {
    const late = end - row.time > 6e7;
    const lands = late ? Math.max(y + 5, yOf(end) - ROW / 2) : Math.max(y + 5, yOf(end) - 3);
    arrow(svg, "message " + (late ? "late " : "") + tone, from, y, to, lands);
  }
}

function drawEvent(svg, row, y, place, yOf, chosen) {
  const x = place.node(row.node);
  const tone = chosen ? "chosen" : row.flags & EVIDENCE ? "evidence" : row.flags & MARKED ? "marked" : "";
  if (row.kind === "fault") {
    svg.append(shape("path", "rule", { d: `M${place.left} ${y}H${place.width}` }));
  } else if (Number.isNaN(x) || row.kind === "late") {
    return;
  } else if (row.kind === "message") {
    if (!Number.isNaN(place.node(row.peer))) {
      drawMessage(svg, row, y, place, yOf, tone);
    }
  } else if (row.kind === "request") {
    arrow(svg, "call " + tone, place.client(row), y, x, y);
  } else if (row.kind === "response") {
    const client = place.client(row);
    svg.append(shape("path", "open " + tone, { d: `M${client} ${yOf(row.ends[0]) - ROW / 2}V${y}` }));
    arrow(svg, "call " + tone, x, y, client, y);
  } else if (row.kind === "disk" || row.kind === "loss") {
    const style = row.kind + (/^syncs|with a sync$/.test(row.text) ? " sync " : " ") + tone;
    svg.append(shape("rect", style, { x: x - 4, y: y - 4, width: 8, height: 8 }));
  } else {
    svg.append(shape("circle", row.kind + " " + tone, { cx: x, cy: y, r: row.kind === "log" ? 2.5 : 4 }));
  }
}

function hexDump(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += 24) {
    const part = [...bytes.slice(at, at + 24)];
    const hex = part.map((each) => each.charCodeAt(0).toString(16).padStart(2, "0")).join(" ");
    lines.push(hex.padEnd(73) + part.join("").replace(/[^ -~]/g, "."));
  }
  return lines.join("\n");
}

function details(row, data) {
  const lines = [seconds(row.time) + "  " + (row.who + "  " + row.text).trim()];
  if (row.kind === "message") {
    lines.push(row.ends.length ? "delivered at " + row.ends.map(seconds).join(" and ") : "never delivered");
  }
  if (row.bytes) {
    lines.push("", /^[\t\r\n -~]*$/.test(row.bytes) ? row.bytes.trimEnd() : hexDump(row.bytes));
    lines.push((row.length > row.bytes.length ? "… of " : "") + counted(row.length, "byte"));
  }
  if (data.traced) {
    lines.push("", "Stop a replay here: " + data.command + " --stop-at " + (row.time / 1e9).toFixed(9));
  }
  return lines.join("\n");
}

// Each node's last report at a time.
function drawHead(head, data, states, place, time) {
  const clients = element("div", "clients", NARROW ? "" : "clients");
  clients.style.width = place.left + "px";
  head.replaceChildren(clients, ...data.nodes.map((node) => {
    const own = states.get(node);
    const last = own[rowsUntil(own, time) - 1];
    const cell = element("div", "", "");
    cell.style.width = place.step + "px";
    const words = last ? last.text.split(" ") : [""];
    const down = last && last.kind === "node" && last.text !== "starts";
    cell.append(element("b", "", node), NARROW ? "" : " " + (down ? "down" : words[0].replace("starts", "")));
    if (last && last.kind === "state" && !NARROW) {
      cell.append(element("small", "", words.slice(1).join(" ")));
      cell.title = last.text;
    }
    return cell;
  }), element("div", "when", NARROW ? "" : "as last reported at " + seconds(time)));
}

function messageDiagrams() {
  return Promise.all([...document.querySelectorAll(".message-diagram")].map(messageDiagram));
}

async function messageDiagram(figure) {
  const frame = figure.querySelector(".lanes");
  frame.classList.toggle("narrow", NARROW);
  const data = JSON.parse(new TextDecoder().decode(await unzipped(figure.dataset.source)));
  figure.querySelectorAll(".traced").forEach((each) => { each.hidden = !data.traced; });
  figure.querySelector(".excerpt").hidden = !data.excerpt;
  const all = data.rows.map(([time, kind, node, peer, text, bytes, length, ends, flags, who]) =>
    ({ time, kind, node, peer, text, bytes, length, ends, flags, who }));
  const states = new Map(data.nodes.map((node) => [node, all.filter((row) => row.node === node
    && (row.kind === "state" || (row.kind === "node" && /^(is down|exits|starts)/.test(row.text))))]));
  const reporting = new Map([...states].map(([node, own]) =>
    [node, own.some((row) => row.kind === "state") ? own : []]));
  const place = laneLayout(data, all);
  const [bar, head, body, detail] = ["bar", "head", "body", "detail"]
    .map((name) => figure.querySelector(".lanes-" + name));
  const boxes = [...bar.querySelectorAll("[type=checkbox]")];
  const few = all.filter((row) => row.flags & UNRELATED).length <= 200;
  boxes.forEach((box) => { box.checked = box.name === "unrelated" ? few : box.name !== "repeated"; });
  const values = Math.max(0, ...[...reporting.values()].map((own) =>
    own.reduce((most, row) => row.kind === "state" ? Math.max(most, row.text.split(" ").length - 1) : most, 0)));
  head.style.height = 26 + (NARROW ? 0 : 13 * values) + "px";
  let rows = [];
  let long = [];
  let chosen = null;

  function draw() {
    const first = Math.max(0, Math.floor(frame.scrollTop / ROW) - 2);
    const last = Math.min(rows.length, first + Math.ceil(frame.clientHeight / ROW) + 4);
    const height = (last - first) * ROW;
    const yOf = (time) => (rowsUntil(rows, time) - first) * ROW;
    const inside = (y) => Math.max(0, Math.min(height, y));
    const svg = shape("svg", "", { width: place.width, height });
    for (const x of place.clients.concat(data.nodes.map(place.node))) {
      svg.append(shape("path", x < place.left ? "lane thin" : "lane", { d: `M${x} 0V${height}` }));
    }
    for (const [node, style, from, to] of data.spans) {
      const [top, bottom] = [inside(yOf(from) - ROW / 2), inside(yOf(to) - ROW / 2)];
      if (top < bottom) {
        svg.append(shape("path", "span " + style, { d: `M${place.node(node)} ${top}V${bottom}` }));
      }
    }
    const part = element("div", "lanes-part", "");
    part.style.top = first * ROW + "px";
    const crossing = long.filter(([i, low, high]) => (i < first || i >= last) && low < last && high >= first);
    for (const [i] of crossing.slice(0, 200)) {
      drawEvent(svg, rows[i], (i - first + 0.5) * ROW, place, yOf, rows[i] === chosen);
    }
    for (let i = first; i < last; i++) {
      drawEvent(svg, rows[i], (i - first + 0.5) * ROW, place, yOf, rows[i] === chosen);
      part.append(rowElement(rows[i]));
    }
    part.append(svg);
    body.replaceChildren(part);
    const seen = rows.indexOf(chosen, first);
    const at = seen >= 0 && seen < last ? chosen : rows[Math.min(first + 2, rows.length - 1)];
    drawHead(head, data, states, place, at ? at.time : 0);
  }

  function rowElement(row) {
    const line = element("div", "row " + row.kind + (row.flags & MARKED ? " marked" : "")
      + (row.flags & EVIDENCE ? " evidence" : "") + (row === chosen ? " chosen" : ""), "");
    const time = element("span", "time", seconds(row.time));
    if (NARROW) {
      line.style.paddingLeft = place.width + "px";
    } else {
      time.style.width = place.width + "px";
    }
    line.append(time, element("span", "who", row.who), element("bdi", "", row.text));
    line.addEventListener("click", () => {
      if (row.run) {
        row.run.forEach((each) => { each.unfolded = true; });
        filter();
      }
      choose(row.run ? row.run[0] : row, false);
    });
    return line;
  }

  function filter() {
    rows = shownRows(all, Object.fromEntries(boxes.map((box) => [box.name, box.checked])));
    body.style.height = rows.length * ROW + "px";
    long = [];
    rows.forEach((row, i) => {
      if (row.ends.length && row.kind !== "late") {
        const other = rowsUntil(rows, row.ends[row.ends.length - 1]);
        if (Math.abs(other - i) > 2) {
          long.push([i, Math.min(i, other), Math.max(i, other)]);
        }
      }
    });
  }

  function choose(row, centred, quiet) {
    chosen = row;
    const y = rows.indexOf(row) * ROW;
    const room = frame.clientHeight - head.offsetHeight;
    if (centred || y < frame.scrollTop || y + ROW > frame.scrollTop + room) {
      frame.scrollTop = y - room * 0.55;
    }
    detail.hidden = quiet === true || !row || row.run !== undefined;
    detail.textContent = detail.hidden ? "" : details(row, data);
    draw();
  }

  function goTo(time, quiet) {
    const last = Math.max(0, rowsUntil(rows, time) - 1);
    const same = rows.slice(Math.max(0, last - 20), last + 1).filter((row) => row.time === time);
    const delivered = rows.find((row) => row.kind === "message" && row.ends.includes(time));
    choose(same.find(matters) || same.pop() || delivered || rows[last], true, quiet);
  }

  function step(direction, test) {
    const from = rows.indexOf(chosen);
    for (let n = 1; n <= rows.length; n++) {
      const row = rows[(from + direction * n + 2 * rows.length) % rows.length];
      if (test(row)) {
        choose(row, false);
        return true;
      }
    }
    return false;
  }

  const matters = (row) => row.flags & (MARKED | EVIDENCE) || row.kind === "fault" || row.kind === "loss";
  bar.querySelectorAll("[data-go]").forEach((button) =>
    button.addEventListener("click", () => step(Number(button.dataset.go), matters)));
  boxes.forEach((box) => box.addEventListener("change", () => {
    const middle = rows[Math.min(rows.length - 1, Math.floor((frame.scrollTop + frame.clientHeight / 2) / ROW))];
    filter();
    goTo(middle ? middle.time : 0, true);
  }));
  figure.querySelector(".lanes-find").addEventListener("keydown", (event) => {
    const text = event.target.value.toLowerCase();
    if (event.key === "Enter") {
      const found = step(event.shiftKey ? -1 : 1, (row) => (row.who + " " + row.text).toLowerCase().includes(text));
      bar.querySelector("[role=status]").textContent = found ? "" : "no match";
    }
  });
  frame.addEventListener("keydown", (event) => {
    const direction = { ArrowDown: 1, ArrowUp: -1, n: 1, p: -1 }[event.key];
    if (direction) {
      event.preventDefault();
      step(direction, event.key.length > 1 ? () => true : matters);
    }
  });
  const linked = () => /^#at=(\d+)$/.exec(location.hash);
  window.addEventListener("hashchange", () => {
    if (linked()) {
      goTo(Number(linked()[1]));
      frame.scrollIntoView({ block: "nearest" });
    }
  });
  frame.addEventListener("scroll", onceAFrame(draw));
  filter();
  goTo(linked() ? Number(linked()[1]) : data.focus, !linked());
  frame.dataset.ready = Math.round(performance.now());
}
