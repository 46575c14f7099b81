import { memo, useId, useLayoutEffect, useRef, useState } from 'react'
import { castName } from '../../../../kit/index.ts'
import type { Box } from '../../../../ui/index.ts'
import { authorOf, joins, quote } from '../../narration/words.ts'
import { LIMITS } from '../../protocol/refusal.ts'
import { actOn, type AppProps } from '../apps/parts.tsx'
import { colorOf, lineOf, softOf } from '../authors.ts'
import { FieldController, type Letter, lettersOf, type Refusal } from './field-controller.ts'
import { tilesHeight } from './Tiles.tsx'

const SIZES = [54, 40, 34, 28, 22]
const LEAST_SIZE = 17

/** The largest size at which the longest text of all laptops fits, so that equal texts look equal. */
function fontSizeFor({ width, height }: Box, length: number, isTight: boolean): number {
  const holds = (size: number) =>
    Math.floor((height - 14) / (size * 1.45)) * Math.floor((width - 28) / (size * 0.6) - 2)
  // Beyond a few words, it leaves room for more, so that the size seldom changes.
  const wanted = length > 14 && !isTight ? Math.max(length, 44) : length
  return SIZES.find((size) => size < width / 7.5 && holds(size) >= wanted) ?? LEAST_SIZE
}

/** A real text area, whose own letters are invisible. A copy behind it shows them in their authors' colours. */
export function TextField(props: AppProps) {
  const { view, device } = props
  const box = { ...props.box, height: props.box.height - tilesHeight(props) }
  const { field, controller, letters, refusal, dismiss } = useField(props)
  const { width, height } = box
  const described = useId()
  const length = Math.max(...view.devices.map(({ value }) => value.length + 12 * (value.split('\n').length - 1)))
  const fontSize = fontSizeFor(box, length, box.height < props.box.height)
  const hasHint = device.status === 'up' && device.made === 0 && box.height >= 150 && length > 0 && length <= 20
  return (
    <div className="crdt-text" style={{ left: box.x, top: box.y, width, height }} data-text={device.id}>
      <div className="crdt-scroll" ref={letTouchScroll} data-drag>
        <div className="crdt-sheet" style={{ fontSize }}>
          <Letters letters={letters} />
          <textarea
            ref={field}
            rows={1}
            aria-label={`Text on ${castName(device.id)}’s laptop`}
            aria-describedby={described}
            placeholder="Type here"
            readOnly={device.status !== 'up'}
            spellCheck={false}
            data-picture="none"
            style={{ caretColor: colorOf(device.id) }}
            onFocus={() => controller.current?.focus()}
            onBlur={() => controller.current?.leave()}
            onInput={() => controller.current?.input()}
            onCompositionStart={() => controller.current?.compose(true)}
            onCompositionEnd={() => controller.current?.compose(false)}
            onKeyDown={(event) => event.key === 'Escape' && !event.nativeEvent.isComposing && dismiss()}
          />
        </div>
      </div>
      <span id={described} hidden>
        At most {LIMITS.text} characters. {authorsText(letters)}
      </span>
      <span className="crdt-length" data-picture="none" data-near={letters.length > LIMITS.text * 0.8 || undefined}>
        {letters.length} / {LIMITS.text}
      </span>
      {hasHint && (
        <span className="crdt-hint" data-picture="none">
          Type anywhere
        </span>
      )}
      {refusal && <Refused {...refusal} onClose={dismiss} />}
    </div>
  )
}

function useField(props: AppProps) {
  const field = useRef<HTMLTextAreaElement>(null)
  const controller = useRef<FieldController>(null)
  const latest = useRef(props)
  const [letters, draw] = useState<readonly Letter[]>(() => lettersOf(props.device))
  const [refusal, refuse] = useState<Refusal | null>(null)
  useLayoutEffect(() => {
    latest.current = props
  })
  useLayoutEffect(() => {
    const area = field.current as HTMLTextAreaElement
    const made = new FieldController(area, latest.current.device, {
      send: (edit) => actOn(latest.current, edit),
      draw,
      refuse,
    })
    controller.current = made
    // React's event of this name leaves out deletions.
    const remember = () => made.beforeInput()
    const press = ({ target }: Event) => target !== area && made.leave()
    area.addEventListener('beforeinput', remember)
    document.addEventListener('pointerdown', press, true)
    return () => {
      area.removeEventListener('beforeinput', remember)
      document.removeEventListener('pointerdown', press, true)
      made.stop()
    }
  }, [])
  useLayoutEffect(() => controller.current?.show(props.device), [props.device])
  return { field, controller, letters, refusal, dismiss: () => refuse(null) }
}

/** The stage prevents scrolling by touch, unless the event never reaches it. */
function letTouchScroll(element: HTMLElement | null): () => void {
  const keep = (event: Event) => event.stopPropagation()
  element?.addEventListener('touchmove', keep, { passive: true })
  return () => element?.removeEventListener('touchmove', keep)
}

/** Neighbouring letters of one author. */
function runsOf(letters: readonly Letter[]): { at: number; actor: string; text: string }[] {
  const runs: ReturnType<typeof runsOf> = []
  for (const [at, { char, actor }] of letters.entries()) {
    const last = runs.at(-1)
    if (last !== undefined && (last.actor === actor || joins(last.text, char))) last.text += char
    else runs.push({ at, actor, text: char })
  }
  return runs
}

const authorsText = (letters: readonly Letter[]): string =>
  runsOf(letters)
    .filter(({ actor }) => lineOf(actor) !== undefined)
    .slice(0, 10)
    .map(({ actor, text }) => `${authorOf(actor)} typed ${quote(text)}.`)
    .join(' ')

const Letters = memo(function Letters({ letters }: { letters: readonly Letter[] }) {
  return (
    <div className="crdt-letters" aria-hidden="true">
      {runsOf(letters).map(({ at, actor, text }) => (
        <span
          key={at}
          data-author={lineOf(actor)}
          style={lineOf(actor) ? { color: colorOf(actor), background: softOf(actor) } : undefined}
        >
          {text}
        </span>
      ))}
      {/* Gives a last, empty line its height. */}
      <br />
    </div>
  )
})

/** Keeps the refused text, so that the user can shorten it and copy it. */
function Refused({ why, text, onClose }: Refusal & { onClose(): void }) {
  return (
    <div className="crdt-problem" data-picture="none" data-drag>
      <p role="alert">Not inserted: {why}.</p>
      {text.length > 1 && (
        <textarea key={text} aria-label="The text that was not inserted" defaultValue={text} rows={1} />
      )}
      <button type="button" className="button" onClick={onClose}>
        Close
      </button>
    </div>
  )
}
