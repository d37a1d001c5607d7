// How documents look. What they say comes from the program, as string literals.
#let ink = rgb("#14211d")
#let rail = rgb("#52615b")
#let green = rgb("#0b5d52")

// Typst breaks these addresses by itself. Boxes in a link would make the file many times larger.
#let address = regex("^\(?https?://[A-Za-z0-9!#$%&*+,./:;=?@_~'-]+\)?[.,;]?$")

// A line can end at an empty box, which adds no character to a copied text.
#let broken(it) = if address in it.text { it } else { it.text.clusters().chunks(4).map(array.join).join(box()) }

#let written(title: "", subtitle: none, author: "", label: "", logo: none, footer: "", font-notice: "", language: "en", at: none, body) = {
  set document(title: title, author: author, date: at)
  set text(lang: language, size: 10.5pt, fill: ink, hyphenate: false)
  // Word files use Arial. Typst includes the last of these fonts, so every machine has one.
  set text(font: ("Arial", "Liberation Sans", "Noto Sans", "DejaVu Sans", "Libertinus Serif"))
  set par(leading: 0.68em, spacing: 1em)
  set page(
    paper: "a4",
    margin: (x: 2.4cm, top: 2.4cm, bottom: 2.6cm),
    footer: context {
      set text(size: 8.5pt, fill: rail)
      grid(columns: (1fr, auto), footer, counter(page).display("1 / 1", both: true))
    },
  )
  show heading.where(level: 1): set text(size: 13pt, fill: green)
  show heading.where(level: 2): set text(size: 11pt)
  show heading: set block(above: 1.5em, below: 0.8em)
  show std.title: set text(size: 20pt)
  show link: it => underline(text(fill: green, it))
  show raw: set text(size: 9pt)
  show regex("\S{28,}"): broken
  if logo != none { block(below: 1.2em, logo) }
  block(below: 1em, text(size: 9pt, fill: rail, strong(label)))
  std.title()
  if subtitle != none { par(text(fill: rail, subtitle)) }
  if "lacks-font" in sys.inputs { par(text(size: 9.5pt, fill: rail, emph(font-notice))) }
  body
}

// A paragraph, list or cell in its own direction of writing.
#let leftwards(body) = { set text(dir: rtl); body }
#let rightwards(body) = { set text(dir: ltr); body }

#let paragraph(style, body) = {
  if style == "muted" { par(text(size: 9.5pt, fill: rail, body)) } else { par(body) }
}

// A bold line stays with its text, and out of the document's outline.
#let lead-in(body) = block(sticky: true, above: 1.2em, below: 0.8em, strong(body))

// Typst includes this font, so the boxes look the same on every machine.
#let checklist(..items) = list(marker: [], body-indent: 0pt, ..items.pos().map(((mark, body)) => grid(
  columns: (1.1em, 1fr),
  if mark == "" [•] else { text(font: "DejaVu Sans Mono", top-edge: 0.66em, mark) },
  body,
)))

#let facts(colon, pairs) = terms(
  separator: colon,
  hanging-indent: 1.2em,
  ..pairs.map(((label, value)) => terms.item(label, value)),
)

#let sheet(header, cells, ..layout) = context {
  // The widths of columns are calculated for Arial, so a wider font gets a smaller size.
  set text(size: 9.5pt * calc.min(1, 5.56pt / measure(text(size: 10pt, "0")).width))
  show table.cell.where(y: 0): strong
  table(
    stroke: (x, y) => (bottom: 0.5pt + rgb("#c9d2ce")),
    inset: (x: 5pt, y: 5pt),
    ..layout,
    table.header(..header),
    ..cells,
  )
}

#let chart(title, bars) = {
  let most = calc.max(1, ..bars.map(((_, number)) => number))
  let bar(number) = rect(width: 100% * number / most, height: 0.6em, fill: green)
  paragraph("normal", title)
  grid(
    columns: (auto, auto, 1fr),
    align: (start + horizon, right + horizon, start + horizon),
    gutter: 0.6em,
    ..bars.map(((label, number)) => (label, str(number), bar(number))).flatten(),
  )
}

#let rule = block(sticky: true, above: 2em, below: 0pt, line(length: 100%, stroke: 0.4pt + rail))
