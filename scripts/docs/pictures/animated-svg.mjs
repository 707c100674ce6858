// Draws the frames of a Recorder as an SVG that plays in an <img>, so without scripts.
//
// The frames lie side by side like a film strip, which a CSS animation moves. Each distinct line is defined once.

const FONT_SIZE = 13;
const CELL = { width: 7.83, height: 18 };
const MARGIN = 16;

/** By ANSI colour number. */
const COLOURS = { 1: "#ff7b72", 2: "#56d364", 3: "#e3b341", 6: "#79c0ff" };

export function animatedSvg({ title, columns, rows, frames }) {
  const width = Math.ceil(columns * CELL.width) + 2 * MARGIN;
  const height = rows * CELL.height + 2 * MARGIN;
  const lineIds = new Map();
  const strip = frames.map(({ lines }, index) => frameGroup(lines, index * width, lineIds));
  const definitions = [...lineIds].map(([markup, id]) => `<text id="${id}" xml:space="preserve">${markup}</text>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}">
<title>${escaped(title)}</title>
<style>${styleSheet(frames, width)}</style>
<defs>
${definitions.join("\n")}
</defs>
<rect width="${width}" height="${height}" rx="8" fill="#161b22"/>
<g id="strip">
${strip.join("\n")}
</g>
</svg>
`;
}

/** Adds the frame's new lines to `lineIds`. */
function frameGroup(lines, left, lineIds) {
  const uses = lines.map((spans, row) => {
    if (spans.length === 0) return "";
    const markup = spans.map(spanMarkup).join("");
    if (!lineIds.has(markup)) lineIds.set(markup, `l${lineIds.size}`);
    return `<use href="#${lineIds.get(markup)}" y="${row * CELL.height}"/>`;
  });
  return `<g transform="translate(${left + MARGIN} ${MARGIN + FONT_SIZE})">${uses.join("")}</g>`;
}

function spanMarkup({ text, colour, bold }) {
  const fill = colour in COLOURS ? ` fill="${COLOURS[colour]}"` : "";
  const weight = bold ? ' font-weight="bold"' : "";
  return `<tspan${fill}${weight}>${escaped(text)}</tspan>`;
}

/** Without animation, the picture shows the last frame. */
function styleSheet(frames, width) {
  const total = frames.reduce((sum, { seconds }) => sum + seconds, 0);
  const showFrame = (index) => `transform: translateX(${-index * width}px)`;
  const keyframes = [];
  let elapsed = 0;
  for (const [index, { seconds }] of frames.entries()) {
    keyframes.push(`${((100 * elapsed) / total).toFixed(2)}% { ${showFrame(index)} }`);
    elapsed += seconds;
  }
  return `
text { font: ${FONT_SIZE}px Menlo, Consolas, "DejaVu Sans Mono", monospace; fill: #e6edf3; white-space: pre }
#strip { ${showFrame(frames.length - 1)}; animation: play ${total.toFixed(1)}s step-end infinite }
@media (prefers-reduced-motion) { #strip { animation: none } }
@keyframes play { ${keyframes.join(" ")} }
`;
}

function escaped(text) {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
