import { type Inquiry, type Noted, type Trip, who } from '../../../../kit/index.ts'
import { STORE } from '../../protocol/config.ts'
import type { Flow } from '../../types.ts'
import { storeOf } from '../../view-model/states.ts'

const HUES = { lost: 1, repeated: 7 }

/** A line that is replayed for one lost word, and another of its words, which reaches the store twice. */
export function drawReplay({ trace, sketch }: Inquiry<Flow>, replay: Noted<Flow, 'replayed'>, asked?: string): void {
  const { line } = replay.note
  const words = trace.trips('Word', { message: { line } })
  const adds = trace.trips('Add', { message: { line }, fate: 'arrived' })
  const lost = words.findLast(({ fate, sent }) => sent.seq < replay.seq && fate !== 'arrived' && fate !== 'flying')
  const [once] = adds
    .filter(({ message }) => message.root === lost?.message.root && message.word !== lost.message.word)
    .filter(({ message }) => message.word === (asked ?? message.word))
    .toSorted((a, b) => b.message.word.length - a.message.word.length)
  const twice = adds.find(({ message, sent }) => sent.seq > replay.seq && message.word === once?.message.word)
  const { system, state } = trace.world.config
  const isSkipped = system === 'stream' && state === 'txid'
  if (!lost || !once?.end || !twice?.end || system !== 'stream') {
    const sentences = [
      'The acker keeps one checksum for a line, so it cannot tell which word is missing. The spout replays the whole line.',
      isSkipped
        ? 'The store keeps each count with the last line that changed it, and skips that line the second time.'
        : 'The words that had already arrived are counted a second time. That is at-least-once processing.',
    ]
    sketch.fault(lost)
    return sketch.answer(`Why is all of line ${line + 1} replayed?`, sentences, replay)
  }
  const { word } = once.message
  sketch.ask(`Why is “${word}” counted ${isSkipped ? 'only once' : 'twice'}?`)
  sketch.bars((world, id) => {
    const times = id === STORE ? storeOf(world).added.get(line)?.get(word) : undefined
    const label = isSkipped ? `“${word}”: last changed by line ${line + 1}` : `“${word}” +${times}`
    return times === undefined ? null : { label, hue: HUES.repeated }
  })
  const tupleOf = ({ message }: Trip<Flow, 'Add'>) => words.find((one) => one.message.id.join() === message.id.join())
  sketch.cast(STORE, { role: 'store' })
  for (const { from } of [lost, tupleOf(twice) ?? lost]) sketch.cast(from, { role: 'splits lines' })
  sketch.cast(once.from, { role: 'counts words' })
  sketch.arrow(lost, `“${lost.message.word}”`, { hue: HUES.lost })
  const label = isSkipped ? `“${word}”, line ${line + 1}` : `“${word}”`
  for (const add of [once, twice]) {
    sketch.arrow(tupleOf(add), label, { hue: HUES.repeated })
    sketch.arrow(add, isSkipped ? label : `add “${word}”`, { hue: HUES.repeated })
  }
  const split = `${who(lost.from)} splits line ${line + 1} into words. “${lost.message.word}” does not arrive.`
  sketch.mark(lost.sent, `splits line ${line + 1}`, { tell: split })
  sketch.mark(once.end, 'counts it', { tell: `The store counts “${word}”.` })
  const again = tupleOf(twice)?.sent ?? replay
  const whole = 'Storm knows only that the line is incomplete, so all of it is replayed.'
  sketch.mark(again, `replay: all of line ${line + 1} again`, { tell: whole })
  const tell = `The store ${isSkipped ? `already has line ${line + 1} for “${word}”, and skips it` : `counts “${word}” again`}.`
  sketch.mark(twice.end, isSkipped ? 'same line: skips it' : 'counts it again', {
    verdict: isSkipped ? 'fine' : 'allowed',
    tell,
  })
}
