import { castOf, names, type Noted, type ProcessId, type StateRow, valueRow, who } from '../../../../kit/index.ts'
import { chatOf } from '../../checks/states.ts'
import { applyCommand } from '../../protocol/commands.ts'
import { SEQUENCER } from '../../protocol/config.ts'
import { awaitedBy, entryOf } from '../../protocol/delivery-rule.ts'
import { isSamePost, type Post } from '../../protocol/messages.ts'
import type { Broadcast } from '../../types.ts'
import { author, shortQuote } from '../labels.ts'
import type { ChatSketch } from './chat-sketch.ts'
import { drawBlock } from './draw-owed.ts'

/** Two messages in the order of their writing, and a server that gets them. */
interface Pair {
  first: Post
  second: Post
  at: ProcessId
}

/** The latest message is compared with this many others. */
const COMPARED = 6

type Shown = Noted<Broadcast, 'shown'>

/** The pairs of a message with the latest others, in the order of their writing. */
function pairsOf(chat: ChatSketch, post: Post, servers: readonly ProcessId[], most = COMPARED): Pair[] {
  const own = chat.find('posted', post)
  if (own === undefined) return []
  const end = Math.max(...servers.map((at) => chat.when('shown', post, at)))
  const others = chat.trace.notes('posted').filter((one) => one !== own && one.seq < end)
  return others.slice(-most).flatMap((other) => {
    const [early, late] = other.seq < own.seq ? [other, own] : [own, other]
    return servers.map((at) => ({ first: early.note.post, second: late.note.post, at }))
  })
}

/** The first of these that applies to a message at these servers: held back, overtaken, concurrent, or lost on a link. */
export function drawDelivery(chat: ChatSketch, post: Post, servers: readonly ProcessId[]): boolean {
  const pairs = pairsOf(chat, post, servers)
  const isDrawn = [drawHeld, drawOvertaken, drawConcurrent].some((draw) => pairs.some((pair) => draw(chat, pair)))
  return isDrawn || drawLoss(chat, post, servers)
}

/** The first message in a server's hold-back queue. False if that is empty. */
export function drawHolding(chat: ChatSketch, at: ProcessId): boolean {
  const post = chatOf(chat.trace.world, at)?.waiting[0]
  return post !== undefined && pairsOf(chat, post, [at], Infinity).some((pair) => drawHeld(chat, pair))
}

/** A delivery that comes twice, too early, or in another order than at `peer`. */
export function drawAnomaly(chat: ChatSketch, shown: Shown, peer?: ProcessId): unknown {
  const { post } = shown.note
  const at = shown.process
  const copies = deliveriesAt(chat, at).filter((one) => isSamePost(one.note.post, post) && one.seq <= shown.seq)
  const pairs = pairsOf(chat, post, [at], Infinity)
  if (peer !== undefined) return drawSwap(chat, at, peer, post)
  if (copies[1] && chat.trace.world.config.mistakes.keepDuplicates) return drawTwice(chat, copies[0] ?? shown, shown)
  return pairs.some((pair) => isSamePost(pair.second, post) && drawOvertaken(chat, pair))
}

const deliveriesAt = ({ trace }: ChatSketch, at: ProcessId) => trace.notes('shown', { process: at })

/** Whether two commands give another value in the other order. */
function isOrderFelt(a: Post, b: Post): boolean {
  const run = (...posts: Post[]) => posts.reduce((value, { text }) => applyCommand(text, value) ?? value, 1)
  return run(a, b) !== run(b, a)
}

export const drawValues = (chat: ChatSketch, a: ProcessId, b: ProcessId): unknown =>
  deliveriesAt(chat, a)
    .toReversed()
    .some(({ note }) => drawSwap(chat, a, b, note.post, (other) => isOrderFelt(note.post, other)))

