import { who } from '../../../../kit/index.ts'
import { useState } from 'react'
import { type LabProps, setInputs, TextField } from '../../../../ui/index.ts'
import { placeOfPosition, positionOf } from '../../protocol/store/positions.ts'
import { onlyToken, positionProblem } from '../../view-model/free-position.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { act } from '../../view-model/act.ts'

/** Asks for a server's new position: the alternative to dragging it. */
export function MoveForm({ id, view, dispatch }: LabProps<RingLabView> & { id: string }) {
  const [text, setText] = useState('')
  const [isTried, setTried] = useState(false)
  const token = onlyToken(view, id)
  if (token === undefined) return null
  const taken = Array.from(view.coming?.at ?? [], (place) => positionOf(place, view.size))
  const problem = positionProblem(text, view.size, taken)
  const close = () => {
    setInputs({ moving: undefined })
    document.querySelector<SVGElement>(`[data-server="${CSS.escape(id)}"]`)?.focus()
  }
  return (
    <form
      className="ring-move"
      aria-label={`Move ${who(id)}`}
      onSubmit={(event) => {
        event.preventDefault()
        setTried(true)
        if (problem !== null) return
        dispatch(act(id, { type: 'moveToken', token, to: placeOfPosition(Number(text), view.size) }))
        close()
      }}
    >
      <TextField
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the user has just asked for this field
        autoFocus
        label={`Move ${who(id)} from ${positionOf(token, view.size)} to`}
        inputMode="numeric"
        placeholder={`0 to ${view.size - 1}`}
        value={text}
        problem={isTried ? problem : null}
        onChange={setText}
        onKeyDown={({ key }) => key === 'Escape' && close()}
      />
      <button type="submit" className="button primary">
        Move
      </button>
      <button type="button" className="button" onClick={close}>
        Cancel
      </button>
    </form>
  )
}
