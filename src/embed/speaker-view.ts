/*
 * The speaker view of reveal.js is a second window with two more copies of the deck, its previews. Only the audience's
 * window counts a lab's steps: it gets the clicker's keys from all of them, and reports the steps to the previews.
 */
import { isAhead, isPreviewAddress } from './decks.ts'
import { directionOf, hasClicker, press } from './keys.ts'
import type { LabKey, LabState } from './protocol.ts'

interface Lab extends HTMLElement {
  state: LabState | null
  toStep(step: number): Promise<unknown>
}

/** The steps are in the labs' order in the document. */
type Message = { netsplitSteps?: number[]; netsplitKey?: LabKey } | null | undefined

let speaker: Window | null = null
/** In a preview, the step that each lab was last asked for. */
const asked = new WeakMap<Lab, number>()

const labs = (): Lab[] => [...document.querySelectorAll<Lab>('netsplit-lab')].filter(hasClicker)
const firstStep = (lab: Lab): number => Number(lab.getAttribute('step') ?? 1)
const audience = (): Window | null => parent.opener as Window | null

/** Further calls change nothing. */
export function joinSpeakerView(): void {
  if (!isPreviewAddress()) {
    addEventListener('message', hearSpeaker)
    addEventListener('netsplit-state', reportSteps)
  } else if (audience() !== null) {
    addEventListener('message', showSteps)
    addEventListener('keydown', forwardKey, true)
  }
}

/** The speaker's window sends a heartbeat each second, so a reloaded deck finds it too. */
function hearSpeaker({ data, source, origin }: MessageEvent<Message | string>): void {
  const sender = source as Window | null
  if (sender?.parent?.opener !== window || origin !== window.origin) return
  if (typeof data !== 'string') return data?.netsplitKey && press(data.netsplitKey)
  if (!data.includes('"reveal-notes"')) return
  speaker = sender
  speaker.addEventListener('keydown', forwardKey, true)
  reportSteps()
}

/** Also takes the clicks between slides. reveal.js delays those, so a quick second click would skip a lab. */
function forwardKey(event: KeyboardEvent): void {
  if (directionOf(event) === undefined) return
  event.preventDefault()
  event.stopImmediatePropagation()
  const key = { key: event.key, keyCode: event.keyCode, shiftKey: event.shiftKey }
  if (isPreviewAddress()) post(audience(), { netsplitKey: key })
  else press(key)
}

function reportSteps(): void {
  if (speaker === null) return
  const netsplitSteps = labs().map((lab) => (lab.state === null || isAhead(lab) ? firstStep(lab) : lab.state.step))
  for (let i = 0; i < speaker.length; i++) post(speaker[i] ?? null, { netsplitSteps })
}

function showSteps({ data, source }: MessageEvent<Message>): void {
  if (source !== audience()) return
  for (const [i, lab] of labs().entries()) {
    const step = data?.netsplitSteps?.[i]
    if (step === undefined || step === (asked.get(lab) ?? firstStep(lab))) continue
    asked.set(lab, step)
    lab.toStep(step).catch(() => undefined)
  }
}

/** A deck from disk has no origin to name. */
const post = (to: Window | null, message: Message): void => to?.postMessage(message, '*')