/** A message that `at` delivers after another, and `peer` before it. False if there is no such other. */
function drawSwap(chat: ChatSketch, at: ProcessId, peer: ProcessId, post: Post, counts = (_other: Post) => true) {
  const { trace, sketch } = chat
  const isSwapped = ({ note, seq }: Shown) =>
    counts(note.post) &&
    seq < chat.when('shown', post, at) &&
    chat.when('shown', post, peer) < chat.when('shown', note.post, peer) &&
    chat.find('shown', note.post, peer) !== undefined
  const other = deliveriesAt(chat, at).findLast(isSwapped)?.note.post
  if (other === undefined) return false
  const [first = post, second = other] = [post, other].toSorted(
    (a, b) => chat.when('posted', a) - chat.when('posted', b),
  )
  const isTotal = trace.world.config.order === 'total'
  sketch.ask(`Why do ${names([at, peer].toSorted())} deliver in different orders?`)
  drawWritings(chat, { first, second, at }, false)
  for (const one of [first, second]) chat.drawWay(one, peer)
  const hasValues = [first, second].every(({ text }) => applyCommand(text, 0) !== null)
  if (hasValues) sketch.bars((world, id) => ({ label: `value ${chatOf(world, id)?.value}` }))
  for (const [id, early, late] of [[at, other, post] as const, [peer, post, other] as const]) {
    const own = chat.find('shown', early, id)
    const end = chat.find('shown', late, id)
    if (isTotal && own && early.sender === id && own.note.post.place === 0) {
      const tell = `${who(id)} should wait for the sequencer’s number, but that rule is off.`
      sketch.mark(own, 'delivers at once: rule off', { mistake: 'ownAtOnce', tell })
    }
    const order = `${shortQuote(early)}, then ${shortQuote(late)}`
    const value = hasValues && end ? `, and has ${chatOf(trace.worldAfter(end), id)?.value}` : ''
    sketch.mark(end, order, {
      verdict: isTotal ? 'broken' : 'allowed',
      tell: `${who(id)} delivers ${order}${value}.`,
    })
  }
  return true
}

function drawTwice(chat: ChatSketch, first: Shown, second: Shown): void {
  const { trace, sketch } = chat
  const { post } = second.note
  const at = second.process
  const [copy, again] = [first, second].map((one) => trace.broughtBy(one))
  const hue = castOf(post.sender).hue
  const ack = trace.firstTrip('Ack', {
    from: at,
    to: copy?.from,
    message: { seq: copy?.message.seq },
    sentAfter: first,
  })
  sketch.ask(`Why does ${who(at)} deliver ${shortQuote(post)} twice?`)
  chat.drawWriting(post)
  sketch.arrow(copy, shortQuote(post), { hue })
  if (again?.from === copy?.from && again?.sent !== copy?.sent && ack && ack.sent.seq < second.seq) {
    chat.drawLoss(ack)
    sketch.arrow(ack, 'ack')
  }
  sketch.arrow(again, 'a second copy', { hue })
  sketch.mark(first, 'delivers it', { tell: `${who(at)} delivers it.` })
  const tell = `A second copy arrives. ${who(at)} should ignore it, but that rule is off.`
  sketch.mark(second, 'delivers it again: rule off', { mistake: 'keepDuplicates', tell })
}

/** What the delivery rule compares when a message arrives: what it needs, and what the server has delivered. */
function ruleRows({ trace }: ChatSketch, arrived: Noted<Broadcast, 'arrived' | 'shown'>, missing: Post): StateRow[] {
  const { post } = arrived.note
  const state = chatOf(trace.worldBefore(arrived), arrived.process)
  const { order } = trace.world.config
  if (state === null || order === 'none' || (order === 'fifo' && missing.sender !== post.sender)) return []
  const entry = entryOf(missing.sender)
  const needed = missing.sender === post.sender ? post.number - 1 : post.vector[entry]
  const [needs = '', has = ''] =
    order === 'total'
      ? [`#${post.place - 1}`, `#${state.place}`]
      : [needed, state.vector[entry] ?? 0].map((count) => `${count} of ${who(missing.sender)}`)
  return [valueRow('needs', needs, 'decides'), valueRow(`${who(arrived.process)} has`, has)]
}

/** Whether the second was written after its author had sent or seen the first. */
const isCause = (chat: ChatSketch, { first, second }: Pair): boolean =>
  first.sender === second.sender || chat.when('shown', first, second.sender) < chat.when('posted', second)

