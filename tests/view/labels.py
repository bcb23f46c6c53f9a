"""Finds labels that cover each other, by what the browser has drawn.

It knows nothing of how a page places them: it measures each line of text in the
document, and each call that writes on a canvas.
"""

# Window sizes in pixels: a desktop, a small laptop and a phone.
SIZES = ((1440, 900), (1024, 700), (390, 844))

# JavaScript that runs before the page, and records each text drawn on a canvas with its
# box in `canvas.words`. Copying a canvas into another copies that list too.
RECORD_TEXTS = """{
  const pen = CanvasRenderingContext2D.prototype;
  const { fillText, drawImage } = pen;
  pen.fillText = function (text, x, y, most = Infinity) {
    const size = this.measureText(text);
    const width = Math.min(size.width, most);
    const left = x - (this.textAlign === "center" ? width / 2 : 0);
    const { e, f } = this.getTransform();
    (this.canvas.words ??= []).push({
      text, left: left + e, right: left + e + width,
      top: y + f - size.actualBoundingBoxAscent,
      bottom: y + f + size.actualBoundingBoxDescent,
    });
    fillText.apply(this, arguments);
  };
  pen.drawImage = function (source) {
    this.canvas.words = [...(source.words ?? [])];
    drawImage.apply(this, arguments);
  };
  const width = Object.getOwnPropertyDescriptor(HTMLCanvasElement.prototype, "width");
  Object.defineProperty(HTMLCanvasElement.prototype, "width", {
    ...width, set(value) { this.words = []; width.set.call(this, value); },
  });
}"""

# JavaScript that returns the layout's `faults`, such as overlapping or cut-off text, and
# the `count` of labels that it measured.
FIND_OVERLAPS = """(async () => {
  await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const boxes = [];
  const add = (text, element, { left, right, top, bottom }, source = {}) => {
    for (let up = element; up !== document.body; up = up.parentElement) {
      if (getComputedStyle(up).overflow !== "visible") {
        const clip = up.getBoundingClientRect();
        [left, right] = [Math.max(left, clip.left), Math.min(right, clip.right)];
        [top, bottom] = [Math.max(top, clip.top), Math.min(bottom, clip.bottom)];
      }
    }
    if (right > left && bottom > top) {
      boxes.push({ text, source, left, right, top, bottom });
    }
  };
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    if (node.data.trim() !== "" && node.parentElement.checkVisibility()) {
      range.selectNode(node);
      for (const { left, right, top, bottom, height } of range.getClientRects()) {
        /* Letters do not fill the height of their line. */
        add(node.data, node.parentElement,
          { left, right, top: top + height / 8, bottom: bottom - height / 8 }, node);
      }
    }
  }
  for (const dot of document.querySelectorAll("circle.dot")) {
    add("a dot", dot, dot.getBoundingClientRect());
  }
  const canvas = document.getElementById("diagram");
  for (const { text, left, right, top, bottom } of canvas?.words ?? []) {
    const { x, y } = canvas.getBoundingClientRect();
    add(text, canvas,
      { left: left + x, right: right + x, top: top + y, bottom: bottom + y });
  }
  const faults = boxes.flatMap((a, i) => boxes.slice(0, i)
    .filter((b) => a.source !== b.source &&
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5)
    .map((b) => `"${a.text.slice(0, 40)}" covers "${b.text.slice(0, 40)}"`));
  if (document.documentElement.scrollWidth > innerWidth) {
    faults.push("the page is wider than the window");
  }
  for (const card of document.querySelectorAll("#cause, .card")) {
    if (card.scrollWidth > card.clientWidth) {
      faults.push(`${card.id || card.className} is wider than its room`);
    }
  }
  const title = document.getElementById("sentence");
  if (title?.matches(".wrong") && title.scrollWidth > title.clientWidth &&
      document.querySelector(".card.violation")) {
    faults.push(`the headline is cut: ${title.textContent}`);
  }
  return { faults, count: boxes.length };
})()"""


def record_texts(page):
    """Records what is written on canvases. Call it once, before pages are opened."""
    page.call("Page.addScriptToEvaluateOnNewDocument", source=RECORD_TEXTS)


def resize(page, width, height):
    """Gives the window this size."""
    page.call("Emulation.setDeviceMetricsOverride", width=width, height=height,
              deviceScaleFactor=1, mobile=False)


def faults(page):
    """Returns a message for each overlap or overflow in the browser's current page."""
    found = page.evaluate(FIND_OVERLAPS)
    return found["faults"] if found["count"] >= 10 else ["there are hardly any labels"]
