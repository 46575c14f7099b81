import { useState } from 'react'
import { judgeModel } from '../../../check/textbook/judge.ts'
import { hasTimes, operationText, type TextbookHistory } from '../../../check/textbook/textbook-history.ts'
import { firstValuesText, verdictLines } from '../../../check/textbook/verdict-words.ts'
import { type HistoryBeat, readHistoryBeat } from '../../../files/scenario/beats/beat-history.ts'
import { hueColor, hueInk, hueSoft } from '../../../ui/hue.ts'
import { Drawing } from '../../frame/tools/Drawing.tsx'
import { HistoryPicture } from './HistoryPicture.tsx'
import { hueOf } from './layout.ts'
import { VerdictName } from './VerdictName.tsx'

/** The history that a beat points at. */
export function HistoryStage({ words }: { words: readonly string[] }) {
  const read = readHistoryBeat(words.join(' '))
  return read.ok && <Judged key={words.join(' ')} {...read.value} />
}

function Judged({ history: given, model, mode }: HistoryBeat) {
  const [history, setHistory] = useState(given)
  const found = mode === 'hide' ? null : judgeModel(history, model)
  return (
    <>
      <p className="textbook-heading" role="status">
        <span className="dim">{firstValuesText(history)}</span>
        {found && model === 'sequential' && hasTimes(history) && (
          <VerdictName model="linearizable" found={judgeModel(history, 'linearizable')} />
        )}
        {found && <VerdictName {...{ model, found }} />}
      </p>
      <Drawing label="The history">
        {(room) => (
          <HistoryPicture
            {...{ history, room }}
            model={found ? model : undefined}
            onChange={mode === 'edit' ? setHistory : undefined}
          />
        )}
      </Drawing>
      {mode === 'yes' && found?.verdict === 'yes' && (
        <div className="textbook-heading textbook-views">
          {found.orders.map((one) => (
            <Order key={one.process ?? ''} history={history} {...one} />
          ))}
        </div>
      )}
      {mode === 'edit' && found && (
        <p className="textbook-reason">
          {found.verdict === 'yes' ? 'Every answer can be explained.' : verdictLines(history, model, found).at(-1)}
        </p>
      )}
    </>
  )
}

/** An order that explains the reads, in the colours of the bars. */
function Order(props: { history: TextbookHistory; process: string | null; order: readonly number[] }) {
  const { history, process, order } = props
  return (
    <p>
      {process === null ? 'One order:' : `${process} sees`}
      {order.map((i) => {
        const one = history.operations[i]
        if (one === undefined) return null
        const hue = hueOf(history, one)
        const style =
          one.type === 'write' ? { background: hueColor(hue), color: hueInk(hue) } : { background: hueSoft(hue) }
        return (
          <span key={i} style={style}>
            {operationText(one)}
          </span>
        )
      })}
    </p>
  )
}