/** Both writings, and their ways to the server. With `mayBlame`, also the fault that held the first one up. */
function drawWritings(chat: ChatSketch, pair: Pair, mayBlame = true): void {
  const { first, second } = pair
  const isReply = first.sender !== second.sender && isCause(chat, pair)
  const hasFault = mayBlame && chat.drawDelay(first, pair.at)
  const how = isReply
    ? `reads ${shortQuote(first)}, and writes`
    : isCause(chat, pair)
      ? 'then writes'
      : `has not seen ${shortQuote(first)}, and writes`
  chat.drawWriting(first, hasFault ? null : undefined)
  chat.drawWriting(second, `${author(second.sender)} ${how} ${shortQuote(second)}.`)
  if (isReply) chat.drawWay(first, second.sender)
  chat.drawWay(first, pair.at)
  chat.drawWay(second, pair.at)
}

function drawHeld(chat: ChatSketch, pair: Pair): boolean {
  const { trace, sketch } = chat
  const { first, second, at } = pair
  const arrived = chat.find('arrived', second, at)
  if (!arrived?.note.waits || chat.when('shown', first, at) < arrived.seq) return false
  const shown = chat.find('shown', second, at)
  const state = chatOf(trace.world, at)
  const awaited = state && awaitedBy(arrived.note.post, state, trace.world.config)
  const isAwaited = shown
    ? trace.isSameStep(shown, chat.find('arrived', first, at))
    : awaited &&
      ('place' in awaited
        ? awaited.place === chat.find('numbered', first)?.note.post.place
        : isSamePost(awaited, first))
  if (!isAwaited) return false
  const early = shortQuote(second)
  const late = shortQuote(first)
  sketch.ask(`Why does ${who(at)} hold back ${early}?`)
  drawWritings(chat, pair)
  sketch.mark(arrived, `needs ${late} first`, {
    tell: `${who(at)} gets ${early} before ${late}, and holds it back.`,
    shows: ruleRows(chat, arrived, first),
  })
  sketch.wait(at, arrived, shown ?? trace.end, `holds back ${early}`)
  const tell = `${late} arrives, and ${who(at)} delivers both in order.`
  if (shown) sketch.mark(shown, 'shows both in order', { verdict: 'fine', tell })
  else {
    const from = trace.world.config.order === 'total' ? SEQUENCER : first.sender
    const block = drawBlock(chat, { from, to: at }, trace.world)
    if (block) sketch.mark(trace.end, 'still waits', { on: at, tell: `${late} cannot arrive while ${block}.` })
  }
  return true
}

function drawOvertaken(chat: ChatSketch, pair: Pair): boolean {
  const { trace, sketch } = chat
  const { first, second } = pair
  const { order, mistakes } = trace.world.config
  const at = order === 'total' ? SEQUENCER : pair.at
  const early = chat.find('shown', second, at)
  const late = chat.find('shown', first, at)
  if (!early || (late?.seq ?? Infinity) < early.seq || !isCause(chat, pair)) return false
  const isPromised = order === 'causal' || (order === 'fifo' && first.sender === second.sender)
  const verdict = isPromised ? 'broken' : 'allowed'
  const quoted = shortQuote(second)
  const isGap = first.sender === second.sender || !mistakes.senderEntryOnly
  const mistake = isPromised && (isGap ? mistakes.acceptHigher && 'acceptHigher' : 'senderEntryOnly')
  const rule = mistake
    ? 'should hold it back, but that rule is off'
    : order === 'total'
      ? 'gives it the lower number'
      : order === 'fifo' && !isPromised
        ? 'shows it. FIFO order waits only for the same sender'
        : 'shows it at once'
  sketch.ask(`Why does ${order === 'total' ? 'every server' : who(at)} show ${quoted} before ${shortQuote(first)}?`)
  drawWritings(chat, { ...pair, at })
  const label = order === 'total' ? `${quoted} gets #${early.note.post.place}` : `shows ${quoted} first`
  sketch.mark(early, mistake ? `${label}: rule off` : label, {
    verdict,
    tell: `${who(at)} gets ${quoted} first, and ${rule}.`,
    mistake,
    shows: mistake && ruleRows(chat, early, first),
  })
  if (!late) return true
  const then = order === 'total' ? `${shortQuote(first)} gets #${late.note.post.place}` : `shows ${shortQuote(first)}`
  sketch.mark(late, then, { tell: `${shortQuote(first)} arrives ${sketch.between(early, late)} later.` })
  if (order !== 'total') sketch.shade([at], early, late, 'wrong order', verdict)
  return true
}

