import { useEffect } from 'react'
import { plural, who } from '../../../../kit/index.ts'
import { type LabProps, PopoverDialog, setInputs } from '../../../../ui/index.ts'
import { plainText } from '../../narration/labels.ts'
import { forceAction } from '../../view-model/membership-actions.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import './force-dialog.css'

const close = () => setInputs({ force: undefined })

/** Lists the acknowledged writes that a new cluster from this server would lack, and asks whether to force it. */
export function ForceDialog({ view, dispatch, id }: LabProps<RaftView> & { id: string }) {
  const { survivors } = view.recovery
  const survivor = survivors.find((one) => one.id === id)
  const isGone = survivor === undefined
  useEffect(() => (isGone ? close() : undefined), [isGone])
  if (isGone) return null
  const { count, latest } = survivor
  const better = survivors.find((one) => one.count < count)
  const title = `Force a new cluster from ${who(id)}?`
  const force = () => {
    close()
    dispatch(forceAction(view, id).command)
  }
  return (
    <div className="raft-force-anchor">
      <PopoverDialog label={title} className="raft-force" takesKeys onClose={close}>
        <h2>{title}</h2>
        <p role="alert" className={count > 0 ? 'loses' : 'keeps'}>
          {count > 0 ? `✗ ${plural(count, 'acknowledged write')} will be lost` : '✓ It keeps every acknowledged write'}
        </p>
        <ul hidden={count === 0}>
          {count > latest.length && <li>{count - latest.length} earlier, and:</li>}
          {latest.map(({ client, serial, text, isHeld }) => (
            <li key={`${client} ${serial}`}>
              <b>
                {who(client)}’s {plainText(text)}
              </b>
              {isHeld ? 'here, but not known to be committed' : 'never arrived here'}
            </li>
          ))}
        </ul>
        <p>{who(id)} becomes the only voter. Keep the old servers off, or two clusters may take writes.</p>
        <footer>
          <button type="button" className="button" onClick={close}>
            Cancel
          </button>
          {better && (
            <button type="button" className="button" onClick={() => setInputs({ force: better.id })}>
              {who(better.id)} loses {better.count || 'none'}
            </button>
          )}
          <button type="button" className="button primary" onClick={force}>
            Force it
          </button>
        </footer>
      </PopoverDialog>
    </div>
  )
}
