import type { Given } from '../../../../kit/index.ts'
import type { GivenDiagram } from '../../protocol/diagram.ts'
import { deliveriesOf } from './multicasts.ts'
import { lanesOf, MAX_EVENTS, MAX_LANES, MAX_ROW, type Row } from './rows.ts'

const MAX_MULTICASTS = 8

export function readDiagram(given: Given): GivenDiagram {
  const diagram = given.field('diagram')
  const messages = given.field('messages')
  const multicasts = given.field('multicasts')
  if (!multicasts.isEmpty)
    return diagram.isEmpty && messages.isEmpty
      ? readMulticasts(multicasts)
      : multicasts.refuse('expected either multicasts or a diagram with messages, found both; clear one of them')
  const rows = readRows(diagram)
  if (rows.every(({ events }) => events.length === 0)) addBetweenProcesses(rows, messages)
  else addBetweenEvents(rows, messages)
  const field = diagram.isEmpty ? messages : diagram
  const names = rows.flatMap(({ events }) => events.map(({ name }) => name))
  const twice = names.find((name, i) => names.indexOf(name) < i)
  const advice = names.every((name) => /^\d+$/.test(name))
    ? '; to compare timestamps, choose the example “Bare vectors”'
    : ''
  if (twice !== undefined) field.refuse(`expected each event to have its own name, found ${twice} twice${advice}`)
  const lower = rows.map(({ name }) => name.toLowerCase())
  const near = rows.find((_, i) => lower.indexOf(lower[i] ?? '') < i)
  if (near !== undefined) field.note(`${near.name} is a process of its own, because letter case counts`)
  if (names.length > MAX_EVENTS) field.refuse(`expected at most ${MAX_EVENTS} events, found ${names.length}`)
  if (rows.length > MAX_LANES) field.refuse(`expected at most ${MAX_LANES} processes, found ${rows.length}`)
  return { lanes: lanesOf(rows.length > 0 ? rows : ['P1', 'P2'].map((name) => ({ name, events: [] }))) }
}

function checkedName(name: string, field: Given): string {
  if (/^[\p{L}\p{N}][\p{L}\p{N}_.'′]{0,7}$/u.test(name)) return name
  return field.refuse(`expected a name of up to 8 letters or digits, found “${name.slice(0, 40)}”`)
}

const readRows = (diagram: Given): Row[] =>
  diagram.rows(MAX_LANES, 'processes').map(([process, row]) => {
    const events: Row['events'] = []
    let gaps = 0
    if (row.text.includes(':')) row.expected('one process in each line, as in “P1: a b c”')
    for (const { text } of row.words(MAX_ROW, 'events and gaps')) {
      if (text !== '_') events.push({ name: checkedName(text, row), gaps })
      gaps = text === '_' ? gaps + 1 : 0
    }
    return { name: checkedName(process, diagram), events }
  })

/** Reads `a>b, c -> d and m3: e→f`. A message has the number of its label, or else of its place. */
function readArrows(messages: Given): { from: string; to: string; number: string }[] {
  const words = messages.words(5 * MAX_EVENTS, 'words').map(({ text }) => text)
  const text = words
    .join(' ')
    .replaceAll(/ ?(?:-{0,2}>|→| to ) ?/g, '>')
    .replaceAll(' and ', ' ')
    .replace(/\.$/, '')
  return [...text.matchAll(/(?:m(\d{1,3}) )?(\S+)/gi)].map(([, label, arrow = ''], i) => {
    const [from = '', to = '', ...more] = arrow.split('>')
    if (from === '' || to === '' || more.length > 0)
      messages.refuse(`expected a message such as a>d, found “${arrow.slice(0, 40)}”`)
    return { from: checkedName(from, messages), to: checkedName(to, messages), number: label ?? `${i + 1}` }
  })
}

function addBetweenEvents(rows: readonly Row[], messages: Given): void {
  const all = rows.flatMap((row) => row.events.map((event) => ({ row, event })))
  const find = (name: string) =>
    all.find(({ event }) => event.name === name) ??
    messages.refuse(
      `there is no event “${name}”; add it to the diagram, or clear the diagram to send between processes`,
    )
  for (const { from, to } of readArrows(messages)) {
    const sender = find(from)
    const { row, event } = find(to)
    if (sender.row === row)
      messages.refuse(`expected a message between two processes, found ${from}>${to} within ${row.name}`)
    if (event.from !== undefined)
      messages.refuse(`expected ${to} to receive one message, found two; add an event for the second`)
    event.from = from
  }
}

/** Every process handles its sends and receives in the order of the list. */
function addBetweenProcesses(rows: Row[], messages: Given): void {
  const arrows = readArrows(messages)
  for (const name of arrows.flatMap(({ from, to }) => [from, to]).toSorted())
    if (!rows.some((row) => row.name === name)) rows.push({ name, events: [] })
  for (const { from, to, number } of arrows) {
    if (from === to) messages.refuse(`expected a message between two processes, found ${from}>${to}`)
    rows.find(({ name }) => name === from)?.events.push({ name: `s${number}` })
    rows.find(({ name }) => name === to)?.events.push({ name: `r${number}`, from: `s${number}` })
  }
}

/** The diagram's events are the sends, and the deliveries in causal order. */
function readMulticasts(field: Given): GivenDiagram {
  const rows = field
    .rows(MAX_LANES, 'processes')
    .map(([name, row]) => ({ name: checkedName(name, field), row, cells: row.words(MAX_MULTICASTS, 'times') }))
  const columns = rows[0]?.cells ?? field.expected('a row of times for each process')
  const times = rows.map(({ row, cells }) => {
    if (cells.length !== columns.length) row.expected(`${columns.length} times, as in the first row`)
    return cells.map((cell) =>
      /^\d{1,6}(\.\d{1,3})?\*?$/.test(cell.text)
        ? Number.parseFloat(cell.text)
        : cell.expected('a time such as 7 or 7*'),
    )
  })
  const senders = columns.map((_, message) => {
    const marked = rows.flatMap(({ cells }, lane) => (cells[message]?.text.endsWith('*') ? lane : []))
    const [sender = 0] = marked
    if (marked.length !== 1)
      field.refuse(`expected one * in column ${message + 1}, at its sender, found ${marked.length}`)
    const sent = times[sender]?.[message] ?? 0
    const early = rows.find((__, lane) => lane !== sender && (times[lane]?.[message] ?? 0) <= sent)
    early?.cells[message]?.expected(`M${message + 1} to arrive after it is sent at ${sent}`)
    return sender
  })
  const multicasts = { senders, times }
  const { delivered } = deliveriesOf(multicasts, 'causal')
  const eventsAt = (lane: number) =>
    (delivered[lane] ?? []).map(({ message }) => {
      const name = `M${message + 1}`
      return senders[message] === lane ? { name } : { name: `${name}.${lane + 1}`, from: name }
    })
  return { lanes: lanesOf(rows.map(({ name }, lane) => ({ name, events: eventsAt(lane) }))), multicasts }
}
