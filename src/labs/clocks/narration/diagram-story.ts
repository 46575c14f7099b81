import { type Event, listOf, say, type Sentence, who, type World } from '../../../kit/index.ts'
import { type GivenDiagram, stepOf } from '../protocol/diagram.ts'
import type { Clocks } from '../types.ts'
import { countedEvent } from '../view-model/observe.ts'
import { vectorText } from './labels.ts'

/** Tells an event of a given diagram by its name and its stamps. */
export function diagramStory(diagram: GivenDiagram, event: Event<Clocks>, world: World<Clocks>): Sentence | null {
  const counted = countedEvent(event, world)
  if (counted === null || event.type !== 'noted') return null
  const step = stepOf(diagram, event.process, counted.number)
  if (step === null) return null
  const { sender, receivers } = step
  const deeds = [
    ...(sender === undefined ? [] : [`receives from ${sender.name}`]),
    ...(receivers.length === 0 ? [] : [`sends to ${listOf(receivers.map(({ name }) => name))}`]),
  ]
  const stamps = `Lamport time ${counted.lamport}, vector ${vectorText(counted.vector, world.ids('server'))}`
  const text = `At ${step.event.name}, ${who(event.process, diagram.lanes[step.event.lane]?.name)} ${listOf(deeds, { empty: 'has a local event' })}: ${stamps}`
  return say(text, [event.process], 'good')
}
