import { castOf, type Inquiry, isLostTrip, type Noted, type ProcessId, type Trip, who } from '../../../../kit/index.ts'
import { SEQUENCER } from '../../protocol/config.ts'
import { isSamePost, type Post } from '../../protocol/messages.ts'
import type { Broadcast } from '../../types.ts'
import { author, shortQuote } from '../labels.ts'

type Stage = 'posted' | 'numbered' | 'arrived' | 'shown'

const DELIVERY_RULES = {
  none: 'No order is set, so a server delivers each message when it arrives.',
  fifo: 'All earlier messages of the same sender were delivered here.',
  causal: 'Everything that its sender had delivered before writing it was delivered here too.',
  total: 'Every message with a lower number from the sequencer was delivered here.',
}

/** Finds what became of a chat message, and draws its way. */
export class ChatSketch {
  readonly trace: Inquiry<Broadcast>['trace']
  readonly sketch: Inquiry<Broadcast>['sketch']

  constructor({ trace, sketch }: Inquiry<Broadcast>) {
    this.trace = trace
    this.sketch = sketch
  }

  find<K extends Stage>(stage: K, post: Post, at?: ProcessId): Noted<Broadcast, K> | undefined {
    const notes: readonly Noted<Broadcast, Stage>[] = this.trace.notes(stage)
    const found = notes.findLast(({ note, process }) => isSamePost(note.post, post) && process === (at ?? process))
    return found as Noted<Broadcast, K> | undefined
  }

  /** The number of the event. Infinity if it has not happened. */
  when(stage: Stage, post: Post, at?: ProcessId): number {
    return this.find(stage, post, at)?.seq ?? Infinity
  }

  #trips<K extends 'Post' | 'Submit'>(type: K, post: Post): Trip<Broadcast, K>[] {
    return this.trace.trips(type).filter(({ message }) => 'post' in message && isSamePost(message.post, post))
  }

  /** The tries on the direct link that were lost before the message first arrived. */
  losses(post: Post, to: ProcessId): Trip<Broadcast>[] {
    const tries = this.#trips('Post', post).filter((trip) => trip.to === to)
    const arrival = this.when('arrived', post, to)
    return tries.filter((trip) => trip.from === tries[0]?.from && isLostTrip(trip) && trip.sent.seq < arrival)
  }

  /** Without a sentence, it is no numbered step. */
  drawWriting(post: Post, tell: string | null = `${author(post.sender)} writes ${shortQuote(post)}.`): void {
    const posted = this.find('posted', post)
    this.sketch.mark(posted, `${author(post.sender)} writes ${shortQuote(post)}`, { tell })
  }

  /** The command that has taken a packet. False if it was not lost, or chance alone took it. */
  drawLoss(trip: Trip<Broadcast> | undefined): boolean {
    if (trip === undefined || !isLostTrip(trip)) return false
    return trip.fate === 'loss' ? this.#drawSetting(trip, 'loss', 'packet loss begins') : this.sketch.fault(trip)
  }

  /** The fault that has held a message up on its way to a server. False if there was none. */
  drawDelay(post: Post, to: ProcessId): boolean {
    const isSubmitted = to === SEQUENCER && this.trace.world.config.order === 'total'
    const first = this.#trips(isSubmitted ? 'Submit' : 'Post', post).find((trip) => trip.to === to)
    return first !== undefined && (this.drawLoss(first) || this.#drawSetting(first, 'latency', 'link slowed'))
  }

  #drawSetting({ from, to, sent }: Trip<Broadcast>, name: string, label: string): boolean {
    const event = this.trace.events('commanded').findLast(({ command, seq }) => {
      const isOwn = command.type === 'link' ? command.link.from === from && command.link.to === to : name === 'loss'
      return (
        seq < sent.seq && isOwn && (command.type === 'link' || command.type === 'network') && name in command.settings
      )
    })
    this.sketch.mark(event, label, { on: from })
    return this.sketch.fault(event, { on: from })
  }

  /** A delivery that nothing has disturbed. */
  drawPlain(post: Post, at: ProcessId): void {
    const shown = this.find('shown', post, at)
    if (shown === undefined) return
    const isOwn = post.sender === at && post.place === 0
    const tell = isOwn ? 'A sender delivers its own message at once.' : DELIVERY_RULES[this.trace.world.config.order]
    this.sketch.ask(`Why may ${who(at)} deliver ${shortQuote(post)}?`)
    this.drawWriting(post)
    this.drawWay(post, at)
    this.sketch.mark(shown, 'delivers it', { verdict: 'fine', tell })
  }

  /** Under total order, the way leads through the sequencer. */
  drawWay(post: Post, to: ProcessId): void {
    const isTotal = this.trace.world.config.order === 'total'
    if (isTotal) this.#drawLeg(this.#trips('Submit', post), post.sender, SEQUENCER)
    this.#drawLeg(this.#trips('Post', post), isTotal ? SEQUENCER : post.sender, to)
  }

  #drawLeg(trips: readonly Trip<Broadcast, 'Post' | 'Submit'>[], from: ProcessId, to: ProcessId): void {
    const way = this.trace.way(trips, from, to)
    const first = trips.find((trip) => trip.from === from && trip.to === to)
    for (const trip of first && (isLostTrip(first) || way.length === 0) ? [first, ...way] : way) {
      const { post, again } = trip.message
      const how = trip.from === from ? (again ? ' again' : '') : ', relayed'
      const label = `${post.place > 0 ? `#${post.place} ` : ''}${shortQuote(post)}${how}`
      this.sketch.arrow(trip, label, { hue: castOf(post.sender).hue })
    }
  }
}