/** Each author writes before the other's message has arrived. */
function drawConcurrent(chat: ChatSketch, pair: Pair): boolean {
  const { first, second } = pair
  if (isCause(chat, pair) || !chat.find('shown', second, first.sender) || !chat.find('shown', first, second.sender))
    return false
  if (drawSwap(chat, first.sender, second.sender, second)) return true
  return chat.trace.world.config.order === 'total' && drawNumbered(chat, pair)
}

function drawNumbered(chat: ChatSketch, { first, second }: Pair): boolean {
  const { trace, sketch } = chat
  const [one, two] = [first, second].toSorted((a, b) => chat.when('numbered', a) - chat.when('numbered', b))
  const numbered = two && chat.find('numbered', two)
  if (!one || !two || !numbered) return false
  const order = `${shortQuote(one)}, then ${shortQuote(two)}`
  const servers = [...new Set([two.sender, one.sender, ...trace.world.ids('server')])].filter((id) => id !== SEQUENCER)
  const last = chat.find('shown', two, servers[0])
  if (!last || last.seq < chat.when('shown', one, servers[0])) return false
  sketch.ask('Why do the servers deliver in the same order?')
  if ([one, two].every(({ text }) => applyCommand(text, 0) !== null))
    sketch.bars((world, id) => ({ label: `value ${chatOf(world, id)?.value}` }))
  chat.drawWriting(first)
  chat.drawWriting(second, `${author(second.sender)} has not seen that, and writes ${shortQuote(second)}.`)
  for (const id of servers.slice(0, 3)) for (const post of [one, two]) chat.drawWay(post, id)
  const tell = `The sequencer ${who(SEQUENCER)} numbers them as they arrive: ${order}.`
  sketch.mark(numbered, `${shortQuote(two)} gets #${numbered.note.post.place}`, { tell })
  sketch.mark(last, order, { verdict: 'fine', tell: 'Each server delivers by number, even its own message.' })
  return true
}

/** A message that a link has lost, and how it got there all the same. */
function drawLoss(chat: ChatSketch, post: Post, servers: readonly ProcessId[]): boolean {
  const { trace, sketch } = chat
  const at = servers.find((id) => chat.losses(post, id).length > 0)
  if (at === undefined) return false
  const losses = chat.losses(post, at)
  const quoted = shortQuote(post)
  const arrived = chat.find('arrived', post, at)
  const others = trace.world.ids('server').filter((id) => id !== at && id !== post.sender)
  const relay = arrived && arrived.note.from !== losses[0]?.from && chat.find('arrived', post, arrived.note.from)
  const obstacle = sketch.obstacle(losses)
  sketch.ask(arrived ? `Why does ${who(at)} still get ${quoted}?` : `Why does ${who(at)} not have ${quoted}?`)
  chat.drawWriting(post, `${author(post.sender)} writes ${quoted}, but ${obstacle}.`)
  sketch.bars((world, id) => {
    const isShown = chatOf(world, id)?.lines.some((line) => isSamePost(line.post, post))
    return isShown ? { label: `shows ${quoted}`, hue: castOf(post.sender).hue } : null
  })
  const nearest = others.toSorted((a, b) => chat.when('arrived', post, a) - chat.when('arrived', post, b))
  for (const id of [at, ...nearest.slice(0, 1)]) chat.drawWay(post, id)
  const crash = trace.firstEvent('crashed', { process: post.sender, after: chat.when('posted', post) })
  if (crash && trace.world.status(post.sender) === 'down' && crash.seq < (arrived?.seq ?? Infinity))
    sketch.mark(crash, '', { tell: `${who(post.sender)} crashes, so it cannot send the message again.` })
  if (relay) sketch.mark(relay, 'relays it', { tell: `${who(relay.process)} gets it, and passes it on to all.` })
  const tell = relay ? `${who(at)} gets it from ${who(relay.process)}.` : 'It is sent again until it arrives.'
  if (arrived) sketch.mark(arrived, relay ? 'gets it by relay' : 'gets it', { verdict: 'fine', tell })
  else sketch.mark(trace.end, 'still missing', { on: at, tell: `${who(at)} has no copy yet.` })
  return true
}
