import { type Event, type Inquiry, type Noted, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import { coinsOn } from '../../checks/snapshot-monitors.ts'
import { bankOf } from '../../checks/states.ts'
import { OPENING_BALANCE } from '../../protocol/config.ts'
import type { Broadcast } from '../../types.ts'
import { coins, COIN_HUE, MARKER_HUE } from '../labels.ts'

/** A server records its balance: as the starter, or at its first marker. */
export function drawRecording({ trace, sketch }: Inquiry<Broadcast>, recorded: Noted<Broadcast, 'recorded'>): void {
  const { process, note } = recorded
  const { balance, snapshot } = note.recording
  sketch.ask(`Why does ${who(process)} record ${coins(balance)}?`)
  const sender = trace.lastNote('recorded', { process: note.from, note: { recording: { snapshot } } })
  if (sender)
    sketch.mark(sender, `records ${sender.note.recording.balance}`, {
      tell: `${who(sender.process)} records its balance, and sends markers.`,
    })
  sketch.arrow(trace.broughtBy(recorded), 'marker', { hue: MARKER_HUE })
  const tell = note.from
    ? `${who(process)} records at its first marker. A payment behind that marker would be in the snapshot twice.`
    : `${who(process)} starts the snapshot, so it records its balance at once.`
  sketch.mark(recorded, `records ${balance}`, { verdict: 'fine', tell })
}

/** With the mistake `starterOnly`: a server has recorded without sending markers, and another waits for one. */
export function drawUnsentMarker({ trace, sketch }: Inquiry<Broadcast>, until = trace.end): boolean {
  const world = trace.worldAfter(until)
  if (!world.config.mistakes.starterOnly) return false
  const records = trace.notes('recorded').filter((one) => one.seq <= until.seq || trace.isSameStep(one, until))
  for (const silent of records.filter(({ note }) => note.from !== null).toReversed()) {
    const { snapshot } = silent.note.recording
    const start = records.find(({ note }) => note.recording.snapshot === snapshot)
    const openAt = (id: ProcessId) => bankOf(world, id)?.recordings.find((one) => one.snapshot === snapshot)?.open ?? []
    const waits = world.ids('server').flatMap((id) => openAt(id).map((from) => ({ id, from })))
    // On a ring, the waiting server may be several links further on.
    const wait = waits.find(({ from }) => from === silent.process) ?? waits[0]
    if (start === undefined || wait === undefined) continue
    sketch.ask('Why does the snapshot not end?')
    sketch.mark(start, 'records', { tell: `${who(start.process)} records its balance, and sends markers.` })
    sketch.arrow(trace.broughtBy(silent), 'marker', { hue: MARKER_HUE })
    sketch.mark(silent, 'sends no marker: rule off', {
      mistake: 'starterOnly',
      tell: `${who(silent.process)} records. It should send markers too, but that rule is off.`,
    })
    sketch.mark(trace.end, 'waits for the marker', {
      on: wait.id,
      verdict: 'broken',
      tell: `Only a marker closes the link from ${who(wait.from)}, so ${who(wait.id)} records it for ever.`,
    })
    return true
  }
  return false
}

/** What a snapshot has counted, up to its last part or to `asked`, and a payment that crosses its cut. */
export function drawSnapshot(inquiry: Inquiry<Broadcast>, snapshot: string, asked?: Event<Broadcast>): void {
  const { trace, sketch } = inquiry
  const notes = trace.notes(['recorded', 'caught', 'closed'], { note: { recording: { snapshot } } })
  const parts = [...new Map(notes.map(({ process, note }) => [process, note.recording])).values()]
  const ids = trace.world.ids('server')
  const last = notes.at(-1)
  const records = trace.notes('recorded', { note: { recording: { snapshot } } })
  const [first] = records
  if (!last || !first) return
  const balances = parts.reduce((sum, { balance }) => sum + balance, 0)
  const onLinks = parts.reduce((sum, part) => sum + coinsOn(part), 0)
  const all = OPENING_BALANCE * ids.length
  if (!drawCrossing(inquiry, snapshot, asked)) {
    if (asked) return
    const isRight = balances + onLinks === all
    sketch.ask(`Why does the snapshot count ${isRight ? 'each coin once' : coins(balances + onLinks)}?`)
    if (!isRight) sketch.fault(trace.events('wiped'), { tell: 'A balance starts afresh with its disk.' })
    const tell = `${who(first.process)} records its balance, and sends a marker on every link.`
    sketch.mark(first, `records ${first.note.recording.balance}`, { tell })
    for (const one of records.filter(({ note }) => note.from).slice(0, 3)) {
      sketch.arrow(trace.broughtBy(one), 'marker', { hue: MARKER_HUE })
      sketch.mark(one, `records ${one.note.recording.balance}`)
    }
  }
  if (asked || parts.length < ids.length || !parts.every(({ isDone }) => isDone)) return
  // The diagram has one of the payments as an example.
  if (balances + onLinks === all && parts.flatMap(({ caught }) => caught).length > 1)
    sketch.ask(`Why does the snapshot record ${coins(onLinks)} on links?`)
  sketch.mark(last, `${balances + onLinks} of ${all}`, {
    verdict: balances + onLinks === all ? 'fine' : 'broken',
    tell: `The snapshot is complete: ${balances} in balances, and ${onLinks} on links.`,
    shows: [valueRow('in balances', balances), valueRow('on links', onLinks)],
  })
}

/** A payment that crosses the snapshot's cut: it is recorded on its link, missed, or counted twice. False if none does. */
function drawCrossing({ trace, sketch }: Inquiry<Broadcast>, snapshot: string, asked?: Event<Broadcast>): boolean {
  const records = trace.notes('recorded', { note: { recording: { snapshot } } })
  const crossings = trace.notes('paid').flatMap((paid) => {
    const { to, seq } = paid.note
    const payer = records.findLast(({ process }) => process === paid.process)
    const payee = records.findLast(({ process }) => process === to)
    const credited = trace.lastNote('credited', { process: to, note: { from: paid.process, seq }, after: paid })
    if (!payer || !payee) return []
    const isPaid = paid.seq < payer.seq
    const isCaught =
      trace.firstNote('caught', { note: { recording: { snapshot } }, sameStepAs: credited }) !== undefined
    const isCounted = isCaught || (credited?.seq ?? Infinity) < payee.seq
    return isCaught || isPaid !== isCounted
      ? { paid, credited, payer, payee, isPaid, isCaught, isWrong: isPaid !== isCounted }
      : []
  })
  const crossing = asked
    ? crossings.findLast(({ credited }) => trace.isSameStep(credited, asked))
    : (crossings.findLast(({ isWrong }) => isWrong) ?? crossings.at(-1))
  if (crossing === undefined) return false
  const { paid, credited, payer, payee, isPaid, isWrong } = crossing
  const { to, amount, seq } = paid.note
  const from = paid.process
  const money = coins(amount)
  const fate = !isWrong ? `record ${money} on a link` : isPaid ? `miss ${money}` : `count ${money} twice`
  sketch.ask(`Why does the snapshot ${fate}?`)
  // The bars would cover the label of the stretch in which the link is recorded.
  if (isWrong) sketch.bars((world, id) => ({ label: coins(bankOf(world, id)?.balance ?? 0) }))
  const payments = trace.trips('Payment', { from, message: { seq } })
  sketch.arrow(trace.way(payments, from, to)[0] ?? payments.find((trip) => trip.to === to), money, { hue: COIN_HUE })
  const markers = trace.trips('Marker', { message: { snapshot } })
  const behind = markers.filter((trip) => trip.from === from)
  for (const way of [trace.way(markers, to, from).slice(-1), trace.way(behind, from, to)])
    if (way[0]?.from === from || way[0]?.from === to) sketch.arrow(way, 'marker', { hue: MARKER_HUE })
  sketch.mark(paid, `pays ${amount}`, { tell: `${who(from)} pays ${money} to ${who(to)}.` })
  for (const record of [payer, payee]) {
    const { balance } = record.note.recording
    const isIn = record === payer ? !isPaid : (credited?.seq ?? Infinity) < payee.seq
    const tell = `${who(record.process)} records ${coins(balance)}, ${isIn ? 'including' : 'without'} these ${amount}.`
    sketch.mark(record, `records ${balance}`, { tell: record === payer && tell })
  }
  if (!isWrong && credited) {
    const tell = `The coins arrive after ${who(to)} has recorded, and before the marker. So it records them as in flight.`
    sketch.mark(credited, `records ${amount} in flight`, { verdict: 'fine', tell })
    sketch.shade([to], payee, trace.way(behind, from, to)[0]?.end ?? trace.end, `records the link from ${who(from)}`)
  } else drawMiscount({ trace, sketch }, isPaid ? payee : (credited ?? payee), isPaid, amount)
  return true
}

/** The step at which a payment is missed, or counted at both ends. */
function drawMiscount(
  { trace, sketch }: Pick<Inquiry<Broadcast>, 'trace' | 'sketch'>,
  event: Noted<Broadcast, 'recorded' | 'credited'>,
  isMissed: boolean,
  amount: number,
): void {
  const { balancesOnly, overtakeMarkers } = trace.world.config.mistakes
  const mistake = isMissed && balancesOnly ? 'balancesOnly' : overtakeMarkers && 'overtakeMarkers'
  const to = who(event.process)
  const tell = !isMissed
    ? `The payment overtakes the marker, so ${to} counts these ${amount} too.`
    : balancesOnly
      ? `${to} records its balance. It should record the link too, but that rule is off.`
      : `${to} records without them, and the marker overtakes the payment.`
  const label = !isMissed
    ? 'ahead of the marker'
    : balancesOnly
      ? 'records no link: rule off'
      : `${amount} in no record`
  sketch.mark(event, label, { verdict: 'broken', tell, mistake })
}
